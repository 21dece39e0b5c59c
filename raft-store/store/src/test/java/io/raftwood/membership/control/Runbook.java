package io.raftwood.membership.control;

import io.raftwood.admin.NodeChange;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.cluster.growth.GrowthPath;
import io.raftwood.membership.cache.CacheOutage;
import io.raftwood.membership.placement.GroupPlacement;
import io.raftwood.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The runbook's commands for lost nodes, which must lead to a healthy cluster. */
record Runbook(World world, Operator operator) {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final Duration CALM = Duration.ofSeconds(5);
  private static final Duration CACHE_PATIENCE = Duration.ofSeconds(15);
  private static final int ATTEMPTS = 3;

  /** Whether the meta group and each data group have a majority on the {@code sound} nodes. */
  static boolean hasMajorities(World world, Predicate<ModelNode> sound) {
    return Stream.concat(Stream.of(world.meta()), world.dataGroups().stream())
        .allMatch(group ->
            group
                .configuration()
                .hasQuorum(peer ->
                    world.nodes.stream().anyMatch(node -> sound.test(node) && has(node, peer))));
  }

  /** A founder of a new group may have yet to take its seed from the parent's log. */
  private static boolean has(ModelNode node, PeerId peer) {
    return node.stored.values().stream()
        .anyMatch(replica -> replica.peer.equals(peer) && !CacheRoster.names(replica.group()));
  }

  /** Repairs the cluster; false if a majority is lost, so that nothing is promised. */
  boolean repair() {
    world.network.run(CALM);
    wipeSuperseded();
    if (!hasMajorities(world, node -> !node.lost)) {
      return false;
    }
    await(
        "leaders",
        () ->
            Stream.concat(Stream.of(world.meta()), world.dataGroups().stream())
                .allMatch(group -> group.leader().isPresent()));
    if (isGrowthBlocked()) {
      succeed(operator::cancelGrowth);
    }
    await("the end of growth", () -> !world.map().sharding().isGrowing());
    provideNodes();
    resetCache();
    lost().forEach(this::drain);
    await("drain --wait", this::isSettled);
    for (String node : lost()) {
      remove(node);
    }
    await("remove --wait", () -> lost().isEmpty() && count(MemberState.LEAVING) == 0);
    succeed(() -> operator.send(new NodeChange.Spread(), false));
    await("a healthy cluster", this::isHealthy);
    return true;
  }

  /** The registration of a node's former disk can overtake that of its present one. */
  private void wipeSuperseded() {
    for (ModelNode node : world.nodes) {
      if (!node.lost
          && world
              .map()
              .node(node.name)
              .filter(NodeRecord::registered)
              .filter(listed -> !listed.incarnation().equals(node.incarnation))
              .isPresent()) {
        node.loseDisk();
        node.start();
      }
    }
  }

  /** Growth waits for every node, and for each that it has planned a replica on. */
  private boolean isGrowthBlocked() {
    ClusterMap map = world.map();
    return map.sharding().isGrowing() && !lost().isEmpty()
        || GrowthPath.of(map).moves().stream()
            .flatMap(move -> move.to().stream())
            .anyMatch(node -> map.node(node).filter(NodeRecord::takesReplicas).isEmpty());
  }

  private List<String> lost() {
    return world.nodes.stream().filter(node -> node.lost).map(node -> node.name).toList();
  }

  private long count(MemberState standing) {
    return world.map().nodes().stream()
        .filter(node -> node.standing() == standing && !lost().contains(node.name()))
        .count();
  }

  /** Each group is to have a node for each of its voters, and three at least. */
  private void provideNodes() {
    for (NodeRecord node : world.map().nodes()) {
      if (node.standing() == MemberState.DRAINING && !lost().contains(node.name())) {
        succeed(() -> operator.send(new NodeChange.Undrain(node.name()), false));
      }
    }
    int needed =
        world.map().dataGroups().stream()
            .mapToInt(group -> group.voters().size())
            .reduce(InitialPlacement.DATA_VOTERS_MAX, Math::max);
    while (count(MemberState.ACTIVE) < needed) {
      succeed(() -> operator.add(world.anyZone()));
    }
    for (String zone : world.zoned ? World.ZONES : List.<String>of()) {
      if (world.nodes.stream()
          .noneMatch(node ->
              !node.lost
                  && node.zone.equals(zone)
                  && standing(node.name).equals(Optional.of(MemberState.ACTIVE)))) {
        succeed(() -> operator.add(zone));
      }
    }
    world.network.run(CALM);
  }

  private void resetCache() {
    if (!world.cacheEnabled
        || world.map().cache().groups().get(0).epoch() == 0
        || world.await(CACHE_PATIENCE, this::cacheHasLeader)) {
      return;
    }
    ModelProcess node = operator.endpoint();
    CacheOutage outage = new CacheOutage(node.directory, node.groups.board(), world::nanos);
    long epoch = outage.group().orElseThrow().epoch();
    if (outage.resetObstacle(epoch).isEmpty()) {
      world.note("admin cache reset");
      world.nodes.forEach(one -> one.member().ifPresent(ModelProcess::resetCache));
    } else if (!world.scenario.has(Scenario.Defect.NO_LOST_OPTION)) {
      succeed(() -> operator.send(new NodeChange.AbandonCache(epoch, lost()), false));
    }
    await("cache reset", this::cacheHasLeader);
    world.network.run(CALM);
  }

  private boolean cacheHasLeader() {
    return world.groups.get(world.map().cache().groups().get(0).name()).leader().isPresent();
  }

  /** The manual asks for {@code --force} if a change waits for a node that is lost. */
  private void drain(String node) {
    if (standing(node).filter(standing -> standing != MemberState.LEAVING).isPresent()
        && !result(operator.send(new NodeChange.Drain(node), false)).isEmpty()) {
      succeed(() -> operator.send(new NodeChange.Drain(node), true));
    }
  }

  private void remove(String node) {
    succeed(() ->
        standing(node).isEmpty()
            ? CompletableFuture.completedFuture("")
            : operator.send(new NodeChange.Remove(node), false));
    await("remove --wait", () -> standing(node).isEmpty());
  }

  private Optional<MemberState> standing(String node) {
    return world.map().node(node).map(NodeRecord::standing);
  }

  /** Lets the reports arrive. */
  void calm() {
    world.network.run(CALM);
  }

  /** What {@code --wait} waits for. */
  private boolean isSettled() {
    ModelProcess node = operator.endpoint();
    ClusterMap map = world.map();
    return map.begunGroups().stream().allMatch(group -> node.groups.settled(map, group.name()));
  }

  /** By the model's truth, not by reports. */
  boolean isHealthy() {
    ClusterMap map = world.map();
    if (map.sharding().ruleChange().isInProgress()
        || world.cacheEnabled && map.cache().groups().get(0).epoch() == 0) {
      return false;
    }
    return map.begunGroups().stream()
        .filter(group -> world.cacheEnabled || !CacheRoster.names(group.name()))
        .allMatch(group -> isHealthy(map, group));
  }

  private boolean isHealthy(ClusterMap map, GroupRecord wanted) {
    ModelGroup group = world.groups.get(wanted.name());
    ModelGroup.Configuration actual = group.configuration();
    return group.leader().isPresent()
        && actual.outgoing().isEmpty()
        && actual.voters().size() >= InitialPlacement.DATA_VOTERS_MAX
        && GroupPlacement.wanted(map, wanted)
            .sameAs(new GroupPlacement(actual.voters(), actual.learners()))
        && group.running.keySet().containsAll(actual.voters())
        && (actual.voters().size() > InitialPlacement.DATA_VOTERS_MAX && group != world.meta()
            || outlastsEachZone(group))
        && (wanted.slots().isEmpty()
            || !group.last().ownership().isPreparing()
                && group.last().ownership().epoch() == map.sharding().slotEpochOf(group.name));
  }

  /** An operator can ask for more voters than the zones have nodes for. */
  private boolean outlastsEachZone(ModelGroup group) {
    return World.ZONES.stream()
        .allMatch(zone ->
            group
                .configuration()
                .hasQuorum(peer -> !group.running.get(peer).node.zone.equals(zone)));
  }

  /** A command may fail for a moment, as during a leadership transfer. */
  void succeed(Supplier<CompletableFuture<String>> command) {
    String refusal = result(command.get());
    for (int attempt = 1; attempt < ATTEMPTS && !refusal.isEmpty(); attempt++) {
      world.network.run(CALM);
      refusal = result(command.get());
    }
    if (!refusal.isEmpty()) {
      throw new AssertionError("dead end: " + refusal);
    }
  }

  private String result(CompletableFuture<String> command) {
    await("a reply", command::isDone);
    return command.join();
  }

  void await(String what, BooleanSupplier condition) {
    if (!world.await(PATIENCE, condition)) {
      throw new AssertionError("dead end: waits for " + what);
    }
  }
}
