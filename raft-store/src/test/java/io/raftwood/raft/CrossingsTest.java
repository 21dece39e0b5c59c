package io.raftwood.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CrossingsTest {
  private SlotRule rule = SlotRule.WHOLE_NAME;
  private long nanos = -1;
  private final Crossings crossings = new Crossings(() -> rule, () -> nanos);

  @Test
  void aRequestCountsForTheCutsBetweenItsKeysForADay() {
    count("mset", "c", "a");
    nanos += Duration.ofDays(1).toNanos();
    assertThat(IntStream.range(0, Slot.COUNT).filter(cut -> !crossings.across(cut).isEmpty()))
        .containsExactly(98, 99);
    nanos += Duration.ofHours(6).toNanos();
    assertThat(crossings.across(98)).isEmpty();
    assertThat(crossings.total()).isOne();
  }

  @Test
  void aNewRuleAppliesToEarlierRequests() {
    count("mset", "{zz}1", "zz");
    count("rename", "a", "zz");
    count("rename", "b", "zz");
    assertThat(Crossings.refusal(512, crossings.across(512)))
        .contains("slot 512", "rename (2), mset (1).", "hash tag", "--force");
    rule = SlotRule.HASH_TAGS;
    assertThat(crossings.across(512)).containsOnlyKeys("rename");
  }

  private void count(String command, String... keys) {
    SlotSpan span = new SlotSpan();
    Stream.of(keys).map(Bytes::utf8).map(RoutingKey::of).forEach(span::add);
    crossings.count(command, span);
  }
}
