package io.raftwood.membership.control;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.peer.PeerMessageKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Outages of a healthy cluster that nobody sees to: what is healed, and what must not be. */
record Unattended(World world, Runbook runbook) {
  private static final Duration LONG_ENOUGH = HealingPolicy.DELAY_MIN.plusSeconds(7);

  void run() {
    runbook.succeed(() -> runbook.operator().healAfter(HealingPolicy.DELAY_MIN));
    runbook.succeed(() -> runbook.operator().pauseHealing(Duration.ZERO));
    ModelNode victim = world.anyOf(world.nodes);
    switch (world.random.nextInt(10)) {
      case 0 -> cutOff(victim);
      case 1 -> killInVain(victim, "all disks are full", node -> node.full = true);
      case 2 -> killInVain(victim, "an upgrade is under way", node -> node.version = node.name);
      case 3 -> {
        runbook.succeed(() -> runbook.operator().pauseHealing(Duration.ofHours(1)));
        killInVain(victim, "healing is paused", node -> {});
      }
      case 5 -> killBesideAMuteWitness(victim);
      case 4 -> cutFromTheLeaderOfMeta(victim);
      default -> killInTurn(victim);
    }
    world.note("all nodes are back");
    for (ModelNode node : world.nodes) {
      node.side = 0;
      node.unreachable.clear();
      node.start();
    }
    runbook.await(
        "the return of the nodes",
        () ->
            runbook.isHealthy()
                && hasNoStaleReplicas()
                && world.map().healing().healed().isEmpty());
  }

  /** With its zone; or else with another node that has data, if it has some itself. */
  private void cutOff(ModelNode victim) {
    List<ModelNode> away =
        world.zoned
            ? world.nodes.stream().filter(node -> node.zone.equals(victim.zone)).toList()
            : world.nodes.stream().filter(node -> !groupsOf(node).isEmpty()).limit(2).toList();
    world.note("%s are cut off", away.stream().map(node -> node.name).toList());
    away.forEach(node -> node.side = 1);
    expectNoMove(LONG_ENOUGH);
    world.note("%s is back first", away.get(0).name);
    away.get(0).side = 0;
    expectNoMove(HealingPolicy.DELAY_MIN.minusSeconds(1));
  }

  private void cutFromTheLeaderOfMeta(ModelNode victim) {
    ModelNode leader = world.meta().leader().orElseThrow().node;
    if (leader != victim) {
      world.note("%s and %s do not reach each other", victim.name, leader.name);
      victim.unreachable.add(leader);
      expectNoMove(LONG_ENOUGH);
    }
  }

  /** Whatever holds healing up, somebody says so. */
  private void killBesideAMuteWitness(ModelNode victim) {
    ModelNode witness = world.anyOf(primaries());
    boolean isHealable =
        !groupsOf(victim).isEmpty()
            && groupsOf(victim).stream().allMatch(group -> hasHeir(group, victim));
    if (witness != victim && isHealable) {
      world.network.listen(witness.raft, PeerMessageKind.HEARD, request -> failingLate());
      killInVain(victim, witness.name + " does not testify", node -> {});
      runbook.await(
          "a reason", () -> world.invariants.lastReason.equals(witness.name + " does not reply"));
    }
  }

  private CompletableFuture<Bytes> failingLate() {
    CompletableFuture<Bytes> reply = new CompletableFuture<>();
    world.network.after(Duration.ofSeconds(3), () -> reply.cancel(false));
    return reply;
  }

  private void killInVain(ModelNode victim, String circumstance, Consumer<ModelNode> onEach) {
    world.note("%s, and %s is killed", circumstance, victim.name);
    world.nodes.forEach(onEach);
    victim.kill();
    expectNoMove(LONG_ENOUGH);
  }

  private void expectNoMove(Duration time) {
    List<GroupRecord> before = world.map().dataGroups();
    world.network.run(time);
    if (!world.map().dataGroups().equals(before)) {
      throw new AssertionError("replicas have moved to " + world.map().dataGroups());
    }
  }

  /** A node that has been healed does not hold up the next. */
  private void killInTurn(ModelNode first) {
    // A flaky link to the second site holds nothing up.
    world
        .map()
        .standbys()
        .forEach(standby ->
            world.network.listen(standby.raft(), PeerMessageKind.HEARD, request -> failingLate()));
    for (ModelNode victim : List.of(first, world.anyOf(world.nodes))) {
      if (!victim.runs() || !groupsOf(victim).stream().allMatch(group -> hasHeir(group, victim))) {
        return;
      }
      world.note("%s is killed", victim.name);
      victim.kill();
      long liveSeats = liveSeats();
      runbook.await(
          "healing",
          () -> world.dataGroups().stream().allMatch(this::isWhole) && hasLostItsSeat(victim));
      if (liveSeats() < liveSeats) {
        throw new AssertionError("healing has cost meta a live voter");
      }
    }
    // Nothing was awaited for a victim that has only a replica of the cache.
    world.network.run(LONG_ENOUGH);
    int healings = world.invariants.healings;
    world.network.run(HealingPolicy.DELAY_MIN);
    // A last one may be for a replica of the cache, which had no leader before.
    if (world.invariants.healings > healings + 1) {
      throw new AssertionError("healing does not end");
    }
  }

  private List<ModelNode> primaries() {
    return world.nodes.stream().filter(node -> !world.map().isStandby(node.name)).toList();
  }

  private List<GroupRecord> groupsOf(ModelNode node) {
    return world.map().dataGroups().stream()
        .filter(group -> group.voters().contains(node.name))
        .toList();
  }

  private boolean hasHeir(GroupRecord group, ModelNode victim) {
    return world.nodes.stream()
        .anyMatch(
            node -> node.runs() && node.zone.equals(victim.zone) && !group.hostedBy(node.name));
  }

  private boolean isWhole(ModelGroup group) {
    ModelGroup.Configuration actual = group.configuration();
    return actual.outgoing().isEmpty()
        && group.running.keySet().containsAll(actual.voters())
        && Set.copyOf(actual.voters()).equals(Set.copyOf(world.map().votersOf(group.name)));
  }

  private long liveSeats() {
    return world.meta().configuration().voters().stream()
        .filter(world.meta().running::containsKey)
        .count();
  }

  /** It may keep it only if the nodes that run cannot have as many seats without it. */
  private boolean hasLostItsSeat(ModelNode victim) {
    List<String> wanted = world.map().group(ClusterMap.META_GROUP).orElseThrow().voters();
    int share = (wanted.size() - 1) / 2;
    long seats =
        primaries().stream()
            .filter(ModelNode::runs)
            .collect(
                Collectors.groupingBy(
                    node -> world.zoned ? node.zone : node.name, Collectors.counting()))
            .values()
            .stream()
            .mapToLong(nodes -> Math.min(share, nodes))
            .sum();
    return seats < (world.zoned ? wanted.size() : 3)
        || isWhole(world.meta()) && !wanted.contains(victim.name);
  }

  private boolean hasNoStaleReplicas() {
    return world.nodes.stream()
        .allMatch(node ->
            world.map().dataGroups().stream()
                .allMatch(
                    group -> group.hostedBy(node.name) == node.stored.containsKey(group.name())));
  }
}
