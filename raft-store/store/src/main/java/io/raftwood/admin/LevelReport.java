package io.raftwood.admin;

import java.util.List;
import java.util.Optional;

/**
 * The cluster's feature level, and what its nodes say of the next one.
 *
 * @param level the level of the meta group as this node has applied it
 * @param newest the highest level that this node's build knows
 * @param nodes all members, in the order of the cluster map
 */
public record LevelReport(int level, int newest, List<Node> nodes) {
  public LevelReport {
    nodes = List.copyOf(nodes);
  }

  /** Whether the level can be raised, or has been. */
  public boolean ready() {
    return nodes.stream().allMatch(node -> node.obstacle().isEmpty());
  }

  /**
   * One member.
   *
   * @param name its name
   * @param newest the highest level that it was heard to know, 0 if none was
   * @param obstacle why the level cannot be raised to this node's newest because of it, if so
   */
  public record Node(String name, int newest, Optional<String> obstacle) {}
}
