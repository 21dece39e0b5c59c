package io.raftwood.server.replica;

import io.raftwood.membership.placement.HostedReplica;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.GroupControl;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.apply.StateHash;
import io.raftwood.raft.jraft.JRaftGroup;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One replica as membership sees it. */
record RunningReplica(JRaftGroup replica) implements HostedReplica {
  @Override
  public RaftGroup group() {
    return replica;
  }

  @Override
  public GroupControl control() {
    return replica.control();
  }

  @Override
  public boolean isSettled() {
    return replica.isSettled();
  }

  @Override
  public DiskSpace space() {
    return replica.gate().space();
  }

  @Override
  public Optional<CompletableFuture<StateHash>> stateHash(long barrier) {
    return replica.hashes().find(barrier);
  }

  @Override
  public long hashedBytes(long barrier) {
    return replica.hashes().hashedBytes(barrier);
  }
}
