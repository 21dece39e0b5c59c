package io.raftwood.cluster.formation;

import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.peer.NodeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The settings that must be equal on all initial nodes: their list and the number of data groups.
 *
 * @param dataGroups the number of data groups, 1..{@link InitialPlacement#SLOTS}
 * @param nodes in the order of hustdb's peer numbers; 1..{@link #NODES_MAX}, names distinct
 */
public record FormationPlan(int dataGroups, List<Node> nodes) {
  /** The most initial nodes. */
  public static final int NODES_MAX = 256;

  public FormationPlan {
    nodes = List.copyOf(nodes);
    check(dataGroups, nodes.stream().map(Node::name).toList());
  }

  public Optional<Node> node(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  static void check(int dataGroups, List<String> names) {
    if (dataGroups < 1 || dataGroups > InitialPlacement.SLOTS) {
      throw new IllegalArgumentException(
          "data groups: " + dataGroups + " is not within 1.." + InitialPlacement.SLOTS);
    }
    if (names.isEmpty() || names.size() > NODES_MAX) {
      throw new IllegalArgumentException(
          "initial nodes: " + names.size() + " is not within 1.." + NODES_MAX);
    }
    if (new HashSet<>(names).size() != names.size()) {
      throw new IllegalArgumentException("initial nodes: a name occurs twice in " + names);
    }
  }

  /**
   * One initial node.
   *
   * @param name stable, 1..64 characters of {@code [A-Za-z0-9_.-]}
   * @param http where clients reach it
   * @param raft where the other nodes reach it
   */
  public record Node(String name, NodeAddress http, NodeAddress raft) {
    public Node {
      ClusterFields.checkName(name);
    }

    /** Whether {@code map} has a node of this name at both of these addresses. */
    public boolean isListedIn(ClusterMap map) {
      return map.node(name)
          .filter(node -> node.http().equals(http) && node.raft().equals(raft))
          .isPresent();
    }
  }
}
