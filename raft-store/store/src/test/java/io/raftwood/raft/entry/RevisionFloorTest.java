package io.raftwood.raft.entry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The floor under right and wrong clocks. */
class RevisionFloorTest {
  private static final long NOW = 1_800_000_000_000L;

  @Test
  void aLaterRestoreOfTheSameBackupPassesWhatTheEarlierOneHasIssued() {
    long issued = RevisionFloor.beyond(17, NOW) + 999_999;

    assertThat(RevisionFloor.beyond(17, NOW + 1000)).isGreaterThan(issued);
  }

  @Test
  void aClockThatIsBehindOrAbsurdStillLeavesAGapBelowTheLimit() {
    long known = RevisionFloor.beyond(0, NOW);
    for (long clock : new long[] {0, NOW - 60_000, NOW, 10 * NOW, Long.MAX_VALUE}) {
      assertThat(RevisionFloor.beyond(known, clock)).isBetween(known + 4_000_000_000L, 1L << 52);
    }
  }
}
