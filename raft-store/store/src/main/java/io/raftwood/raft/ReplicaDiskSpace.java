package io.raftwood.raft;

import java.util.function.Supplier;

/**
 * The disk space levels that concern a replica. Both suppliers are cheap, non-blocking and
 * thread-safe.
 *
 * @param here the level of this node's disk
 * @param group the level of the leader's disk, or of a quorum of the voters if that is lower
 */
public record ReplicaDiskSpace(Supplier<DiskSpace> here, Supplier<DiskSpace> group) {
  /** Always ample: for in-memory groups and tests. */
  public static final ReplicaDiskSpace AMPLE =
      new ReplicaDiskSpace(() -> DiskSpace.AMPLE, () -> DiskSpace.AMPLE);
}
