package io.raftwood.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A group moves from n1 to n2, and n3 is a learner that stays. */
class ReportedHostsTest {
  private static final String GROUP = "data-0";

  private final ClusterMap map =
      new ClusterMap(
          "c".repeat(32),
          1,
          IntStream.rangeClosed(1, 3).mapToObj(Formations::node).toList(),
          List.of(new GroupRecord(GROUP, 0, 1024, List.of("n2"), List.of("n3"))));
  private final StatusBoard board = new StatusBoard(() -> 0);

  @Test
  void changesComeFromTheVotersOfTheMoment() {
    assertThat(at("n2").keepsUp(GROUP)).isTrue();
    leads(1);
    assertThat(keepingUp()).containsExactly("n1", "n3");
    assertThat(at("n3").toAsk(map, GROUP)).containsExactly("n1", "n2");
    leads(2);
    assertThat(keepingUp()).containsExactly("n2", "n3");
    assertThat(at("n1").toAsk(map, GROUP)).containsExactly("n2", "n3", "n1");
  }

  @Test
  void aSilentHostIsAskedLast() {
    reports(3, ReplicaStatus.Role.FOLLOWER);
    assertThat(at("n1").toAsk(map, GROUP)).containsExactly("n3", "n2");
  }

  private Stream<String> keepingUp() {
    return Stream.of("n1", "n2", "n3").filter(node -> at(node).keepsUp(GROUP));
  }

  private ReportedHosts at(String node) {
    ClusterDirectory cluster = new ClusterDirectory();
    cluster.offer(map);
    return new ReportedHosts(node, cluster, board, group -> false);
  }

  private void leads(int number) {
    reports(number, ReplicaStatus.Role.LEADER);
  }

  private void reports(int number, ReplicaStatus.Role role) {
    NodeRecord node = Formations.node(number);
    ReplicaStatus status =
        new ReplicaStatus(
            GROUP,
            role,
            Optional.of(node.name()),
            number,
            0,
            0,
            0,
            0,
            0,
            List.of(node.peer()),
            List.of());
    board.accept(
        new NodeReport(map.clusterId(), node.name(), node.incarnation(), 1, List.of(status)));
  }
}
