package io.raftwood.membership.join;

import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.identity.LocalNode;
import java.util.List;
import java.util.Optional;

/** This node by its identity file and the cluster map. Thread-safe. */
public final class StoredLocalNode implements LocalNode {
  private final IdentityStore identities;
  private final ClusterDirectory directory;
  private volatile Hashed hashed;

  /** A cluster ID is a hash, too costly to compute for every message. */
  private record Hashed(NodeIdentity identity, Optional<String> clusterId) {
    Hashed(NodeIdentity identity) {
      this(identity, identity.clusterId());
    }
  }

  public StoredLocalNode(IdentityStore identities, ClusterDirectory directory) {
    this.identities = identities;
    this.directory = directory;
    this.hashed = new Hashed(identities.current());
  }

  @Override
  public String name() {
    return identities.current().name();
  }

  @Override
  public Optional<String> clusterId() {
    NodeIdentity now = identities.current();
    Hashed known = hashed;
    if (!known.identity().equals(now)) {
      known = new Hashed(now);
      hashed = known;
    }
    return known.clusterId();
  }

  @Override
  public List<String> predecessors() {
    return identities.predecessors();
  }

  @Override
  public Optional<String> nodeAt(NodeAddress address) {
    for (NodeRecord node : directory.nodes()) {
      if (node.raft().equals(address)) {
        return Optional.of(node.name());
      }
    }
    return Optional.empty();
  }
}
