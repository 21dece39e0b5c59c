package io.raftwood.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.NameRange;
import io.raftwood.raft.TakenCounts;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CrossingsTest {
  private final SlotRule rule = SlotRule.WHOLE_NAME;

  private final Crossings crossings = new Crossings(() -> rule);

  @Test
  void aRequestCountsForTheCutsBetweenItsKeysUntilItIsTaken() {
    count("mset", "c", "a");

    TakenCounts taken = TakenCounts.from(crossings);
    assertThat(IntStream.range(1, Slot.COUNT).filter(cut -> !taken.across(cut, rule).isEmpty()))
        .containsExactly(98, 99);
    assertThat(taken.all()).hasSize(2);
    assertThat(crossings.take()).isEmpty();
    assertThat(crossings.total()).isOne();
  }

  @Test
  void aNewRuleAppliesToEarlierRequests() {
    count("mset", "{zz}1", "zz");
    count("rename", "a", "zz");
    count("rename", "b", "zz");
    TakenCounts taken = TakenCounts.from(crossings);
    assertThat(taken.across(512, rule)).isEqualTo(Map.of("rename", 2L, "mset", 1L));
    assertThat(taken.across(512, SlotRule.HASH_TAGS)).containsOnlyKeys("rename");
  }

  @Test
  void aRangeCrossesEveryCutUnlessAHashTagPlacesIt() {
    SlotSpan span = new SlotSpan();
    span.add(new KvCommand.DeleteRange(Bytes.utf8("{a}t"), NameRange.ALL, 1, true).in(3));
    crossings.count("/txn", span);
    TakenCounts taken = TakenCounts.from(crossings);
    assertThat(IntStream.range(1, Slot.COUNT))
        .allMatch(cut -> taken.across(cut, SlotRule.WHOLE_NAME).containsKey("/txn"))
        .allMatch(cut -> taken.across(cut, SlotRule.HASH_TAGS).isEmpty());
  }

  private void count(String command, String... keys) {
    SlotSpan span = new SlotSpan();
    Stream.of(keys).map(Bytes::utf8).map(RoutingKey::of).forEach(key -> span.add(0, key));
    crossings.count(command, span);
  }
}
