package io.raftwood.admin;

import io.raftwood.raft.DiskSpace;
import java.time.Duration;
import java.util.Optional;

/**
 * The statistics that a node reports about its process and disk.
 *
 * @param version of the program; empty if unknown
 * @param diskFreeBytes what the file system of the data directory has free for this process
 * @param diskTotalBytes the size of that file system; 0 if unknown
 * @param space the node's classification of its free space
 * @param completeUntil of a standby that has all groups: it has applied every write that was
 *     acknowledged before, in milliseconds since 1970
 */
public record NodeStats(
    String version,
    long diskFreeBytes,
    long diskTotalBytes,
    DiskSpace space,
    Optional<Long> completeUntil) {
  /** Nothing is known. */
  public static final NodeStats UNKNOWN = new NodeStats("", 0, 0, DiskSpace.AMPLE);

  /** Clocks differ by less. Beyond it, replicated time has a lead that would hide a lag. */
  private static final long LEAD_MILLIS_MAX = 2000;

  /** Those of a node that is no standby. */
  public NodeStats(String version, long diskFreeBytes, long diskTotalBytes, DiskSpace space) {
    this(version, diskFreeBytes, diskTotalBytes, space, Optional.empty());
  }

  public NodeStats completeUntil(long millis) {
    return new NodeStats(version, diskFreeBytes, diskTotalBytes, space, Optional.of(millis));
  }

  /** The age of the oldest write that the standby may lack, at {@code nowMillis} since 1970. */
  public Optional<Duration> lag(long nowMillis) {
    return completeUntil
        .filter(until -> until - nowMillis <= LEAD_MILLIS_MAX)
        .map(until -> Duration.ofMillis(Math.max(0, nowMillis - until)));
  }
}
