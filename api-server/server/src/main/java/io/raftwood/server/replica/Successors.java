package io.raftwood.server.replica;

import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.ReplicaStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Ranks the followers that could take over a group, by their reports. JRaft's transfer compares
 * logs only, but a new leader serves nothing until it has applied its whole log.
 */
record Successors(StatusBoard board) {
  /** The best of {@code nodes}: one that has applied {@code index}, then a warm one. */
  Optional<String> best(String group, long index, List<String> nodes) {
    return nodes.stream()
        .max(
            Comparator.comparing((String node) -> applied(group, node) >= index)
                .thenComparing(node -> !board.warming().contains(node))
                .thenComparingLong(node -> applied(group, node)));
  }

  /** Whether {@code node} has applied {@code index}, and is warm if it {@code needsWarmth}. */
  boolean isFit(String group, long index, String node, boolean needsWarmth) {
    return applied(group, node) >= index && !(needsWarmth && board.warming().contains(node));
  }

  private long applied(String group, String node) {
    return board
        .report(node, StatusBoard.FRESH)
        .flatMap(report -> report.replica(group))
        .map(ReplicaStatus::appliedIndex)
        .orElse(-1L);
  }

  /** Whether a node has reported that it leads in a term after {@code term}, and so serves. */
  boolean hasTakenOver(String group, long term) {
    return board
        .leader(group, StatusBoard.FRESH)
        .flatMap(report -> report.replica(group))
        .filter(status -> status.term() > term)
        .isPresent();
  }
}
