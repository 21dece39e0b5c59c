package io.raftwood.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.GroupCheck.ReplicaHash;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StandbyHealthTest {
  private static final long NOW = 1_800_000_000_000L;

  @Test
  void aStandbyIsAlarmingIfItIsDownFarBehindOrIncomplete() {
    ClusterMap formed = InitialPlacement.of(Formations.of(5, 1));
    ClusterMap map =
        formed.with(
            formed.nodes().stream()
                .map(node -> node.name().equals("n1") ? node : node.with(MemberState.STANDBY))
                .toList(),
            formed.groups());
    StandbyHealth health =
        new StandbyHealth(
            map,
            List.of(
                new NodeHealth("n1", 9_000, NodeStats.UNKNOWN),
                new NodeHealth("n2", 0, NodeStats.UNKNOWN.completeUntil(NOW + 5)),
                new NodeHealth("n3", 0, NodeStats.UNKNOWN.completeUntil(NOW - 61_000)),
                new NodeHealth("n4", 9_000, NodeStats.UNKNOWN.completeUntil(NOW - 9_100)),
                new NodeHealth("n5", 0, NodeStats.UNKNOWN)),
            NOW);

    assertThat(health.lags())
        .isEqualTo(
            Map.of(
                "n2",
                Optional.of(Duration.ZERO),
                "n3",
                Optional.of(Duration.ofSeconds(61)),
                "n4",
                Optional.of(Duration.ofMillis(9_100)),
                "n5",
                Optional.empty()));
    assertThat(health.alarms())
        .containsExactly(
            new Alarm("standby:n3", "is 61 s behind"),
            new Alarm("standby:n4", "no report for 9 s"),
            new Alarm(
                "standby:n5",
                "its lag is unknown: it lacks a group, or replicated time is ahead of the clock"));
  }

  @Test
  void theLagIsUnknownIfReplicatedTimeIsAheadOfTheClock() {
    assertThat(NodeStats.UNKNOWN.completeUntil(NOW + 60_000).lag(NOW)).isEmpty();
  }

  @Test
  void aCheckDoesWithoutAStandbyButNotWithOneThatDiffers() {
    ReplicaHash voter = new ReplicaHash("n1", Optional.of("aa"), 1, "");
    ReplicaHash silent = new ReplicaHash("n2", Optional.empty(), 0, "unreachable");
    ReplicaHash other = new ReplicaHash("n2", Optional.of("bb"), 1, "");

    assertThat(Stream.of(silent, silent.ofStandby(), other.ofStandby()))
        .map(replica -> new GroupCheck("data-0", 1, List.of(voter, replica)).equal())
        .containsExactly(false, true, false);
  }
}
