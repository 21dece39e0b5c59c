package io.raftwood.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.membership.report.WarmingNodes;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.ReplicaStatus.Role;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SuccessorsTest {
  private static final String GROUP = "data-0";
  private static final List<String> FOLLOWERS = List.of("n2", "n3");

  private final StatusBoard board = new StatusBoard(() -> 0);
  private final Successors successors = new Successors(board);

  /** Every node has the whole log. */
  private void reports(String node, Role role, long term, long applied) {
    ReplicaStatus status =
        new ReplicaStatus(
            GROUP, role, Optional.empty(), term, 1000, 1000, applied, 0, 0, List.of(), List.of());
    board.accept(new NodeReport("cluster", node, "incarnation", 1, List.of(status)));
  }

  @Test
  void whatIsAppliedCountsBeforeWarmth() {
    reports("n2", Role.FOLLOWER, 1, 10);
    reports("n3", Role.FOLLOWER, 1, 1000);
    board.warming().serve(WarmingNodes.message("n3")).join();
    assertThat(successors.best(GROUP, 900, FOLLOWERS)).contains("n3");
    assertThat(successors.isFit(GROUP, 900, "n2", false)).isFalse();
    assertThat(successors.isFit(GROUP, 900, "n3", true)).isFalse();

    reports("n2", Role.FOLLOWER, 1, 900);
    assertThat(successors.best(GROUP, 900, FOLLOWERS)).contains("n2");
    assertThat(successors.isFit(GROUP, 900, "n2", true)).isTrue();
  }

  @Test
  void aNodeThatHasNotReportedComesLast() {
    reports("n3", Role.FOLLOWER, 1, 0);
    assertThat(successors.best(GROUP, 900, FOLLOWERS)).contains("n3");
  }

  @Test
  void aTransferEndsWithALeaderOfALaterTerm() {
    reports("n1", Role.LEADER, 1, 1000);
    reports("n2", Role.CANDIDATE, 2, 990);
    assertThat(successors.hasTakenOver(GROUP, 1)).isFalse();
    reports("n2", Role.LEADER, 2, 1000);
    assertThat(successors.hasTakenOver(GROUP, 1)).isTrue();
  }
}
