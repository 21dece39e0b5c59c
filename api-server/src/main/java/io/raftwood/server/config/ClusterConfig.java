package io.raftwood.server.config;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the cluster is made of at its birth.
 *
 * @param name for people
 * @param initialNodes equal on all nodes; empty = this node alone
 * @param dataGroups Raft groups that the slots are divided into
 */
public record ClusterConfig(Optional<String> name, List<InitialNode> initialNodes, int dataGroups) {
  private static final int NODES_MAX = 64;

  public static final Setting<Optional<String>> NAME =
      new Setting<>(
          "cluster.name",
          SettingTypes.optionalText("1..64 characters A-Za-z0-9_.-, or empty", InitialNode::isName),
          "",
          "A name for people. Nodes make no use of it.");

  public static final Setting<List<InitialNode>> INITIAL_NODES =
      new Setting<>(
          "cluster.initial-nodes",
          SettingTypes.nodes(NODES_MAX),
          "",
          "The nodes that a new cluster begins with, equal and in the same order on all of them."
              + " Empty = this node alone.");

  public static final Setting<Integer> DATA_GROUPS =
      new Setting<>(
          "cluster.data-groups",
          SettingTypes.integer(1, 64),
          "1",
          "Raft groups that share the 1024 slots. It counts when the cluster is created and"
              + " cannot be changed later.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL = List.of(NAME, INITIAL_NODES, DATA_GROUPS);

  /** Checks the ranges and that no name or address occurs twice. */
  public ClusterConfig {
    initialNodes = List.copyOf(initialNodes);
    NAME.require(name);
    INITIAL_NODES.require(initialNodes);
    DATA_GROUPS.require(dataGroups);
    Set<String> seen = new HashSet<>();
    for (InitialNode node : initialNodes) {
      refuseTwice(seen, node.name());
      refuseTwice(seen, node.http().toString());
      refuseTwice(seen, node.raft().toString());
    }
  }

  private static void refuseTwice(Set<String> seen, String word) {
    if (!seen.add(word)) {
      throw new ConfigException(
          "cluster.initial-nodes: '" + word + "' occurs twice; names and addresses must differ");
    }
  }
}
