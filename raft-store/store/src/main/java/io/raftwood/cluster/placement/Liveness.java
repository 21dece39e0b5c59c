package io.raftwood.cluster.placement;

import io.raftwood.cluster.ClusterMap;
import java.util.Set;

/**
 * What the nodes' reports tell a planner.
 *
 * @param nodes those that are up
 * @param committing the groups that have a leader and a live majority of their actual voters
 * @param dormant the cache groups that nobody runs, and so nobody need agree to a change of
 * @param cacheOff whether the cache is switched off, so that its voters need no memory
 */
public record Liveness(
    Set<String> nodes, Set<String> committing, Set<String> dormant, boolean cacheOff) {
  /** Knows only which {@code nodes} are up. */
  public static Liveness of(Set<String> nodes) {
    return new Liveness(nodes, Set.of(), Set.of(), false);
  }

  /** Whether {@code node} has the memory that a voter of {@code group} needs, if it needs any. */
  boolean canHost(ClusterMap map, String group, String node) {
    return cacheOff || !map.cache().lacksMemory(group, node);
  }
}
