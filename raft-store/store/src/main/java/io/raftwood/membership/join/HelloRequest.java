package io.raftwood.membership.join;

import io.raftwood.cluster.formation.FormationPlan;

/**
 * A node's handshake request at startup.
 *
 * @param identity who it is
 * @param plan what its configuration says
 */
public record HelloRequest(NodeIdentity identity, FormationPlan plan) {}
