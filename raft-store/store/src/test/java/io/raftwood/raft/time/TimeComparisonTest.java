package io.raftwood.raft.time;

import static io.raftwood.raft.time.TimeComparison.IDLE_MILLIS;
import static io.raftwood.raft.time.TimeComparison.MARGIN_MILLIS;
import static io.raftwood.raft.time.TimeComparison.WAIT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.raft.apply.TimeRow;
import io.raftwood.raft.entry.KernelCommand.StepTime;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimeComparisonTest {
  private static final long T = 1_700_000_000_000L;
  private static final long HOUR = 3_600_000;
  private static final long DAY = 24 * HOUR;
  private static final Duration LIMIT = Duration.ofDays(30);

  @Test
  void stepsByTheOutageAndKeepsTheLagFromBefore() {
    assertThat(found(T, 3 * DAY, T + 3 * DAY + HOUR).atStart(LIMIT))
        .contains(new StepTime(T + HOUR, 3 * DAY + MARGIN_MILLIS));
  }

  @Test
  void anOrdinaryChangeOfLeadersWritesNothing() {
    assertThat(found(T + 2000, MARGIN_MILLIS, T + 2020).atStart(LIMIT)).isEmpty();
  }

  @Test
  void lagFromBeforeTheFirstComparisonIsOnlyStored() {
    WallClocks.Reading wall = new WallClocks.Reading(T + 3 * DAY, T + 3 * DAY, 0);
    assertThat(new TimeComparison(T, T, Optional.empty(), wall).atStart(LIMIT))
        .contains(new StepTime(0, 3 * DAY + MARGIN_MILLIS));
  }

  @Test
  void anOutageBeyondTheLimitBecomesLag() {
    assertThat(found(T, 0, T + 30 * DAY).atStart(LIMIT))
        .contains(new StepTime(T + 30 * DAY, MARGIN_MILLIS));
    assertThat(found(T, 0, T + 30 * DAY + 1).atStart(LIMIT))
        .contains(new StepTime(0, 30 * DAY + 1 + MARGIN_MILLIS));
  }

  @Test
  void withStepsOffTheLagIsStoredForLeadersThatHaveThemOn() {
    assertThat(found(T + WAIT_MILLIS, 0, T + WAIT_MILLIS + HOUR).atStart(Duration.ZERO))
        .contains(new StepTime(0, HOUR + MARGIN_MILLIS));
  }

  @Test
  void timeThatTheLeadersClockHasCountedIsNotCountedAgain() {
    assertThat(found(T + HOUR, MARGIN_MILLIS, T + HOUR).atStart(LIMIT))
        .contains(new StepTime(T + HOUR, MARGIN_MILLIS));
  }

  @Test
  void whenClocksDisagreeTheStepIsTheShorterAndTheLagTheLonger() {
    WallClocks.Reading wall = new WallClocks.Reading(T + HOUR, T + DAY, 40);
    assertThat(new TimeComparison(T, T, stored(0), wall).atStart(LIMIT))
        .contains(new StepTime(T + HOUR, DAY - HOUR + 40 + MARGIN_MILLIS));
  }

  @Test
  void aLeaderThatServesNeverSteps() {
    assertThat(found(T, MARGIN_MILLIS, T + HOUR).whileLeading())
        .contains(new StepTime(0, HOUR + MARGIN_MILLIS));
  }

  @Test
  void theStoredLagFollowsTheRealOneDownButNotBelowZero() {
    assertThat(found(T, HOUR, T + HOUR - MARGIN_MILLIS).whileLeading()).isEmpty();
    assertThat(found(T, HOUR, T + HOUR - 1000).whileLeading())
        .contains(new StepTime(0, HOUR - 1000 + MARGIN_MILLIS));
    assertThat(found(T, HOUR, T - DAY).whileLeading()).contains(new StepTime(0, MARGIN_MILLIS));
    assertThat(found(T, MARGIN_MILLIS, T - DAY).whileLeading()).isEmpty();
  }

  @Test
  void aLeadIsWhatNoMajorityOfTheClocksCanHaveReached() {
    assertThat(found(T + HOUR, MARGIN_MILLIS, T).lead()).isEqualTo(HOUR);
    assertThat(found(T, MARGIN_MILLIS, T + HOUR).lead()).isZero();
    WallClocks.Reading oneIsSlow = new WallClocks.Reading(T - DAY, T - 40, 40);
    assertThat(new TimeComparison(T, T, stored(0), oneIsSlow).lead()).isZero();
  }

  @Test
  void anIdleGroupWritesItsTimeDown() {
    long idle = T + IDLE_MILLIS;
    assertThat(found(idle - 1, MARGIN_MILLIS, idle - 1).whileLeading()).isEmpty();
    assertThat(found(idle, MARGIN_MILLIS, idle).whileLeading())
        .contains(new StepTime(0, MARGIN_MILLIS));
  }

  /** The last entry was at {@link #T}, and all clocks agree. */
  private static TimeComparison found(long clock, long storedLag, long wall) {
    return new TimeComparison(T, clock, stored(storedLag), new WallClocks.Reading(wall, wall, 0));
  }

  private static Optional<TimeRow> stored(long lag) {
    return Optional.of(new TimeRow(lag, 0));
  }
}
