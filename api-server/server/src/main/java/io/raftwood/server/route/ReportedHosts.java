package io.raftwood.server.route;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.watch.ChangeHosts;
import io.raftwood.watch.WatchedGroups;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Locates a group's replicas from the nodes' reports. While a group moves, the cluster map names
 * replicas that have no changes yet, and omits those that have its history.
 */
public record ReportedHosts(
    String self, ClusterDirectory cluster, StatusBoard board, Predicate<String> leads)
    implements ChangeHosts {
  /** An election changes no voters, so the last leader's report stays of use. */
  private static final Duration REPORT_AGE_MAX = Duration.ofSeconds(30);

  @Override
  public List<String> toAsk(ClusterMap map, String group) {
    Stream<String> reporting =
        map.nodes().stream().map(NodeRecord::name).filter(node -> runs(node, group));
    Optional<ReplicaStatus> leader = leader(group);
    return Stream.concat(new WatchedGroups(map).hostsOf(group).stream(), reporting)
        .distinct()
        .filter(node -> !node.equals(self) || !keepsUp(group))
        .sorted(
            Comparator.comparing((String node) ->
                    leader.filter(status -> isMoving(map, status, node)).isPresent())
                // A host that hangs would cost each request its timeout.
                .thenComparing(node -> !runs(node, group)))
        .toList();
  }

  private boolean runs(String node, String group) {
    return board
        .report(node, StatusBoard.FRESH)
        .flatMap(report -> report.replica(group))
        .isPresent();
  }

  @Override
  public boolean keepsUp(String group) {
    return leads.test(group)
        || leader(group)
            .flatMap(status -> cluster.map().filter(map -> isMoving(map, status, self)))
            .isEmpty();
  }

  private Optional<ReplicaStatus> leader(String group) {
    return board.leader(group, REPORT_AGE_MAX).flatMap(report -> report.replica(group));
  }

  /** Whether {@code node} is neither a voter, nor a learner that is to stay one. */
  private static boolean isMoving(ClusterMap map, ReplicaStatus leader, String node) {
    return map.peerOf(leader.group(), node).filter(leader.voters()::contains).isEmpty()
        && map.group(leader.group()).filter(wanted -> wanted.learners().contains(node)).isEmpty();
  }
}
