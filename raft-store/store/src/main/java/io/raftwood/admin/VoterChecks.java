package io.raftwood.admin;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Readiness checks that a node votes wherever it should. A node that came back with an empty disk
 * or cache serves as a learner first; stopping another node at that time would cost the group its
 * majority.
 */
public final class VoterChecks {
  /** What the names of the checks of {@link #without} begin with. */
  public static final String WITHOUT = "without:";

  private VoterChecks() {}

  /** A check for each running replica of {@code node} that {@code map} wants as a voter. */
  public static List<HealthCheck> of(String node, ClusterMap map, List<ReplicaReport> reports) {
    List<HealthCheck> checks = new ArrayList<>();
    for (ReplicaReport report : reports) {
      String group = report.status().group();
      if (report.node().equals(node)
          && map.group(group).filter(wanted -> wanted.voters().contains(node)).isPresent()) {
        map.peerOf(group, node).ifPresent(peer -> checks.add(check(peer, report.status())));
      }
    }
    return checks;
  }

  /**
   * A check for each group but the cache's that it can do without {@code nodes}: a majority of the
   * replicas that vote now is elsewhere, runs and keeps up.
   */
  public static List<HealthCheck> without(Collection<String> nodes, ClusterHealth health) {
    return health.groups().stream()
        .filter(group -> !CacheRoster.names(group.name()))
        .map(group -> without(nodes, group))
        .toList();
  }

  private static HealthCheck without(Collection<String> nodes, GroupHealth group) {
    List<String> left =
        group.voters().stream()
            .filter(voter -> !nodes.contains(voter) && !group.lacking().containsKey(voter))
            .toList();
    return new HealthCheck(
        WITHOUT + group.name(),
        group.leader().isPresent() && 2 * left.size() > group.voters().size(),
        "%s of its voters %s would be left"
            .formatted(
                left.isEmpty() ? "none" : String.join(", ", left),
                String.join(", ", group.voters())));
  }

  /** An earlier incarnation that is still a voter counts against the majority, too. */
  private static HealthCheck check(PeerId self, ReplicaStatus status) {
    boolean votes =
        status.voters().stream()
            .filter(peer -> peer.host().equals(self.host()) && peer.port() == self.port())
            .toList()
            .equals(List.of(self));
    return new HealthCheck("voter:" + status.group(), votes, votes ? "" : "waiting for promotion");
  }
}
