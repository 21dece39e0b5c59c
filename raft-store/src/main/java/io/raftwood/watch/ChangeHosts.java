package io.raftwood.watch;

import io.raftwood.cluster.ClusterMap;
import java.util.List;

/** Which replicas a node reads changes from. Thread-safe; answers at once. */
public interface ChangeHosts {
  /** Those that the cluster map wants, as the node {@code self} sees them. */
  static ChangeHosts asWanted(String self) {
    return (map, group) ->
        new WatchedGroups(map).hostsOf(group).stream().filter(host -> !host.equals(self)).toList();
  }

  /** The nodes to ask for what is not read here, best first. */
  List<String> toAsk(ClusterMap map, String group);

  /** Whether this node's replica gets new entries; one that is moving in or out may not. */
  default boolean keepsUp(String group) {
    return true;
  }
}
