package io.raftwood.peer.tls;

import io.raftwood.peer.NodeAddress;
import java.util.List;
import java.util.Optional;

/** The cluster's nodes, as far as this node knows them. Thread-safe; no method blocks. */
public interface PeerNames {
  /** The Raft address of the node called {@code name}. */
  Optional<NodeAddress> address(String name);

  /**
   * From when on certificates of the node called {@code name} count: older ones were revoked. In
   * seconds since 1970; 0 = all do.
   */
  long certificatesFrom(String name);

  /** The name of the node with this Raft address. */
  Optional<String> name(NodeAddress address);

  /**
   * The epoch of the cluster map that both come from. 0 if they come from the configuration: then
   * there may be nodes that neither knows.
   */
  long epoch();

  /** The clusters that this node's has succeeded. */
  default List<String> predecessors() {
    return List.of();
  }
}
