package io.raftwood.membership.join;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.FormationPlan;
import java.util.Map;
import java.util.Optional;

/**
 * The reply to a {@link HelloRequest}.
 *
 * @param identity who the replying node is
 * @param serving whether its own handshake is over
 * @param plan what its configuration says
 * @param map the cluster map as it knows it
 * @param reportedCommits for every group the highest log index that the asking incarnation ever
 *     reported to the replying process as committed and on its own disk
 */
public record HelloResponse(
    NodeIdentity identity,
    boolean serving,
    FormationPlan plan,
    Optional<ClusterMap> map,
    Map<String, Long> reportedCommits) {
  public HelloResponse {
    reportedCommits = Map.copyOf(reportedCommits);
  }
}
