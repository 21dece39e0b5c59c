package io.raftwood.membership.control;

import io.raftwood.admin.NodeChange;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Faults, and an operator who sends commands without waiting for any. */
record Disorder(World world, Operator operator) {
  private static final int STEPS_MAX = 24;
  private static final int NODES_MAX = 9;

  /** Disturbs the cluster, and then ends all faults but the losses. */
  void run() {
    world.network.run(Duration.ofSeconds(4));
    if (world.healing) {
      var unused = operator.healAfter(HealingPolicy.DELAY_MIN);
    }
    world.slow = world.random.nextBoolean();
    world.network.setLoss(world.slow ? 0.03 : 0);
    for (int steps = 4 + world.random.nextInt(STEPS_MAX); steps > 0; steps--) {
      if (world.random.nextBoolean()) {
        fault(world.anyOf(world.nodes));
      } else if (world.nodes.stream().anyMatch(node -> node.member().isPresent())) {
        command(world.anyOf(world.nodes).name, world.random.nextInt(4) == 0);
      }
      // Half of the steps fall into what the last one has begun.
      world.network.run(
          Duration.ofMillis(world.random.nextInt(world.random.nextBoolean() ? 1_200 : 5_000)));
    }
    world.note("the faults end");
    world.slow = false;
    world.network.setLoss(0);
    for (ModelNode node : world.nodes) {
      node.side = 0;
      node.late = false;
      node.start();
    }
  }

  private void fault(ModelNode node) {
    switch (world.random.nextInt(12)) {
      case 0 -> strike(node, "is killed", node::kill);
      case 1 -> strike(node, "restarts", () -> restart(node, () -> {}));
      case 2 -> strike(node, "reboots", () -> restart(node, node::loseMemory));
      case 3 -> destroy(node, "restarts with an empty disk", () -> restart(node, node::loseDisk));
      case 4, 5, 6 ->
          destroy(
              node,
              "is lost",
              () -> {
                node.kill();
                node.lost = true;
              });
      case 7 -> cutOff(node);
      case 8 -> strike(node, "reports late", () -> node.late = true);
      case 9 -> switchCacheOff();
      default -> recover();
    }
  }

  private void cutOff(ModelNode node) {
    boolean withZone = world.zoned && world.random.nextBoolean();
    world.nodes.stream()
        .filter(other -> other == node || withZone && other.zone.equals(node.zone))
        .forEach(other -> strike(other, "is cut off", () -> other.side = 1));
  }

  private void strike(ModelNode node, String what, Runnable fault) {
    world.note("%s %s", node.name, what);
    fault.run();
  }

  /** Nothing is promised once a majority is gone, so that is left to chance. */
  private void destroy(ModelNode node, String what, Runnable fault) {
    if (Runbook.hasMajorities(world, other -> other != node && !other.lost)) {
      strike(node, what, fault);
    }
  }

  private static void restart(ModelNode node, Runnable meanwhile) {
    node.kill();
    meanwhile.run();
    node.start();
  }

  private void switchCacheOff() {
    if (world.cacheEnabled && world.random.nextInt(4) == 0) {
      world.note("all nodes restart with the cache off");
      world.cacheEnabled = false;
      world.nodes.stream().filter(ModelNode::runs).forEach(node -> restart(node, () -> {}));
    }
  }

  private void recover() {
    for (ModelNode node : world.nodes) {
      if (!node.lost
          && (!node.runs() || node.side != 0 || node.late)
          && world.random.nextInt(4) > 0) {
        world.note("%s is back", node.name);
        node.side = 0;
        node.late = false;
        node.start();
      }
    }
  }

  private void command(String node, boolean force) {
    if (world.standbys && world.random.nextBoolean()) {
      var unused = standbyCommand(node, force);
    } else {
      usualCommand(node, force);
    }
  }

  private void usualCommand(String node, boolean force) {
    String other = world.anyOf(world.nodes).name;
    String group = world.anyOf(world.map().dataGroups()).name();
    var unused =
        switch (world.random.nextInt(world.healing ? 15 : 14)) {
          case 0, 1, 2 -> add(false);
          case 3, 4 -> operator.send(new NodeChange.Drain(node), force);
          case 5 -> operator.send(new NodeChange.Replace(node, other), force);
          case 6, 7 -> operator.send(new NodeChange.Remove(drainedOr(node)), false);
          case 8 -> operator.send(new NodeChange.Undrain(node), false);
          case 9 -> operator.send(new NodeChange.Spread(), force);
          case 10 -> operator.send(new NodeChange.AssignVoters(group, someNodes(), false), force);
          case 14 -> operator.pauseHealing(Duration.ofSeconds(world.random.nextInt(10)));
          case 11 ->
              operator.pin(
                  1 + world.random.nextInt(4), world.random.nextInt(InitialPlacement.SLOTS));
          default ->
              force
                  ? operator.cancelGrowth()
                  : operator.grow(Math.min(4, world.map().dataGroups().size() + 1));
        };
  }

  private CompletableFuture<?> standbyCommand(String node, boolean force) {
    List<String> standbys = world.map().standbys().stream().map(NodeRecord::name).toList();
    return switch (world.random.nextInt(8)) {
      case 0 -> operator.send(new NodeChange.Demote(node), force);
      case 1 -> operator.send(new NodeChange.Promote(node), false);
      case 2 -> operator.send(new NodeChange.Switch(someNodes()), force);
      case 3, 4 ->
          standbys.isEmpty() ? add(true) : operator.send(new NodeChange.Switch(standbys), force);
      default -> add(true);
    };
  }

  private CompletableFuture<?> add(boolean standby) {
    return world.nodes.size() < NODES_MAX
        ? operator.add(world.anyZone(), standby)
        : CompletableFuture.completedFuture(null);
  }

  private String drainedOr(String node) {
    return world.map().nodes().stream()
        .filter(one -> one.standing() == MemberState.DRAINING)
        .map(NodeRecord::name)
        .findFirst()
        .orElse(node);
  }

  private List<String> someNodes() {
    List<String> names = new ArrayList<>(world.nodes.stream().map(node -> node.name).toList());
    Collections.shuffle(names, world.random);
    return names.subList(0, Math.min(names.size(), world.anyOf(List.of(1, 2, 3, 3, 3, 3, 5))));
  }
}
