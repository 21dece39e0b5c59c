package io.raftwood.redis.eviction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.machine.DatabaseSize;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.slot.Ownership;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For objects that are not measured, the census and a leader's estimate are within a fifth. */
class SizeEstimateTest {
  private final LimitedNode node = new LimitedNode(FeatureLevel.RELEASE_1_2);

  @Test
  void smallHashesBesideOneHugeSet() {
    node.repeat(1, 3000, "hset h# f " + "v".repeat(193));
    assertSize(600_000);
    node.repeat(
        1,
        300,
        IntStream.range(100, 200)
            .mapToObj(i -> "#:" + i)
            .collect(Collectors.joining(" ", "sadd huge ", "")));
    node.rounds(1);
    assertThat(node.evictor.board().bytes(1)).isLessThan(1_000_000);
    assertSize(870_000);
  }

  @Test
  void aShortListOfLargeValuesCountsAndItsEvictionShowsAtOnce() {
    node.repeat(1, 20, "rpush heavy " + "v".repeat(100_000));
    node.repeat(1, 2000, "sadd s# a b c d");
    assertSize(2_020_000);
    node.limit(1, 100_000, EvictionPolicy.ALLKEYS_LRU);
    node.rounds(5);
    assertThat(node.keys(1)).isEqualTo(2000);
  }

  @Test
  void theEvictionOfHeavyObjectsAmongLightOnesShowsAtOnce() {
    node.repeat(1, 100, "hset heavy# f " + "v".repeat(20_000));
    node.repeat(1, 1500, "hset light# f v");

    node.limit(1, 1_500_000, EvictionPolicy.ALLKEYS_LRU);
    node.rounds(100);

    assertThat(20_000 * node.matching(1, "heavy*")).isCloseTo(1_500_000, withinPercentage(20));
    assertThat(node.matching(1, "light*")).isEqualTo(1500);
  }

  @Test
  void oneHugeValueInTheSampleStandsForNoOthers() {
    node.repeat(1, 6000, "hset h# f v");
    Bytes early =
        IntStream.range(10_000, 16_000)
            .mapToObj(i -> ObjectKeys.head(Bytes.utf8("h" + i)))
            .sorted()
            .toList()
            .get(100);
    node.call(1, "hset " + ObjectKeys.name(early).toUtf8() + " f " + "v".repeat(500_000));

    node.limit(1, 700_000, EvictionPolicy.ALLKEYS_LRU);
    node.rounds(20);

    assertThat(node.keys(1)).isEqualTo(6000);
    assertThat(node.evictor.board().bytes(1)).isCloseTo(548_000, withinPercentage(20));
  }

  @Test
  void hashesWithOneLargeFieldAmongMany() {
    node.repeat(
        1,
        100,
        IntStream.range(10, 50)
            .mapToObj(i -> i + " v")
            .collect(Collectors.joining(" ", "hset h# ", " body " + "v".repeat(9870))));
    assertSize(1_000_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rpush queue ", "xadd queue * f "})
  void aQueueWhoseNewerJobsAreLarger(String push) {
    node.repeat(1, 500, push + "v");
    node.repeat(1, 500, push + "v".repeat(2000));
    assertSize(1_000_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rpush queue ", "xadd queue * f "})
  void oneLargeElementStandsForNoOthers(String push) {
    node.repeat(1, 1, push + "v".repeat(900_000));
    node.repeat(1, 4000, push + "v");
    node.repeat(1, 1, push + "v".repeat(900_000));
    node.limit(1, 1L << 30, EvictionPolicy.NOEVICTION);
    node.rounds(10);
    assertThat(node.evictor.board().bytes(1)).isBetween(900_000L, 2_000_000L);
  }

  @Test
  void pushesBehindALargeElementAreNotTakenForLarge() {
    node.repeat(1, 6000, "hset h# f v");
    node.call(1, "rpush queue " + "v".repeat(300_000));
    assertSize(348_000);
    node.repeat(1, 50, "rpush queue v");
    node.rounds(1);
    assertThat(node.evictor.board().bytes(1)).isCloseTo(348_000, withinPercentage(20));
  }

  @Test
  void nothingCountsTwiceWhileObjectsAreMeasured() {
    node.repeat(1, 100, "hset heavy# f " + "v".repeat(20_000));
    node.repeat(1, 4000, "hset light# f v");
    long bytes = 100 * 20_011 + 4000 * 12;
    node.limit(1, bytes * 6 / 5, EvictionPolicy.ALLKEYS_LRU);
    node.rounds(20);
    node.redis.apply(new KernelCommand.RaiseLevel(Feature.BYTE_COUNTS.level()).toCommand());
    node.rounds(20);
    assertThat(node.keys(1)).isEqualTo(4100);
    assertThat(node.evictor.board().bytes(1)).isEqualTo(bytes);
  }

  private void assertSize(long bytes) {
    assertThat(DatabaseSize.of(node.redis.tablet(), Ownership.INITIAL).get(0).bytes())
        .isCloseTo(bytes, withinPercentage(20));
    node.limit(1, 1L << 30, EvictionPolicy.NOEVICTION);
    node.rounds(10);
    assertThat(node.evictor.board().bytes(1)).isCloseTo(bytes, withinPercentage(20));
  }
}
