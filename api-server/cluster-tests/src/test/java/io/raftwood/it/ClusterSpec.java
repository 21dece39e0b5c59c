package io.raftwood.it;

import java.util.Map;
import java.util.TreeMap;

/**
 * What cluster a test wants.
 *
 * @param nodes number of nodes
 * @param dataGroups number of data groups
 * @param settings further settings by their dotted names, e.g. {@code raft.election-timeout}
 * @param environments what single nodes find in their environment, by the nodes' numbers
 * @param optimized whether the servers compile as in production. Without, they use the quick
 *     compiler only: a third less CPU in processes that live for a minute, but code that reorders
 *     less, so tests that look for races want the other
 */
public record ClusterSpec(
    int nodes,
    int dataGroups,
    Map<String, String> settings,
    Map<Integer, Map<String, String>> environments,
    boolean optimized) {
  /** Copies the maps. */
  public ClusterSpec {
    settings = Map.copyOf(settings);
    environments = Map.copyOf(environments);
  }

  /** Three nodes, one data group, elections after a second so that tests see many. */
  public static ClusterSpec threeNodes() {
    return new ClusterSpec(3, 1, Map.of("raft.election-timeout", "1s"), Map.of(), false);
  }

  /**
   * A spec for tests that count on no election: a write in flight then has an outcome that nobody
   * knows, which is no defect. A machine that stands still for a second must not make one.
   */
  public static ClusterSpec calm() {
    return threeNodes()
        .with("raft.election-timeout", "3s")
        .with("http.stale-fallback-after", "10s");
  }

  /** Whether leadership returns to the first voter of a group. */
  boolean prefersLeaders() {
    return !"false".equals(settings.get("raft.prefer-leader"));
  }

  /** This spec with another number of nodes. */
  public ClusterSpec withNodes(int number) {
    return new ClusterSpec(number, dataGroups, settings, environments, optimized);
  }

  /** This spec with another number of data groups. */
  public ClusterSpec withDataGroups(int number) {
    return new ClusterSpec(nodes, number, settings, environments, optimized);
  }

  /** This spec with one more setting. */
  public ClusterSpec with(String name, String value) {
    Map<String, String> more = new TreeMap<>(settings);
    more.put(name, value);
    return new ClusterSpec(nodes, dataGroups, more, environments, optimized);
  }

  /** This spec with the I/O threads of eight cores. One hides every race between connections. */
  public ClusterSpec withFourIoThreads() {
    return with("http.io-threads", "4");
  }

  /** This spec with another environment of one node. */
  public ClusterSpec withEnvironment(int node, Map<String, String> environment) {
    Map<Integer, Map<String, String>> more = new TreeMap<>(environments);
    more.put(node, environment);
    return new ClusterSpec(nodes, dataGroups, settings, more, optimized);
  }

  /** This spec with servers that compile as in production. */
  public ClusterSpec fullyOptimized() {
    return new ClusterSpec(nodes, dataGroups, settings, environments, true);
  }
}
