package io.raftwood.cli.admin;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.server.config.ClusterConfig;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.InitialNode;
import io.raftwood.server.response.NodeResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The difference between a cluster's members and a declared list of nodes.
 *
 * @param missing to be added
 * @param surplus the names of those to be removed; all are drained, or have never started
 */
record NodeDifference(List<InitialNode> missing, List<String> surplus) {
  /**
   * Compares {@code declared} with {@code members}.
   *
   * @throws CommandFailedException when the list is malformed or cannot be reached safely
   */
  static NodeDifference of(List<String> declared, List<NodeResponse> members) {
    Map<String, InitialNode> missing = new LinkedHashMap<>();
    parse(declared).forEach(node -> missing.put(node.name(), node));
    List<String> surplus = new ArrayList<>();
    for (NodeResponse member : members) {
      String name = member.identity().name();
      InitialNode wanted = missing.remove(name);
      String known = name + "=" + member.identity().http() + "/" + member.raft();
      if (wanted == null) {
        if (!"standby".equals(member.standing())) {
          requireDrained(name, member);
          surplus.add(name);
        }
      } else if (!wanted.toString().equals(known)) {
        throw conflict("the cluster has " + known + ", and addresses cannot change");
      } else if ("leaving".equals(member.standing())) {
        throw conflict("node " + name + " is being removed: wait until it is gone");
      }
    }
    return new NodeDifference(List.copyOf(missing.values()), surplus);
  }

  private static List<InitialNode> parse(List<String> declared) {
    try {
      List<InitialNode> nodes = declared.stream().map(InitialNode::parse).toList();
      return new ClusterConfig(Optional.empty(), nodes, 1).initialNodes();
    } catch (ConfigException e) {
      throw CommandFailedException.usage(e.getMessage());
    }
  }

  private static void requireDrained(String name, NodeResponse member) {
    boolean inUse = "active".equals(member.standing()) && !"never-started".equals(member.state());
    if (inUse || !member.votes().stream().allMatch("meta"::equals)) {
      throw conflict(
          "node %s is not drained: run 'raftwood admin nodes drain %s --wait' first"
              .formatted(name, name));
    }
  }

  private static CommandFailedException conflict(String why) {
    return new CommandFailedException(ExitCode.CONFLICT, why + "; nothing was changed");
  }
}
