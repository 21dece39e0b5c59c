package io.raftwood.recovery;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.peer.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Where the survivors of a recovery are now, which need not be where the map has them. Pure.
 *
 * @param map lists all survivors
 */
record SurvivorAddresses(ClusterMap map, List<SurvivorState> survivors) {
  /** The survivors at their present addresses, in the map's order. */
  private List<FormationPlan.Node> nodes() {
    return map.nodes().stream().flatMap(node -> present(node).stream()).toList();
  }

  private Optional<FormationPlan.Node> present(NodeRecord node) {
    return survivors.stream()
        .filter(survivor -> survivor.node().equals(node.name()))
        .findFirst()
        .map(survivor ->
            new FormationPlan.Node(
                node.name(),
                survivor.http().orElse(node.http()),
                new NodeAddress(survivor.peer().host(), survivor.peer().port())));
  }

  /** The names of the survivors that cannot start until the map has their new addresses. */
  List<String> moved() {
    return nodes().stream()
        .filter(node -> !node.isListedIn(map))
        .map(FormationPlan.Node::name)
        .toList();
  }

  /** Whether {@code formation} has exactly the survivors, at their present addresses. */
  boolean match(Formation formation) {
    return Set.copyOf(formation.plan().nodes()).equals(Set.copyOf(nodes()));
  }

  /** A formation of the survivors, with made-up incarnations. */
  Formation newFormation(int dataGroups, Supplier<String> randomIds) {
    return new Formation(
        dataGroups,
        nodes().stream()
            .map(node ->
                new Formation.Member(node.name(), node.http(), node.raft(), randomIds.get()))
            .toList());
  }
}
