package io.raftwood.membership.placement;

import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.GroupControl;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.apply.StateHash;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A replica on this node, with all that membership asks of it. Thread-safe. */
public interface HostedReplica {
  RaftGroup group();

  /** Changes of its group's configuration and leadership. */
  GroupControl control();

  /** Whether it has no foreign rows, and is prepared for its cut if there is one. */
  boolean isSettled();

  /** The free space of its disk. */
  DiskSpace space();

  /**
   * The hash taken at the barrier with this id, finished or in progress; absent if the replica has
   * not applied the barrier, has skipped it by a snapshot, or has forgotten it.
   */
  Optional<CompletableFuture<StateHash>> stateHash(long barrier);

  /** How much of the state at that barrier has been hashed. */
  long hashedBytes(long barrier);
}
