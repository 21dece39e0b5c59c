package io.raftwood.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.ReplicaStatus.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterHealthTest {
  private static final long NOW = 0;
  private static final long LONG_AGO = 10_000;
  private static final long COMMIT = 5_000;

  private final List<ReplicaReport> reports = new ArrayList<>();
  private Optional<String> heardLeader = Optional.of("n1");

  private static ClusterMap nodes(int count) {
    return InitialPlacement.of(Formations.of(count, 1));
  }

  /** n1 leads both groups, and all nodes vote. */
  private void report(ClusterMap map, String node, long ageMillis, long applied) {
    List<PeerId> voters = map.nodes().stream().map(NodeRecord::peer).toList();
    for (String group : List.of("meta", "data-0")) {
      reports.add(
          new ReplicaReport(
              node,
              ageMillis,
              new ReplicaStatus(
                  group,
                  node.equals("n1") ? Role.LEADER : Role.FOLLOWER,
                  heardLeader,
                  2,
                  COMMIT,
                  COMMIT,
                  applied,
                  1,
                  0,
                  voters,
                  List.of())));
    }
  }

  private String summary(ClusterMap map) {
    return ClusterHealth.of(map, reports).summary();
  }

  @Test
  void aNodeWithANewDiskIsAVoterOnlyUnderItsNewPeerId() {
    ClusterMap map = nodes(3);
    report(map, "n2", NOW, COMMIT);
    assertThat(VoterChecks.of("n2", map, reports)).hasSize(2).allMatch(HealthCheck::passed);

    List<NodeRecord> nodes = new ArrayList<>(map.nodes());
    nodes.set(1, nodes.get(1).withLife(Formations.incarnation(9), 1, 1));
    ClusterMap wiped = new ClusterMap(map.clusterId(), 2, nodes, map.groups(), map.cache());
    assertThat(VoterChecks.of("n2", wiped, reports)).hasSize(2).noneMatch(HealthCheck::passed);

    reports.clear();
    report(wiped, "n2", NOW, COMMIT);
    assertThat(VoterChecks.of("n2", wiped, reports)).hasSize(2).allMatch(HealthCheck::passed);
  }

  @Test
  void aGroupDoesWithoutANodeOnlyIfAMajorityOfSoundVotersIsLeft() {
    ClusterMap map = nodes(3);
    report(map, "n1", NOW, COMMIT);
    report(map, "n2", NOW, COMMIT);
    report(map, "n3", NOW, COMMIT - 1_001);
    ClusterHealth health = ClusterHealth.of(map, reports);
    assertThat(VoterChecks.without(List.of("n3", "n9"), health))
        .hasSize(2)
        .allMatch(HealthCheck::passed);
    assertThat(VoterChecks.without(List.of("n2"), health))
        .extracting(HealthCheck::passed, HealthCheck::detail)
        .containsOnly(tuple(false, "n1 of its voters n1, n2, n3 would be left"));
  }

  @Test
  void oneOfThreeMayFailUntilOneDoes() {
    ClusterMap map = nodes(3);
    report(map, "n1", NOW, COMMIT);
    report(map, "n2", NOW, COMMIT);
    report(map, "n3", NOW, COMMIT);
    assertThat(summary(map)).isEqualTo("One node may fail.");
    assertThat(ClusterHealth.of(map, reports).mayFail()).isEqualTo(1);
    reports.removeIf(report -> report.node().equals("n2"));
    report(map, "n2", LONG_AGO, COMMIT);
    assertThat(summary(map)).isEqualTo("No node may fail: n2 is down.");
  }

  @Test
  void whoIsBehindCannotTakeOver() {
    ClusterMap map = nodes(3);
    report(map, "n1", NOW, COMMIT);
    report(map, "n2", NOW, COMMIT);
    report(map, "n3", NOW, COMMIT - 1_001);
    assertThat(summary(map)).isEqualTo("No node may fail: n3 is behind.");
  }

  @Test
  void whoDoesNotHearTheLeaderMakesNoMajorityWithIt() {
    ClusterMap map = nodes(3);
    report(map, "n1", NOW, COMMIT);
    report(map, "n2", NOW, COMMIT);
    heardLeader = Optional.empty();
    report(map, "n3", NOW, COMMIT);
    assertThat(summary(map)).isEqualTo("No node may fail: n3 does not hear the leader.");
  }

  @Test
  void withoutALeaderNothingIsServed() {
    ClusterMap map = nodes(3);
    report(map, "n1", LONG_AGO, COMMIT);
    report(map, "n2", LONG_AGO, COMMIT);
    report(map, "n3", NOW, COMMIT);
    assertThat(summary(map)).isEqualTo("data-0 has no leader: n1 is down, n2 is down.");
    assertThat(ClusterHealth.of(map, reports).mayFail()).isZero();
  }

  @Test
  void fewNodesNeedEachOther() {
    ClusterMap one = nodes(1);
    report(one, "n1", NOW, COMMIT);
    assertThat(summary(one)).isEqualTo("No node may fail: data-0 is on n1 only.");
    reports.clear();
    ClusterMap two = nodes(2);
    report(two, "n1", NOW, COMMIT);
    report(two, "n2", NOW, COMMIT);
    assertThat(summary(two)).isEqualTo("No node may fail: n1 and n2 need each other.");
  }
}
