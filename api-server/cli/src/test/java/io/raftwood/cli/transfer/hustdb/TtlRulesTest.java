package io.raftwood.cli.transfer.hustdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.kv.RecordId;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TtlRulesTest {
  @Test
  void theLongestRuleOfItsKindHolds() {
    TtlRules rules =
        new TtlRules(
            List.of("=1s", "a=b=2s", "a=b:*=never"), List.of("user*=3s", "user=4s", "other=5s"));
    assertThat(
            Stream.of("x", "a=bc", "a=b:c")
                .map(key -> rules.millisOf(RecordId.key(Bytes.utf8(key)))))
        .containsExactly(OptionalLong.of(1000), OptionalLong.of(2000), OptionalLong.of(0));
    assertThat(
            Stream.of("user", "users", "others")
                .map(table -> rules.millisOf(RecordId.field(Bytes.utf8(table), Bytes.utf8("x")))))
        .containsExactly(OptionalLong.of(4000), OptionalLong.of(3000), OptionalLong.empty());
    assertThat(rules.unused()).containsExactly("--table-ttl 'other=5s'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a=", "a=30", "a=0", "a=1ms", "a=99999d", "a=1s a*=2s"})
  void aRuleThatCouldMeanSomethingElseIsRefused(String texts) {
    assertThatThrownBy(() -> new TtlRules(List.of(texts.split(" ", 0)), List.of()))
        .isInstanceOf(CommandFailedException.class)
        .hasMessageStartingWith("--ttl 'a");
  }
}
