package io.raftwood.watch;

import io.raftwood.cluster.ClusterMap;
import java.util.List;

/** Selects the replicas from which a node reads changes. Thread-safe; never blocks. */
public interface ChangeHosts {
  /** The hosts that the cluster map assigns, other than {@code self}. */
  static ChangeHosts asWanted(String self) {
    return (map, group) ->
        new WatchedGroups(map).hostsOf(group).stream().filter(host -> !host.equals(self)).toList();
  }

  /** The nodes to query for changes that are not available locally, best first. */
  List<String> toAsk(ClusterMap map, String group);

  /** Whether this node's replica gets new entries; one that is moving in or out may not. */
  default boolean keepsUp(String group) {
    return true;
  }
}
