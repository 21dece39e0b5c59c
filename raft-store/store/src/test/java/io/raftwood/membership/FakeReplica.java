package io.raftwood.membership;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.membership.placement.GroupPlacement;
import io.raftwood.membership.placement.HostedReplica;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.GroupControl;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.apply.StateHash;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.OverlayBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** A replica of a group with one voter, itself a cluster machine; records what control asks. */
public final class FakeReplica implements RaftGroup, GroupControl {
  private final String name;
  private final SortedMapView rows = new SortedMapView();
  private final ClusterMachine machine = new ClusterMachine();
  private final Map<Bytes, Bytes> byKey = new HashMap<>();
  public final List<String> asked = new ArrayList<>();
  public final Map<Long, CompletableFuture<StateHash>> hashes = new HashMap<>();
  public CompletableFuture<Void> controlReply = CompletableFuture.completedFuture(null);
  public GroupPlacement configuration = new GroupPlacement(List.of(), List.of());
  public ReplicaStatus.Role role = ReplicaStatus.Role.LEADER;
  Optional<RuntimeException> afterApply = Optional.empty();
  public long applied;
  public LongSupplier hashedBytes = () -> 0;

  public FakeReplica(String name) {
    this.name = name;
  }

  void forgetKeys() {
    byKey.clear();
  }

  public HostedReplica hosted() {
    FakeReplica self = this;
    return new HostedReplica() {
      @Override
      public RaftGroup group() {
        return self;
      }

      @Override
      public GroupControl control() {
        return self;
      }

      @Override
      public boolean isSettled() {
        return true;
      }

      @Override
      public DiskSpace space() {
        return DiskSpace.AMPLE;
      }

      @Override
      public Optional<CompletableFuture<StateHash>> stateHash(long barrier) {
        return Optional.ofNullable(hashes.get(barrier));
      }

      @Override
      public long hashedBytes(long barrier) {
        return hashedBytes.getAsLong();
      }
    };
  }

  @Override
  public String group() {
    return name;
  }

  @Override
  public boolean leads() {
    return role == ReplicaStatus.Role.LEADER;
  }

  @Override
  public Optional<String> leader() {
    return Optional.empty();
  }

  @Override
  public CompletableFuture<Committed> propose(Command command, Deadline deadline, Duration grace) {
    if (role != ReplicaStatus.Role.LEADER) {
      return CompletableFuture.failedFuture(new NotLeaderException(name, Optional.of("n2")));
    }
    Bytes result =
        command
            .idempotencyKey()
            .map(key -> byKey.computeIfAbsent(key, unused -> apply(command)))
            .orElseGet(() -> apply(command));
    if (afterApply.isPresent()) {
      return CompletableFuture.failedFuture(afterApply.get());
    }
    return CompletableFuture.completedFuture(new Committed(result, applied));
  }

  private Bytes apply(Command command) {
    OverlayBatch batch = new OverlayBatch(rows);
    Bytes result = machine.apply(new ApplyContext(batch, ++applied, 0), command.payload());
    rows.commit(batch);
    return result;
  }

  @Override
  public CompletableFuture<QueryResult> query(
      Query query, ReadConsistency consistency, Deadline deadline, Executor executor) {
    Bytes result = machine.query(new QueryContext(rows, 0), query.payload());
    return CompletableFuture.completedFuture(new QueryResult(result, applied, consistency));
  }

  @Override
  public ReplicaStatus status() {
    return new ReplicaStatus(
        name,
        role,
        Optional.empty(),
        1,
        applied,
        applied,
        applied,
        applied,
        0,
        configuration.voters(),
        configuration.learners());
  }

  @Override
  public CompletableFuture<Void> addLearner(PeerId peer) {
    return ask("add " + peer);
  }

  @Override
  public CompletableFuture<Void> removeLearner(PeerId peer) {
    return ask("remove " + peer);
  }

  @Override
  public CompletableFuture<Void> changeVoters(List<PeerId> voters) {
    return ask("voters " + voters);
  }

  @Override
  public List<PeerId> aliveFollowers() {
    throw new UnsupportedOperationException("only a node that stops asks");
  }

  @Override
  public CompletableFuture<Void> transferLeadership(PeerId peer) {
    return ask("transfer " + peer);
  }

  @Override
  public CompletableFuture<Void> voteAlone() {
    return ask("vote alone");
  }

  @Override
  public CompletableFuture<Void> snapshot() {
    return ask("snapshot");
  }

  private CompletableFuture<Void> ask(String what) {
    asked.add(what);
    return controlReply;
  }
}
