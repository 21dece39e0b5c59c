package io.raftwood.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.raft.DiskThresholds.Disk;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskThresholdsTest {
  private static final long LARGE = 1_000_000;
  private static final DiskThresholds BY_FREE = new DiskThresholds(1_000, 400, 0);
  private static final DiskThresholds BY_QUOTA = new DiskThresholds(1_000, 400, 10_000);

  @ParameterizedTest
  @CsvSource({
    "1000, AMPLE",
    "999, SHORT",
    "400, SHORT",
    "399, FULL",
    "100, FULL",
    "99, EXHAUSTED",
    "0, EXHAUSTED"
  })
  void roomEndsWhereTheFreeBytesFallBelowAThreshold(long free, DiskSpace space) {
    assertThat(BY_FREE.judge(DiskSpace.AMPLE, disk(free))).isEqualTo(space);
  }

  @ParameterizedTest
  @CsvSource({
    "EXHAUSTED, 124, EXHAUSTED",
    "EXHAUSTED, 125, FULL",
    "EXHAUSTED, 499, FULL",
    "EXHAUSTED, 500, SHORT",
    "FULL, 499, FULL",
    "FULL, 500, SHORT",
    "FULL, 1249, SHORT",
    "FULL, 1250, AMPLE",
    "SHORT, 1249, SHORT",
    "SHORT, 1250, AMPLE",
    "SHORT, 400, SHORT"
  })
  void whatWasEnteredIsLeftAQuarterLater(DiskSpace before, long free, DiskSpace space) {
    assertThat(BY_FREE.judge(before, disk(free))).isEqualTo(space);
  }

  @Test
  void spareBytesEndWhereWritesAreRejected() {
    Disk disk = new Disk(700, 10_000, 900);
    assertThat(new DiskThresholds(2000, 500, 0).spareBytes(disk)).isEqualTo(200);
    assertThat(new DiskThresholds(2000, 500, 1000).spareBytes(disk)).isEqualTo(100);
    assertThat(new DiskThresholds(2000, 800, 0).spareBytes(disk)).isZero();
  }

  @Test
  void compactionsGetTheReserveOnlyOfADiskThatIsFullAlready() {
    DiskThresholds thresholds = new DiskThresholds(2048L << 20, 512L << 20, 0);
    Disk disk = new Disk(600L << 20, 1L << 40, 0);
    assertThat(thresholds.compactionBytes(DiskSpace.SHORT, disk)).isEqualTo(84L << 20);
    assertThat(thresholds.compactionBytes(DiskSpace.FULL, disk)).isEqualTo(472L << 20);
  }

  @Test
  void aDiskThatWaversAroundAThresholdChangesOnce() {
    SplittableRandom random = new SplittableRandom(1);
    for (long threshold : new long[] {1_000, 400, 100}) {
      DiskSpace space = DiskSpace.AMPLE;
      int changes = 0;
      for (int i = 0; i < 1_000; i++) {
        long slack = threshold / 8;
        DiskSpace next = BY_FREE.judge(space, disk(threshold + random.nextLong(2 * slack) - slack));
        changes += next == space ? 0 : 1;
        space = next;
      }
      // From ample into the level above the threshold, at most, and from there below it.
      assertThat(changes).as("around %d", threshold).isBetween(1, 2);
    }
  }

  @Test
  void onASmallFileSystemAShareOfItCounts() {
    DiskThresholds large = new DiskThresholds(2_000, 512, 0);
    assertThat(large.freeThreshold(DiskSpace.SHORT, 1_000)).isEqualTo(500);
    assertThat(large.freeThreshold(DiskSpace.FULL, 1_000)).isEqualTo(250);
    assertThat(large.freeThreshold(DiskSpace.EXHAUSTED, 1_000)).isEqualTo(62);
    assertThat(large.judge(DiskSpace.AMPLE, new Disk(600, 1_000, 0))).isEqualTo(DiskSpace.AMPLE);
    assertThat(large.judge(DiskSpace.AMPLE, new Disk(300, 1_000, 0))).isEqualTo(DiskSpace.SHORT);
    assertThat(large.judge(DiskSpace.AMPLE, new Disk(249, 1_000, 0))).isEqualTo(DiskSpace.FULL);
  }

  @ParameterizedTest
  @CsvSource({
    "AMPLE, 8999, AMPLE", "AMPLE, 9000, SHORT", "AMPLE, 10000, FULL", "AMPLE, 50000, FULL",
    "FULL, 9500, FULL", "FULL, 9499, SHORT", "SHORT, 8500, SHORT", "SHORT, 8499, AMPLE"
  })
  void theQuotaIsADiskOfItsOwnButForDeletes(DiskSpace before, long used, DiskSpace space) {
    assertThat(BY_QUOTA.judge(before, new Disk(LARGE, LARGE, used))).isEqualTo(space);
  }

  @Test
  void ofFreeSpaceAndQuotaTheWorseCounts() {
    assertThat(BY_QUOTA.judge(DiskSpace.AMPLE, new Disk(50, LARGE, 1)))
        .isEqualTo(DiskSpace.EXHAUSTED);
    assertThat(BY_QUOTA.judge(DiskSpace.AMPLE, new Disk(900, LARGE, 20_000)))
        .isEqualTo(DiskSpace.FULL);
  }

  @Test
  void withoutThresholdsThereIsAlwaysRoom() {
    DiskThresholds none = new DiskThresholds(0, 0, 0);
    assertThat(none.judge(DiskSpace.AMPLE, new Disk(0, LARGE, Long.MAX_VALUE)))
        .isEqualTo(DiskSpace.AMPLE);
  }

  @Test
  void anAlarmBelowTheMinimumIsRefused() {
    assertThatThrownBy(() -> new DiskThresholds(1, 2, 0))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new DiskThresholds(1, -1, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static Disk disk(long free) {
    return new Disk(free, LARGE, 0);
  }
}
