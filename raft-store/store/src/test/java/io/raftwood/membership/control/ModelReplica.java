package io.raftwood.membership.control;

import io.raftwood.cluster.growth.NodeUsage;
import io.raftwood.level.FeatureLevel;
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
import io.raftwood.slot.Ownership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** A replica of a {@link ModelGroup}; it outlasts its node's process. */
final class ModelReplica implements RaftGroup, GroupControl {
  static final int EMPTY = -1;

  private static final Duration SWEEP = Duration.ofSeconds(1);

  final ModelGroup model;
  final ModelNode node;
  final PeerId peer;
  int index;
  private final World world;
  private long settledNanos;

  ModelReplica(World world, ModelGroup model, ModelNode node, PeerId peer, int index) {
    this.world = world;
    this.model = model;
    this.node = node;
    this.peer = peer;
    this.index = index;
  }

  /** An empty replica gets a snapshot, and so skips the splits in the log. */
  void advance(int to) {
    int from = index;
    Ownership before = ownership();
    index = to;
    if (!ownership().equals(before)) {
      settledNanos = world.nanos() + SWEEP.toNanos();
    }
    for (int at = from + 1; at <= to && from != EMPTY; at++) {
      model.state(at).seed().ifPresent(node::seed);
    }
    model.state(to).map().ifPresent(node::applied);
  }

  @Override
  public String group() {
    return model.name;
  }

  @Override
  public boolean leads() {
    return model.leader().orElse(null) == this;
  }

  @Override
  public Optional<String> leader() {
    return Optional.empty();
  }

  @Override
  public int level() {
    return FeatureLevel.NEWEST;
  }

  @Override
  public Ownership ownership() {
    return index == EMPTY ? Ownership.INITIAL : model.state(index).ownership();
  }

  @Override
  public CompletableFuture<Committed> propose(Command command, Deadline deadline, Duration grace) {
    return model.propose(this, command).thenApply(result -> new Committed(result, index));
  }

  @Override
  public CompletableFuture<QueryResult> query(
      Query query, ReadConsistency consistency, Deadline deadline, Executor executor) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ReplicaStatus status() {
    ModelGroup.Configuration known =
        index == EMPTY
            ? new ModelGroup.Configuration(List.of(), List.of(), List.of())
            : model.state(index).configuration();
    ReplicaStatus.Role role =
        known.votes(peer) ? ReplicaStatus.Role.FOLLOWER : ReplicaStatus.Role.LEARNER;
    long at = index + 1L;
    return new ReplicaStatus(
        model.name,
        leads() ? ReplicaStatus.Role.LEADER : role,
        Optional.empty(),
        model.term(),
        at,
        at,
        at,
        at,
        0,
        known.voters(),
        Stream.concat(
                known.learners().stream(),
                known.outgoing().stream().filter(old -> leads() && !known.voters().contains(old)))
            .toList());
  }

  @Override
  public CompletableFuture<Void> addLearner(PeerId learner) {
    return model.changeLearners(this, learner, true);
  }

  @Override
  public CompletableFuture<Void> removeLearner(PeerId learner) {
    return model.changeLearners(this, learner, false);
  }

  @Override
  public CompletableFuture<Void> changeVoters(List<PeerId> voters) {
    return model.changeVoters(this, voters);
  }

  @Override
  public List<PeerId> aliveFollowers() {
    throw new UnsupportedOperationException("only a node that stops asks");
  }

  @Override
  public CompletableFuture<Void> transferLeadership(PeerId to) {
    return model.transferLeadership(this, to);
  }

  @Override
  public CompletableFuture<Void> voteAlone() {
    throw new AssertionError("an unsafe recovery is no way out");
  }

  @Override
  public CompletableFuture<Void> snapshot() {
    return CompletableFuture.completedFuture(null);
  }

  NodeUsage.Replica usage() {
    NodeUsage.State busy =
        ownership().isPreparing() ? NodeUsage.State.PREPARING : NodeUsage.State.TRIMMING;
    return new NodeUsage.Replica(
        model.name,
        0,
        ownership().epoch(),
        isSettled() && !ownership().isPreparing() ? NodeUsage.State.SETTLED : busy,
        0);
  }

  private boolean isSettled() {
    return world.nanos() >= settledNanos;
  }

  /** A replica as the control loops see it. */
  record Hosted(ModelReplica group) implements HostedReplica {
    @Override
    public GroupControl control() {
      return group;
    }

    @Override
    public boolean isSettled() {
      return group.isSettled();
    }

    @Override
    public DiskSpace space() {
      return DiskSpace.AMPLE;
    }

    @Override
    public Optional<CompletableFuture<StateHash>> stateHash(long barrier) {
      return Optional.empty();
    }

    @Override
    public long hashedBytes(long barrier) {
      return 0;
    }
  }
}
