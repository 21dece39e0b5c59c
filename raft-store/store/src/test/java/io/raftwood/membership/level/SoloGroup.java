package io.raftwood.membership.level;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.apply.AppliedEntry;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.entry.EntryCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A group with one replica, whose log is applied as it is proposed. For one thread. */
final class SoloGroup implements RaftGroup {
  private final String name;
  private final ReplicaState state;

  boolean leads = true;
  long term = 1;

  /** Done before the next proposal. */
  Runnable beforeProposal = () -> {};

  SoloGroup(String name) {
    this.name = name;
    this.state =
        new ReplicaState(
            name,
            new InMemoryTablets(),
            List.of(new ClusterMachine()),
            new BarrierHashes(Runnable::run));
  }

  void execute(ClusterCommand command) {
    propose(ClusterMachine.command(command, Optional.empty()), Deadline.after(Duration.ZERO));
  }

  ClusterMap map() {
    return ClusterMachine.decodeReply(
            state.query(ClusterMachine.mapQuery(), ReadConsistency.LOCAL).result())
        .orElseThrow();
  }

  @Override
  public String group() {
    return name;
  }

  @Override
  public boolean leads() {
    return leads;
  }

  @Override
  public Optional<String> leader() {
    return Optional.empty();
  }

  @Override
  public int level() {
    return state.level();
  }

  @Override
  public CompletableFuture<Committed> propose(Command command, Deadline deadline, Duration grace) {
    Runnable before = beforeProposal;
    beforeProposal = () -> {};
    before.run();
    long index = state.applied().index() + 1;
    ReplicaState.Round round = state.beginRound();
    AppliedEntry applied = round.apply(index, term, EntryCodec.encode(1, List.of(command)));
    round.commit();
    return CompletableFuture.completedFuture(new Committed(applied.results().get(0), index));
  }

  @Override
  public CompletableFuture<QueryResult> query(
      Query query, ReadConsistency consistency, Deadline deadline, Executor executor) {
    return CompletableFuture.completedFuture(state.query(query, consistency));
  }

  @Override
  public ReplicaStatus status() {
    long index = state.applied().index();
    return new ReplicaStatus(
        name,
        leads ? ReplicaStatus.Role.LEADER : ReplicaStatus.Role.FOLLOWER,
        Optional.empty(),
        term,
        index,
        index,
        index,
        state.applied().revision(),
        0,
        List.of(),
        List.of());
  }
}
