package io.raftwood.membership.control;

import io.raftwood.admin.NodeChange;
import io.raftwood.cluster.NodeRecord;
import java.time.Duration;
import java.util.List;

/** A healthy cluster gets a second site, grows while that is cut off, and moves there and back. */
record Switches(World world, Runbook runbook) {
  void run() {
    Operator operator = runbook.operator();
    for (String zone : World.ZONES) {
      runbook.succeed(() -> operator.add(world.zoned ? zone : "", true));
    }
    runbook.await("the standbys' copies", this::isHealthyWithAllCopies);
    List<String> first = names(world.map().primaries());
    List<String> second = names(world.map().standbys());
    growWithout(second);
    switchTo(second);
    switchTo(first);
  }

  private void growWithout(List<String> site) {
    world.note("%s are cut off", site);
    world.nodes.stream().filter(node -> site.contains(node.name)).forEach(node -> node.side = 1);
    runbook.operator().reachable = node -> node.side == 0;
    int groups = world.map().dataGroups().size() + 1;
    runbook.succeed(() -> runbook.operator().grow(groups));
    runbook.await(
        "growth without the standbys",
        () -> world.map().dataGroups().size() == groups && !world.map().sharding().isGrowing());
    world.nodes.forEach(node -> node.side = 0);
    runbook.await("the standbys' return", this::isHealthyWithAllCopies);
  }

  /** The command is repeated, and some node restarts meanwhile. */
  private void switchTo(List<String> site) {
    runbook.calm();
    runbook.succeed(() -> runbook.operator().send(new NodeChange.Switch(site), false));
    world.network.run(Duration.ofMillis(world.random.nextInt(3_000)));
    ModelNode node = world.anyOf(world.nodes);
    world.note("%s restarts", node.name);
    node.kill();
    node.start();
    runbook.succeed(() -> runbook.operator().send(new NodeChange.Switch(site), false));
    runbook.await(
        "the switch to " + site,
        () ->
            isHealthyWithAllCopies()
                && world.map().groups().stream()
                    .allMatch(group -> site.containsAll(group.voters())));
  }

  private boolean isHealthyWithAllCopies() {
    return world.map().nodes().stream().allMatch(NodeRecord::registered)
        && runbook.isHealthy()
        && world.dataGroups().stream()
            .allMatch(group ->
                world.map().standbys().stream()
                    .allMatch(node ->
                        group.running.containsKey(node.peer())
                            && group.running.get(node.peer()).index == group.lastIndex()));
  }

  private static List<String> names(List<NodeRecord> nodes) {
    return nodes.stream().map(NodeRecord::name).toList();
  }
}
