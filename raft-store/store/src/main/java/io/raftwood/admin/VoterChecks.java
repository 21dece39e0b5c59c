package io.raftwood.admin;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * Readiness checks that a node votes wherever it should. A node that came back with an empty disk
 * or cache serves as a learner first; stopping another node at that time would cost the group its
 * majority.
 */
public final class VoterChecks {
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
