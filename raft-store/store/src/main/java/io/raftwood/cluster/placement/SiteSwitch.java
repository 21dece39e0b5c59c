package io.raftwood.cluster.placement;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.MemberStateChange;
import java.util.List;

/**
 * Plans the switch to another site: the named nodes get all votes, and the other active ones become
 * standbys. Pure.
 */
public record SiteSwitch(ClusterMap map, Liveness liveness, List<String> nodes) {
  /**
   * Has no changes if these nodes are the active ones already.
   *
   * @param force whether a group may get fewer than three voters
   * @throws PlanRefusedException when there is no good plan
   */
  public PlacementPlan plan(boolean force) {
    nodes.forEach(this::demandFit);
    List<NodeRecord> switched = map.nodes().stream().map(this::switched).toList();
    List<MemberStateChange> marks =
        switched.stream()
            .filter(node -> !map.nodes().contains(node))
            .map(node -> new MemberStateChange(node.name(), node.standing()))
            .toList();
    var planner = new PlacementPlanner(map.with(switched, map.groups()), liveness);
    return new PlacementPlan(marks, planner.toActiveNodes(force).groups());
  }

  private void demandFit(String name) {
    NodeRecord node = map.node(name).orElseThrow(() -> PlanRefusedException.noNode(name));
    if (node.standing() == MemberState.LEAVING) {
      throw new PlanRefusedException("node " + name + " is being removed");
    }
    if (!node.takesReplicas() && !liveness.nodes().contains(name)) {
      throw new PlanRefusedException("node " + name + " is not up: start it first");
    }
  }

  private NodeRecord switched(NodeRecord node) {
    if (nodes.contains(node.name())) {
      return node.with(MemberState.ACTIVE);
    }
    return node.standing() == MemberState.ACTIVE ? node.with(MemberState.STANDBY) : node;
  }
}
