package io.raftwood.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.StoredReplicaState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plans for three nodes with all their disks, of which n2 has the longest logs. */
class MovedSurvivorsTest {
  private static final Formation FORMATION = Formations.of(3, 1);
  private static final ClusterMap MAP = InitialPlacement.of(FORMATION);

  private final AtomicInteger ids = new AtomicInteger(1000);
  private Formation adopted = FORMATION;

  @Test
  void allNodesMoveAndNothingIsLostOrDeleted() {
    RecoveryPlan plan = plan(moved(1), moved(2), moved(3));

    assertThat(plan.phrase()).isEqualTo("lose nothing");
    assertThat(plan.moved()).containsExactly("n1", "n2", "n3");
    assertThat(plan.formation().clusterId()).isNotEqualTo(FORMATION.clusterId());
    assertThat(plan.groups())
        .hasSize(2)
        .allMatch(choice -> choice.node().equals("n2") && choice.dropped().isEmpty());
    assertThat(plan.discarded()).isEmpty();
    assertThat(RecoveryAccount.lines(plan))
        .contains("n3 moves to http db3.example:8082 and raft db3.example:9082");
  }

  @Test
  void anInterruptedMoveKeepsItsFormationUnlessAnAddressChangesAgain() {
    adopted = plan(moved(1), moved(2), moved(3)).formation();

    assertThat(plan(moved(1), moved(2), moved(3)).formation()).isEqualTo(adopted);
    assertThat(plan(moved(1), moved(2), at(3, address(4, 8082), address(4, 9082))).formation())
        .isNotEqualTo(adopted);
  }

  @Test
  void nodesThatHaveSwappedAddressesCannotElectASecondLeader() {
    RecoveryPlan plan = plan(atThoseOf(1, 2), atThoseOf(2, 3), atThoseOf(3, 1));

    assertThat(plan.intact()).isEmpty();
    assertThat(plan.discarded()).hasSize(4).noneMatch(replica -> replica.node().equals("n2"));
  }

  @Test
  void otherHttpAddressesAreAMoveToo() {
    SurvivorState[] all =
        Stream.of(1, 2, 3)
            .map(n -> at(n, address(n, 8082), Formations.member(n).raft()))
            .toArray(SurvivorState[]::new);

    assertThat(plan(all).moved()).hasSize(3);
  }

  @Test
  void oneNodeThatHasMovedNeedsNoRecovery() {
    assertThatThrownBy(() -> plan(atThoseOf(1, 1), atThoseOf(2, 2), moved(3)))
        .isInstanceOf(RecoveryRefusedException.class)
        .hasMessageContaining("every group still has a majority")
        .hasMessageContaining("give n3 the old addresses");
  }

  @Test
  void theAddressesTravelInAFormatThatEarlierBuildsReject() {
    RecoveryPlan plan = plan(moved(1), moved(2), moved(3));

    assertThat(RecoveryMessages.decodeFacts(RecoveryMessages.encode(moved(1)))).isEqualTo(moved(1));
    assertThat(
            RecoveryMessages.decodeStep(RecoveryMessages.encode(RecoveryStep.ADOPT, plan)).plan())
        .isEqualTo(plan);
    assertThat(RecoveryMessages.encode(RecoveryStep.ADOPT, plan).toArray()).startsWith(3);
  }

  private RecoveryPlan plan(SurvivorState... survivors) {
    return RecoveryPlanner.plan(
        List.of(survivors), () -> Formations.incarnation(ids.incrementAndGet()));
  }

  private SurvivorState moved(int number) {
    return at(number, address(number, 8082), address(number, 9082));
  }

  private SurvivorState atThoseOf(int number, int other) {
    return at(number, Formations.member(other).http(), Formations.member(other).raft());
  }

  private static NodeAddress address(int number, int port) {
    return new NodeAddress("db" + number + ".example", port);
  }

  private SurvivorState at(int number, NodeAddress http, NodeAddress raft) {
    List<PeerId> voters = MAP.nodes().stream().map(NodeRecord::peer).toList();
    return new SurvivorState(
        "n" + number,
        Formations.incarnation(number),
        new PeerId(raft.host(), raft.port(), 0),
        adopted,
        Optional.of(MAP),
        Stream.of("meta", "data-0")
            .map(group -> new StoredReplicaState(group, 1, number == 2 ? 9 : 8, voters, List.of()))
            .toList(),
        List.of(),
        Optional.of(http),
        List.of());
  }
}
