package io.raftwood.membership.join;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.cluster.formation.InitialPlacement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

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

  /**
   * Whether an incarnation that founded the replying node's cluster is still a member. Then that
   * cluster is no result of a recovery, whose formation has made-up incarnations.
   */
  public boolean showsFounder() {
    Stream<String> others =
        map.filter(known -> known.epoch() > InitialPlacement.FIRST_EPOCH).stream()
            .flatMap(known -> known.nodes().stream())
            .map(NodeRecord::incarnation);
    List<String> founders =
        identity.formation().stream()
            .flatMap(formation -> formation.members().stream())
            .map(Formation.Member::incarnation)
            .toList();
    return Stream.concat(Stream.of(identity.incarnation()), others).anyMatch(founders::contains);
  }
}
