package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.failure.ReplicationException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** A replica that does what the test says. */
final class FakeGroup implements RaftGroup {
  static final String NAME = "data-0";
  static final Bytes RESULT = Bytes.utf8("result");

  /** The consistency of each query so far. */
  final List<ReadConsistency> queries = new CopyOnWriteArrayList<>();

  /** The deadline of each request so far. */
  final List<Deadline> deadlines = new CopyOnWriteArrayList<>();

  /** The executor of each query so far. */
  final List<Executor> executors = new CopyOnWriteArrayList<>();

  /** The commands proposed so far. */
  final List<Command> proposed = new CopyOnWriteArrayList<>();

  volatile Duration lastGrace = Duration.ZERO;
  volatile boolean leads = true;
  volatile boolean overloaded;
  volatile boolean expensive;
  volatile Function<Integer, CompletableFuture<Committed>> onPropose =
      attempt -> CompletableFuture.completedFuture(new Committed(RESULT, 7));
  volatile Function<ReadConsistency, CompletableFuture<QueryResult>> onQuery =
      consistency -> CompletableFuture.completedFuture(new QueryResult(RESULT, 7, consistency));

  /** Proposals fail so for the first {@code times}, then succeed. */
  void failsToPropose(int times, ReplicationException failure) {
    onPropose =
        attempt ->
            attempt <= times
                ? CompletableFuture.failedFuture(failure)
                : CompletableFuture.completedFuture(new Committed(RESULT, 7));
  }

  @Override
  public String group() {
    return NAME;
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
  public CompletableFuture<Committed> propose(Command command, Deadline deadline, Duration grace) {
    lastGrace = grace;
    proposed.add(command);
    deadlines.add(deadline);
    return onPropose.apply(proposed.size());
  }

  @Override
  public CompletableFuture<QueryResult> query(
      Query query, ReadConsistency consistency, Deadline deadline, Executor executor) {
    queries.add(consistency);
    executors.add(executor);
    deadlines.add(deadline);
    return onQuery.apply(consistency);
  }

  @Override
  public boolean isOverloaded() {
    return overloaded;
  }

  @Override
  public boolean fillsTurn(Command command) {
    return expensive;
  }

  @Override
  public ReplicaStatus status() {
    return new ReplicaStatus(
        NAME,
        ReplicaStatus.Role.FOLLOWER,
        Optional.empty(),
        1,
        7,
        7,
        7,
        7,
        0,
        List.of(),
        List.of());
  }
}
