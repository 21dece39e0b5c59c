package io.raftwood.raft.time;

import io.raftwood.raft.apply.TimeRow;
import io.raftwood.raft.entry.KernelCommand.StepTime;
import java.time.Duration;
import java.util.Optional;

/**
 * A comparison of replicated time with the voters' wall clocks, and the resulting time step.
 *
 * <p>The stored lag is kept an upper bound of the real one, and a step restores no less than that
 * lag by the earliest time that a majority vouches for. So a step is never longer than the outage,
 * whichever minority of the clocks was wrong before or is wrong now.
 *
 * @param applied the replicated time of the last entry
 * @param clock the leader's cluster clock
 * @param stored the row that the last step has left
 * @param wall what the voters say
 */
record TimeComparison(long applied, long clock, Optional<TimeRow> stored, WallClocks.Reading wall) {
  /**
   * Added to the lag that is stored, so that it stays a bound until the next comparison, and an
   * ordinary change of leaders needs no step.
   */
  static final long MARGIN_MILLIS = 250;

  /** An idle group writes its time down this often, or it would pass for a long outage. */
  static final long IDLE_MILLIS = Duration.ofMinutes(10).toMillis();

  /**
   * A replica that has waited for a quorum has a clock that ran on. From this long on that time is
   * passed by a step, too, which spares the idempotency results.
   */
  static final long WAIT_MILLIS = Duration.ofMinutes(1).toMillis();

  /** How much time the group has missed since the lag was stored. */
  long outage() {
    return stored.map(row -> Math.max(0, wall.earliest() - row.lagMillis() - clock)).orElse(0L);
  }

  /** What a new leader commits before it serves; outages beyond {@code stepMax} become lag. */
  Optional<StepTime> atStart(Duration stepMax) {
    long step = outage() <= stepMax.toMillis() ? outage() : 0;
    boolean waited = !stepMax.isZero() && stored.isPresent() && clock - applied >= WAIT_MILLIS;
    return step > 0 || waited ? Optional.of(stepTo(clock + step)) : whileLeading();
  }

  /** What a leader that serves commits. It never moves time: records were written meanwhile. */
  Optional<StepTime> whileLeading() {
    long bound = lagBound(clock);
    boolean holds =
        stored
            .map(TimeRow::lagMillis)
            .filter(lag -> lag >= wall.latest() - clock && lag <= bound + MARGIN_MILLIS)
            .isPresent();
    return holds && clock - applied < IDLE_MILLIS
        ? Optional.empty()
        : Optional.of(new StepTime(0, bound));
  }

  /** How far replicated time is behind for certain. */
  long lag() {
    return Math.max(0, wall.earliest() - clock);
  }

  /** How far replicated time is ahead for certain. */
  long lead() {
    return Math.max(0, clock - wall.latest() - wall.delayMillis());
  }

  StepTime stepTo(long millis) {
    return new StepTime(millis, lagBound(millis));
  }

  /** Never negative: no step leads beyond the wall clocks. */
  private long lagBound(long millis) {
    return Math.max(0, wall.latest() + wall.delayMillis() - millis) + MARGIN_MILLIS;
  }
}
