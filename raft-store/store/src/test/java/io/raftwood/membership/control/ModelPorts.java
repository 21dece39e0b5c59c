package io.raftwood.membership.control;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResultCodec;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.cluster.growth.SplitGuard;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.cluster.machine.GuardMachine;
import io.raftwood.kv.machine.DatabaseSize;
import io.raftwood.kv.machine.RuleCheck;
import io.raftwood.membership.VirtualNetwork;
import io.raftwood.membership.growth.CensusTaker;
import io.raftwood.membership.growth.GuardClient;
import io.raftwood.membership.growth.Surveyor;
import io.raftwood.membership.healing.Testimony;
import io.raftwood.membership.join.HelloCodec;
import io.raftwood.membership.join.HelloResponse;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.membership.placement.MembershipStep;
import io.raftwood.membership.placement.MembershipStepRequest;
import io.raftwood.membership.placement.MembershipSteps;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.StampQuery;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.slot.RoutingKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** How a process reaches the other nodes and the groups. Nothing leaves one that was killed. */
record ModelPorts(World world, ModelNode node, ModelProcess process)
    implements PeerTransport, MetaClient, MetaLevel, GroupClient, GuardClient.Meta {
  /** Deadlines go by the real clock, so the model has timeouts of its own. */
  static final Deadline NEVER = Deadline.after(Duration.ofDays(7));

  private static final int ATTEMPTS = 20;

  void serve() {
    VirtualNetwork network = world.network;
    network.listen(
        node.raft,
        PeerMessageKind.MEMBERSHIP_STEP,
        new MembershipSteps(() -> Optional.of(world.formed.clusterId()), process::hosted));
    network.listen(node.raft, PeerMessageKind.HELLO, request -> hello());
    network.listen(node.raft, PeerMessageKind.HEARD, Testimony.service(process.groups.board()));
    network.listen(node.raft, PeerMessageKind.USAGE, Surveyor.service(process::usage));
    network.listen(
        node.raft,
        PeerMessageKind.GUARD_FLUSH,
        request -> CompletableFuture.completedFuture(Bytes.EMPTY));
  }

  private CompletableFuture<Bytes> hello() {
    return CompletableFuture.completedFuture(
        HelloCodec.encode(
            new HelloResponse(
                process.identity(),
                true,
                world.formation.plan(),
                process.directory.map(),
                Map.of())));
  }

  Surveyor surveyor() {
    return new Surveyor(
        process.groups,
        this,
        new GuardClient(process.directory.crossings(), this, world::nanos),
        new CensusTaker(process.directory, this, Runnable::run),
        Runnable::run,
        this::level);
  }

  @Override
  public CompletableFuture<Bytes> call(
      NodeAddress address, PeerMessageKind kind, Bytes request, Duration timeout) {
    if (process.isKilled()
        || world.nodeAt(address).filter(other -> world.connects(node, other)).isEmpty()) {
      return CompletableFuture.failedFuture(new PeerException("unreachable", false));
    }
    Bytes sent = request;
    if (kind == PeerMessageKind.MEMBERSHIP_STEP) {
      MembershipStepRequest step = planted(MembershipStepRequest.decode(request));
      world.invariants.checkStep(process, step);
      sent = step.encode();
    }
    return world.network.transport(node.raft).call(address, kind, sent, timeout);
  }

  private MembershipStepRequest planted(MembershipStepRequest request) {
    List<PeerId> voters = new ArrayList<>(request.expected().voters());
    if (world.scenario.has(Scenario.Defect.SEATS_AT_ONCE)
        && request.group().equals(ClusterMap.META_GROUP)
        && request.step() instanceof MembershipStep.AddLearner add) {
      voters.add(add.peer());
      return changing(request, voters);
    }
    if (!world.scenario.has(Scenario.Defect.DROPS_LIVE_VOTER)
        || !(request.step() instanceof MembershipStep.ChangeVoters change)) {
      return request;
    }
    voters.stream()
        .filter(world.groups.get(request.group()).running::containsKey)
        .findFirst()
        .ifPresent(voters::remove);
    change.voters().stream()
        .filter(peer -> !request.expected().voters().contains(peer))
        .forEach(voters::add);
    return changing(request, voters);
  }

  private static MembershipStepRequest changing(
      MembershipStepRequest request, List<PeerId> voters) {
    return new MembershipStepRequest(
        request.clusterId(),
        request.group(),
        request.expected(),
        new MembershipStep.ChangeVoters(voters));
  }

  private Optional<ModelReplica> leader(String group) {
    return Optional.ofNullable(world.groups.get(group))
        .flatMap(ModelGroup::leader)
        .filter(leader -> !process.isKilled() && world.connects(node, leader.node));
  }

  @Override
  public CompletableFuture<ClusterResult> propose(ClusterCommand command, Deadline deadline) {
    if (command instanceof PlacementCommand.Heal heal) {
      world.invariants.checkHealing(process, heal);
    }
    CompletableFuture<ClusterResult> result = new CompletableFuture<>();
    propose(ClusterMachine.command(command, Optional.empty()), result, ATTEMPTS);
    return result;
  }

  private void propose(Command command, CompletableFuture<ClusterResult> result, int attempts) {
    var unused =
        leader(ClusterMap.META_GROUP)
            .map(leader -> world.meta().propose(leader, command))
            .orElseGet(() -> CompletableFuture.failedFuture(unavailable(ClusterMap.META_GROUP)))
            .whenComplete((bytes, failure) -> {
              if (failure == null && world.slow && world.random.nextInt(10) == 0) {
                result.completeExceptionally(new OutcomeUnknownException("the reply is lost"));
              } else if (failure == null) {
                process.directory.offer(world.map());
                result.complete(ClusterResultCodec.decode(bytes));
              } else if (attempts == 0) {
                result.completeExceptionally(failure);
              } else {
                world.network.after(ModelGroup.TICK, () -> propose(command, result, attempts - 1));
              }
            });
  }

  @Override
  public CompletableFuture<Void> catchUp(Deadline deadline) {
    return at(ClusterMap.META_GROUP, leader -> world.map())
        .thenAccept(process.directory::offer)
        .exceptionally(failure -> null);
  }

  /** What the leader of {@code group} replies. */
  private <T> CompletableFuture<T> at(String group, Function<ModelReplica, T> query) {
    CompletableFuture<ModelReplica> reached = new CompletableFuture<>();
    world.soon(() ->
        leader(group)
            .ifPresentOrElse(
                reached::complete, () -> reached.completeExceptionally(unavailable(group))));
    return reached.thenApply(query);
  }

  /** A group replies only at the slot epoch that the query was routed by. */
  CompletableFuture<Replicated<Bytes>> checkRule(
      String group, Query query, RequestOptions options) {
    int epoch = process.directory.slotEpochOf(group);
    return at(
        group,
        leader -> {
          if (leader.ownership().epoch() != epoch) {
            throw unavailable(group);
          }
          if (query.family() == Family.STAMP.id()) {
            // The groups differ in their revisions, so that some are raised.
            return new Replicated<>(
                StampQuery.evaluate(query.payload(), group.hashCode() & 3, _ -> 0), 0, false);
          }
          String obstacle = world.random.nextInt(20) == 0 ? "a key would move" : "";
          return new Replicated<>(
              RuleCheck.Page.LAYOUT.encode(new RuleCheck.Page(obstacle, Bytes.EMPTY)), 0, false);
        });
  }

  CompletableFuture<Replicated<Bytes>> raise(
      String group, Command command, RequestOptions options) {
    return at(group, _ -> new Replicated<>(Bytes.EMPTY, 0, false));
  }

  /** No group has a key. */
  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    Bytes reply =
        query.equals(DatabaseSize.QUERY)
            ? DatabaseSize.RESULT.encode(List.of())
            : RuleCheck.Page.LAYOUT.encode(new RuleCheck.Page("", Bytes.EMPTY));
    String group =
        process.directory.groupOfSlot(key.placement(process.directory.rule())).orElseThrow().name();
    return at(group, leader -> new Replicated<>(reply, 0, false));
  }

  @Override
  public CompletableFuture<Bytes> read(Query query) {
    return at(ClusterMap.META_GROUP, leader -> GuardMachine.REPLY.encode(SplitGuard.EMPTY));
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<Bytes> write(Command command) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int level() {
    return world.knownLevel;
  }

  @Override
  public boolean hasJustFounded() {
    return process.founder;
  }

  private static GroupUnavailableException unavailable(String group) {
    return new GroupUnavailableException(group + " does not reply");
  }
}
