package io.raftwood.membership.join;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.InitialPlacement;
import java.util.Optional;

/** The outcome of a node's startup handshake. */
public sealed interface JoinOutcome {
  /**
   * The node is a member and may start its replicas.
   *
   * @param identity as saved; phase {@code FORMED}
   * @param map the newest cluster map that a peer told; absent if none did
   */
  record Joined(NodeIdentity identity, Optional<ClusterMap> map) implements JoinOutcome {

    /**
     * The map that the formation implies: the replicas' initial configuration for a node with index
     * 0. A node with a higher index starts its replicas without any configuration.
     */
    public ClusterMap initialMap() {
      return InitialPlacement.of(identity.formation().orElseThrow());
    }
  }

  /**
   * The node must not start; the process ends with a non-zero code.
   *
   * @param reason what is wrong
   * @param message one sentence that says what is wrong and what to do
   */
  record Refused(Reason reason, String message) implements JoinOutcome {}

  /** Why a node is refused. */
  enum Reason {
    /** The data directory belongs to another cluster than the other nodes'. */
    FOREIGN_CLUSTER,
    /** Another cluster has succeeded the node's, by a recovery. */
    FENCED,

    /** The incarnation was replaced by a newer one. */
    SUPERSEDED,
    /** The number of starts is not above the recorded one: an old copy of the directory. */
    STARTS_ROLLED_BACK,
    /** A log ends before what this incarnation had reported as committed. */
    LOG_ROLLED_BACK,
    /** The identity file is older than what this incarnation had agreed to. */
    IDENTITY_ROLLED_BACK,
    /** The cluster knows no node of this name. */
    UNKNOWN_NODE,
    /** The initial nodes' configurations contradict each other. */
    PLAN_DIFFERS,
    /** The cluster knows the node by other addresses. */
    ADDRESS_DIFFERS,
    /** The node would found a cluster alone, but another cluster lists it. */
    CLUSTER_EXISTS,
    /** The node lists only itself, and would found a second cluster if it lost its disk. */
    NO_SEEDS,
    /** The cluster has a feature level that this build does not know. */
    BUILD_TOO_OLD
  }
}
