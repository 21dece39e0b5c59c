package io.raftwood.cli.transfer.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.cli.command.CommandFailedException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedisAddressTest {
  @Test
  void allButTheHostMayBeLeftOut() {
    assertThat(RedisAddress.of("redis://my_cache")).hasToString("redis://my_cache:6379/0");
    assertThat(RedisAddress.of("valkeys://a%40b+c@[::1]:7/12"))
        .isEqualTo(new RedisAddress(true, Optional.of("a@b+c"), "[::1]", 7, 12));
    assertThat(RedisAddress.isMeant("redis:dump.jsonl")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis://:s3cret@h",
        "redis://u:a/s3cret@h",
        "redis://h?password=s3cret",
        "redis://s3cret%@h",
        "http://h",
        "redis://",
        "redis://h:0",
        "redis://h:65536",
        "redis://h/x"
      })
  void aWrongAddressIsRefusedAndNotQuoted(String text) {
    assertThat(RedisAddress.isMeant(text)).isTrue();
    assertThatThrownBy(() -> RedisAddress.of(text))
        .isInstanceOf(CommandFailedException.class)
        .hasMessageNotContaining("s3cret");
  }
}
