package io.raftwood.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.StoredReplicaState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The recovery of a cluster with one data group by its standbys n4 and n5. */
class TakeoverTest {
  private static final Formation FORMATION = Formations.of(5, 1);
  private static final ClusterMap MAP = InitialPlacement.of(FORMATION);
  private static final List<PeerId> LOST = MAP.votersOf("data-0");

  @Test
  void aGroupIsRecoveredToWhatAnySurvivorHasApplied() {
    List<SurvivorState> survivors = List.of(standby("n4", 9, 1_000), standby("n5", 8, 2_000));

    assertThat(RecoveryAccount.moments(plan(survivors), survivors))
        .containsExactly(
            "meta: has every write that was acknowledged before 1970-01-01T00:00:05Z",
            "data-0: has every write that was acknowledged before 1970-01-01T00:00:02Z");
    assertThat(survivors)
        .allMatch(
            facts -> RecoveryMessages.decodeFacts(RecoveryMessages.encode(facts)).equals(facts));
  }

  @Test
  void aMomentInTheFutureIsNotPromised() {
    List<SurvivorState> survivors = List.of(standby("n4", 9, 32_503_680_000_000L));

    assertThat(RecoveryAccount.moments(plan(survivors), survivors).getLast())
        .isEqualTo(
            "data-0: the moment is unknown, since its time is ahead of the clock: 3000-01-01T00:00:00Z");
  }

  private static RecoveryPlan plan(List<SurvivorState> survivors) {
    return RecoveryPlanner.plan(survivors, () -> Formations.incarnation(99));
  }

  private static SurvivorState standby(String name, long lastIndex, long appliedMillis) {
    NodeRecord node = MAP.node(name).orElseThrow();
    return new SurvivorState(
        name,
        node.incarnation(),
        node.peer(),
        FORMATION,
        Optional.of(MAP),
        Stream.of("meta", "data-0")
            .map(group -> new StoredReplicaState(group, 1, lastIndex, LOST, List.of()))
            .toList(),
        List.of(),
        Optional.empty(),
        List.of(
            new SurvivorState.Moment("meta", 5_000),
            new SurvivorState.Moment("data-0", appliedMillis)));
  }
}
