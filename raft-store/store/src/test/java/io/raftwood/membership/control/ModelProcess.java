package io.raftwood.membership.control;

import io.raftwood.admin.NodeStats;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.CacheRosterCommand;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.cluster.growth.NodeUsage;
import io.raftwood.membership.join.HelloRequest;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.HostedReplica;
import io.raftwood.membership.placement.HostedReplicas;
import io.raftwood.membership.placement.OperatorChanges;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One life of a node's process: the product's control loops, on the model's ports. */
final class ModelProcess implements HostedReplicas {

  private static final int LATE_MILLIS_MAX = 4_000;

  final ClusterDirectory directory = new ClusterDirectory();
  final GroupObserver groups;
  final ModelPorts ports;
  final OperatorChanges changes;
  final boolean founder;

  private final ControlLoops loops;
  private final World world;
  private final ModelNode node;
  private final boolean cacheEnabled;
  private final Map<String, ModelReplica> running = new LinkedHashMap<>();
  private Optional<PeerId> peer = Optional.empty();
  private boolean killed;
  private boolean registering;

  ModelProcess(World world, ModelNode node) {
    this.world = world;
    this.node = node;
    cacheEnabled = world.cacheEnabled;
    groups =
        new GroupObserver(
            directory,
            new StatusBoard(world::nanos),
            cacheEnabled || world.scenario.has(Scenario.Defect.CACHE_ALWAYS_COUNTS));
    ports = new ModelPorts(world, node, this);
    changes = OperatorChanges.of(groups, ports, ports, () -> false);
    founder = world.nanos() == 0;
    loops =
        new ControlLoops(
            ports.surveyor(),
            this,
            ports,
            new RuleDriver.Groups(ports::checkRule, ports::raise),
            world.invariants,
            new ControlLoops.Host(
                ports, world::nanos, world::millis, task -> world.soon(alive(task))),
            new ControlLoops.Settings(
                node.name, node.zone, true, world.preferLeader, ModelGroup.ELECTION_TIMEOUT));
  }

  /** An empty disk needs the meta group; any other gets the newest map of the nodes it reaches. */
  void join() {
    if (!isListed(world.map())) {
      var unused =
          ports
              .propose(
                  new MembershipCommand.RegisterIncarnation(node.name, node.incarnation, 1),
                  ModelPorts.NEVER)
              .whenComplete(
                  (result, failure) -> world.network.after(ModelGroup.TICK, alive(this::join)));
      return;
    }
    directory.offer(world.formed);
    Optional.ofNullable(node.stored.get(ClusterMap.META_GROUP))
        .filter(meta -> meta.index != ModelReplica.EMPTY)
        .flatMap(meta -> meta.model.state(meta.index).map())
        .ifPresent(directory::offer);
    world.nodes.stream()
        .filter(other -> world.connects(node, other))
        .flatMap(other -> other.member().stream())
        .forEach(other -> directory.offer(other.directory.map().orElseThrow()));
    if (!isListed(directory.map().orElseThrow())) {
      directory.offer(world.map());
    }
    peer = directory.node(node.name).map(NodeRecord::peer);
    enter();
  }

  private boolean isListed(ClusterMap map) {
    return map.node(node.name)
        .filter(own -> own.incarnation().equals(node.incarnation))
        .isPresent();
  }

  private void enter() {
    ports.serve();
    follow();
    directory.onChange(map -> world.soon(alive(this::follow)));
    every(ControlLoops.TICK_MILLIS, this::report);
    loops.start(
        this::every,
        new HelloRequest(identity(), world.formation.plan()),
        group -> CompletableFuture.completedFuture(null),
        this::report,
        retirement -> {
          retirement.due(List.copyOf(node.stored.keySet())).forEach(this::retire);
          follow();
        });
    every(ControlLoops.TICK_MILLIS, this::registerMemory);
  }

  private void every(long millis, Runnable task) {
    Duration period = Duration.ofMillis(millis);
    Runnable[] repeated = new Runnable[1];
    repeated[0] =
        alive(() -> {
          task.run();
          world.network.after(period, repeated[0]);
        });
    world.soon(repeated[0]);
  }

  /** {@code task}, unless the process has been killed by then. */
  Runnable alive(Runnable task) {
    return () -> {
      if (!killed) {
        task.run();
      }
    };
  }

  boolean isMember() {
    return peer.isPresent();
  }

  boolean isKilled() {
    return killed;
  }

  PeerId peer() {
    return peer.orElseThrow();
  }

  NodeIdentity identity() {
    return NodeIdentity.fresh(node.name, node.incarnation, 1)
        .formed(world.formation, peer().index());
  }

  void kill() {
    killed = true;
    world.network.close(node.raft);
    running.values().forEach(replica -> replica.model.stop(replica));
    running.clear();
  }

  /** Its part in a reset of the cache: it forgets its memory if that votes. */
  void resetCache() {
    CacheRoster roster = directory.map().orElseThrow().cache();
    if (hasMemory() && roster.groups().get(0).seats(roster.member(node.name).orElseThrow())) {
      emptyMemory();
    }
  }

  private void emptyMemory() {
    running.keySet().removeIf(CacheRoster::names);
    node.loseMemory();
  }

  private boolean hasMemory() {
    return cacheEnabled
        && directory
            .map()
            .orElseThrow()
            .cache()
            .member(node.name)
            .filter(own -> own.incarnation().equals(node.memory))
            .isPresent();
  }

  private void registerMemory() {
    if (cacheEnabled && !registering && !hasMemory()) {
      registering = true;
      var unused =
          ports
              .propose(
                  new CacheRosterCommand.RegisterCache(node.name, node.incarnation, node.memory),
                  ModelPorts.NEVER)
              .whenComplete((result, failure) -> alive(() -> registered(result)).run());
    }
  }

  /** The registration of a former memory can overtake that of the present one. */
  private void registered(ClusterResult result) {
    registering = false;
    if (result instanceof ClusterResult.Superseded superseded
        && !superseded.current().equals(node.incarnation)) {
      emptyMemory();
    }
  }

  /** Starts the replicas that should run, and deletes those of the cache's earlier epochs. */
  private void follow() {
    ClusterMap map = directory.map().orElseThrow();
    for (GroupRecord group : map.begunGroups()) {
      if (!running.containsKey(group.name())
          && group.runsOn(node.name, node.stored.containsKey(group.name()))
          && (CacheRoster.names(group.name()) ? hasMemory() : !awaitsSeed(group))) {
        run(node.stored.computeIfAbsent(group.name(), name -> empty(map, name)));
      }
    }
    map.sharding().pending().map(split -> node.stored.get(split.child())).ifPresent(this::run);
    List.copyOf(node.stored.keySet()).stream()
        .filter(map.cache().groups().get(0)::hasLeftBehind)
        .forEach(this::delete);
  }

  private boolean awaitsSeed(GroupRecord group) {
    return !node.stored.containsKey(group.name())
        && !node.retired.contains(group.name())
        && running.values().stream()
            .map(ModelReplica::ownership)
            .anyMatch(parent -> parent.isPreparing() && parent.cut() == group.firstSlot());
  }

  /** A group that was split off is founded by seeds alone. */
  private ModelReplica empty(ClusterMap map, String name) {
    ModelGroup group = world.groups.get(name);
    PeerId self = map.peerOf(name, node.name).orElseThrow();
    ModelGroup.Configuration first = group.state(0).configuration();
    boolean founds =
        (first.votes(self) || first.learners().contains(self))
            && map.sharding().originOf(name).isEmpty()
            && !node.retired.contains(name);
    return new ModelReplica(world, group, node, self, founds ? 0 : ModelReplica.EMPTY);
  }

  void run(ModelReplica replica) {
    running.put(replica.group(), replica);
    replica.model.running.put(replica.peer, replica);
  }

  private void retire(String group) {
    world.invariants.checkRetirement(node.stored.get(group));
    delete(group);
    node.retired.add(group);
  }

  private void delete(String group) {
    ModelReplica replica = node.stored.remove(group);
    running.remove(group);
    replica.model.stop(replica);
  }

  /** Reports are handed over as objects: encoding them would take most of a run's time. */
  private void report() {
    NodeReport report =
        new NodeReport(
            world.formed.clusterId(),
            node.name,
            node.incarnation,
            directory.epoch(),
            running.values().stream().map(ModelReplica::status).toList(),
            new NodeStats(node.version, 0, 0, DiskSpace.AMPLE));
    groups.board().accept(report);
    for (ModelNode other : world.nodes) {
      if (other != node && world.connects(node, other) && directory.node(other.name).isPresent()) {
        Runnable arrive =
            () -> other.member().ifPresent(receiver -> receiver.groups.board().accept(report));
        if (node.late) {
          world.network.after(Duration.ofMillis(world.random.nextInt(LATE_MILLIS_MAX)), arrive);
        } else {
          world.soon(arrive);
        }
      }
    }
  }

  NodeUsage usage() {
    return new NodeUsage(
        1L << 40,
        node.full ? DiskSpace.SHORT : DiskSpace.AMPLE,
        directory.map().orElseThrow().dataGroups().stream()
            .map(group -> running.get(group.name()))
            .filter(Objects::nonNull)
            .map(ModelReplica::usage)
            .toList());
  }

  @Override
  public void tellMeta(ClusterCommand command) {
    if (!world.scenario.has(Scenario.Defect.SEATS_STAY)
        || !(command instanceof PlacementCommand.ChangePlacement change)
        || change.groups().stream().noneMatch(wish -> wish.group().equals(ClusterMap.META_GROUP))) {
      HostedReplicas.super.tellMeta(command);
    }
  }

  @Override
  public Optional<HostedReplica> hosted(String group) {
    return Optional.ofNullable(running.get(group)).map(ModelReplica.Hosted::new);
  }

  @Override
  public List<HostedReplica> hosted() {
    List<HostedReplica> all = new ArrayList<>(running.size());
    running.values().forEach(replica -> all.add(new ModelReplica.Hosted(replica)));
    return all;
  }
}
