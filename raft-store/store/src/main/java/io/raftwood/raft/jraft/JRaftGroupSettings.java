package io.raftwood.raft.jraft;

import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.SnapshotSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of one replica, the same for all groups of a node.
 *
 * @param electionTimeout how long a follower waits for a leader; also the base of the lease. Too
 *     small and a busy machine flaps, too large and fail-over is slow; the same on all nodes
 * @param snapshotInterval time between snapshots
 * @param snapshotLogMargin a timed snapshot is skipped while fewer entries than this are new
 * @param snapshotLogBytes a snapshot is also taken once this many bytes of log were applied, so
 *     that a restart never replays more
 * @param catchUpMargin a new voter may lag by this many entries when it is made a voter
 * @param flushInterval longest time that a write stays in memory only; bounds what a restart
 *     applies again
 * @param proposals bounds of the proposal queue
 * @param timeStepMax the longest outage that replicated time steps over; empty if a leader is
 *     neither to step nor to store the lag
 * @param snapshots how they are copied and verified
 * @param rests whether the group is idle in most clusters. Its leader then sends fewer heartbeats,
 *     and announces its commits instead
 */
public record JRaftGroupSettings(
    Duration electionTimeout,
    Duration snapshotInterval,
    int snapshotLogMargin,
    long snapshotLogBytes,
    int catchUpMargin,
    Duration flushInterval,
    ProposalSettings proposals,
    Optional<Duration> timeStepMax,
    SnapshotSettings snapshots,
    boolean rests) {
  /** A node's, unless it is configured otherwise. */
  public static final JRaftGroupSettings DEFAULT =
      new JRaftGroupSettings(
          Duration.ofSeconds(2),
          Duration.ofMinutes(5),
          10_000,
          128L << 20,
          1_000,
          Duration.ofSeconds(30),
          ProposalSettings.DEFAULT,
          Optional.of(Duration.ofDays(30)),
          SnapshotSettings.DEFAULT,
          false);

  public JRaftGroupSettings {
    if (electionTimeout.toMillis() < 100) {
      throw new IllegalArgumentException("the election timeout must be at least 100 ms");
    }
    if (snapshotInterval.toSeconds() < 1 || flushInterval.toMillis() < 1) {
      throw new IllegalArgumentException("snapshot and flush intervals must be at least 1 s, 1 ms");
    }
    if (snapshotLogMargin < 0 || snapshotLogBytes < 1 || catchUpMargin < 0) {
      throw new IllegalArgumentException("snapshot and catch-up margins must not be negative");
    }
  }

  /** These settings with other bounds of the proposal queue. */
  public JRaftGroupSettings with(ProposalSettings other) {
    return new JRaftGroupSettings(
        electionTimeout,
        snapshotInterval,
        snapshotLogMargin,
        snapshotLogBytes,
        catchUpMargin,
        flushInterval,
        other,
        timeStepMax,
        snapshots,
        rests);
  }

  /** These settings for a group that {@link #rests}. */
  public JRaftGroupSettings resting() {
    return new JRaftGroupSettings(
        electionTimeout,
        snapshotInterval,
        snapshotLogMargin,
        snapshotLogBytes,
        catchUpMargin,
        flushInterval,
        proposals,
        timeStepMax,
        snapshots,
        true);
  }
}
