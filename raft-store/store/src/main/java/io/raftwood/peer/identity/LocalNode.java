package io.raftwood.peer.identity;

import io.raftwood.peer.NodeAddress;
import java.util.List;
import java.util.Optional;

/**
 * This node, and what it knows of its cluster. Asked for every message, so all methods are cheap.
 */
public interface LocalNode {
  String name();

  /** The cluster that it belongs to, or is about to found or join. */
  Optional<String> clusterId();

  /** The node that the cluster map has at this Raft address. */
  Optional<String> nodeAt(NodeAddress address);

  /** The clusters that this node's has succeeded. */
  default List<String> predecessors() {
    return List.of();
  }
}
