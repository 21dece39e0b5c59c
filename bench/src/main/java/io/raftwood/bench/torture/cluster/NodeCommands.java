package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.network.Network;
import java.util.ArrayList;
import java.util.List;

/**
 * The command lines of a cluster's nodes, each in its place in the network.
 *
 * @param program how this program is started
 * @param network where the nodes live
 * @param jvmFlags of the servers
 * @param nodes by their numbers
 */
record NodeCommands(
    ProgramCommand program, Network network, List<String> jvmFlags, List<TortureNode> nodes) {
  /** Starts a node's server. */
  List<String> server(int node) {
    return arguments(node, jvmFlags, List.of("server"));
  }

  /** Empties a node's data directory. */
  List<String> wipe(int node) {
    return arguments(node, List.of(), List.of("wipe", "--yes"));
  }

  private List<String> arguments(int node, List<String> flags, List<String> what) {
    List<String> arguments = new ArrayList<>(what);
    arguments.addAll(List.of("--config", nodes.get(node).config().toString()));
    List<String> extra = new ArrayList<>(network.enter(node));
    extra.addAll(program.arguments(flags, arguments));
    return extra;
  }
}
