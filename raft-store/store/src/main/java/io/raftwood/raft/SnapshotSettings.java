package io.raftwood.raft;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings for transferring and verifying snapshots.
 *
 * @param bytesPerSecond the rate at which a node receives snapshots, of all groups together
 * @param scrubInterval every file of the stored snapshot is read again within this time
 * @param stallTimeout how long a leader retains its log for a copy that does not advance; empty if
 *     it retains none
 */
public record SnapshotSettings(
    long bytesPerSecond, Duration scrubInterval, Optional<Duration> stallTimeout) {
  /** The stall timeout outlasts the reboot of a host. */
  public static final SnapshotSettings DEFAULT =
      new SnapshotSettings(128L << 20, Duration.ofDays(1), Optional.of(Duration.ofMinutes(5)));

  public SnapshotSettings {
    if (bytesPerSecond < 1 || scrubInterval.toMillis() < 1) {
      throw new IllegalArgumentException("the snapshot rate and scrub interval must be positive");
    }
  }

  /** For a log in memory, which no disk alarm would bound. */
  public SnapshotSettings withoutLogRetention() {
    return new SnapshotSettings(bytesPerSecond, scrubInterval, Optional.empty());
  }
}
