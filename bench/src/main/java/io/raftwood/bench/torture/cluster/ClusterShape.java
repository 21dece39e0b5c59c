package io.raftwood.bench.torture.cluster;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The specification of a cluster.
 *
 * @param nodes number of nodes
 * @param groups number of data groups
 * @param settings further settings of all nodes, by their dotted names
 * @param jvmFlags flags of the servers' JVMs beside the usual ones
 * @param tls whether nodes speak TLS with each other
 * @param hostNames whether Raft addresses are names, which only the preloaded library resolves
 */
public record ClusterShape(
    int nodes,
    int groups,
    Map<String, String> settings,
    List<String> jvmFlags,
    boolean tls,
    boolean hostNames) {
  public ClusterShape {
    settings = new TreeMap<>(settings);
    jvmFlags = List.copyOf(jvmFlags);
  }
}
