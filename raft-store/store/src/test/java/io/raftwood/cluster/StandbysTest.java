package io.raftwood.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterCommandCodec;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResultCodec;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.cluster.placement.Liveness;
import io.raftwood.cluster.placement.MetaSeats;
import io.raftwood.cluster.placement.PlacementPlan;
import io.raftwood.cluster.placement.PlacementPlanner;
import io.raftwood.cluster.placement.SiteSwitch;
import io.raftwood.fixtures.Formations;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.OverlayBatch;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Standbys on the cluster map: n1 to n3 vote in two data groups, n4 to n6 are standbys. */
class StandbysTest {
  private static final List<String> FIRST = List.of("n1", "n2", "n3");
  private static final List<String> SECOND = List.of("n4", "n5", "n6");
  private static final Liveness ALL_UP =
      new Liveness(Set.of("n1", "n2", "n3", "n4", "n5", "n6"), Set.of(), Set.of("cache-0"), true);

  private final SortedMapView store = new SortedMapView();
  private final ClusterMachine machine = new ClusterMachine();
  private long revision;

  StandbysTest() {
    apply(new MembershipCommand.FormCluster(Formations.of(3, 2)));
    for (int number = 4; number <= 6; number++) {
      apply(add(number, true));
      apply(
          new MembershipCommand.RegisterIncarnation(
              "n" + number, Formations.incarnation(number), 1));
    }
  }

  @Test
  void theyLearnAllButTheCacheAndGetNoVote() {
    assertPlaced(FIRST, SECOND);
    assertThat(group("meta").learners()).isEqualTo(SECOND);
    assertThat(group("cache-0").learners()).isEmpty();
    assertThat(planner().spread().groups()).allMatch(wish -> FIRST.containsAll(wish.voters()));
    assertThatThrownBy(() -> planner().drain("n1", false)).hasMessageContaining("no other node");
    assertThat(apply(planner().place("data-0", List.of("n1", "n2", "n4"), false).command(0)))
        .isEqualTo(new ClusterResult.InvalidPlacement("node n4 is standby"));
  }

  @Test
  void noRepetitionOrOtherCommandChangesAStandingByAccident() {
    ClusterMap before = map();
    assertThat(apply(add(4, true))).isEqualTo(new ClusterResult.Accepted(before.epoch(), false));
    assertThat(List.of(apply(add(4, false)), apply(add(1, true))))
        .allMatch(ClusterResult.InvalidPlacement.class::isInstance);
    apply(planner().drain("n4", false).command(0));
    assertThatThrownBy(() -> planner().undrain("n4")).hasMessageContaining("is a standby");
    assertThatThrownBy(() -> planner().replace("n4", "n1", true))
        .hasMessageContaining("is a standby");
    assertThat(map()).isEqualTo(before);
  }

  @Test
  void theirCommandsWaitForTheirLevel() {
    assertThat(
            Stream.of(
                add(7, true),
                switchTo(SECOND, false).command(0),
                add(7, false),
                planner().promote("n4").command(0)))
        .map(command -> ClusterCommandCodec.level(ClusterCommandCodec.encode(command)))
        .containsExactly(10, 10, 1, 1);
  }

  @Test
  void aSwitchCanBeRepeatedAndReversed() {
    apply(switchTo(SECOND, false).command(0));
    assertPlaced(SECOND, FIRST);
    assertThat(group("data-0").voters().getFirst())
        .isNotEqualTo(group("data-1").voters().getFirst());
    assertThat(switchTo(SECOND, false)).isEqualTo(new PlacementPlan(List.of(), List.of()));
    apply(switchTo(FIRST, false).command(0));
    assertPlaced(FIRST, SECOND);
  }

  @Test
  void aSwitchToOneNodeNeedsForceAndTheWayBackRestoresThreeVoters() {
    assertThatThrownBy(() -> switchTo(List.of("n4"), false)).hasMessageContaining("--force");
    apply(switchTo(List.of("n4"), true).command(0));
    assertPlaced(List.of("n4"), List.of("n1", "n2", "n3", "n5", "n6"));
    apply(switchTo(FIRST, false).command(0));
    assertPlaced(FIRST, SECOND);
  }

  @Test
  void aSwitchToANodeThatIsDownOrUnknownIsRefused() {
    Liveness withoutN6 = Liveness.of(Set.of("n1", "n2", "n3", "n4", "n5"));
    assertThatThrownBy(() -> new SiteSwitch(map(), withoutN6, SECOND).plan(true))
        .hasMessageContaining("n6 is not up");
    assertThatThrownBy(() -> switchTo(List.of("n4", "n9"), true)).hasMessage("there is no node n9");
  }

  @Test
  void singleNodesChangeTheirStandingAndAStandbyLeavesWithoutADrain() {
    apply(planner().promote("n4").command(0));
    apply(planner().demote("n1", false).command(0));
    apply(new MembershipCommand.RemoveNode("n6"));
    assertPlaced(List.of("n2", "n3", "n4"), List.of("n1", "n5"));
  }

  @Test
  void aTakeoverFillsEachGroupBehindItsLongestLog() {
    recover(4, 5, 6);
    assertPlaced(SECOND, List.of());
    assertThat(group("data-0").voters().getFirst()).isEqualTo("n5");
    assertThat(map().standbys()).isEmpty();
  }

  @Test
  void besideAnotherSurvivorTheyStayStandbysEvenWithTheLongestLog() {
    recover(1, 4, 5);
    assertPlaced(List.of("n1"), List.of("n4", "n5"));
    assertThat(group("meta").voters()).containsExactly("n1");
  }

  private void recover(int... survivors) {
    Formation formation =
        new Formation(2, IntStream.of(survivors).mapToObj(Formations::member).toList());
    apply(
        new MembershipCommand.RecoverCluster(
            formation,
            Stream.of("meta", "data-0", "data-1")
                .map(group -> new GroupPreference(group, List.of("n5")))
                .toList()));
  }

  private void assertPlaced(List<String> voters, List<String> learners) {
    assertThat(map().dataGroups())
        .hasSize(2)
        .allSatisfy(group -> {
          assertThat(group.voters()).containsExactlyInAnyOrderElementsOf(voters);
          assertThat(group.learners()).isEqualTo(learners);
        });
    assertThat(group("cache-0").voters()).containsExactlyInAnyOrderElementsOf(voters);
  }

  @Test
  void theyKeepVotingInMetaWhileItsMajorityNeedsThem() {
    Set<String> live = Set.of("n3", "n4", "n5");
    Set<String> voting = Set.of("n1", "n2", "n3", "n4", "n5");

    assertThat(new MetaSeats(map(), live, voting, Set.of("n3")).voters()).hasSameElementsAs(live);
  }

  @Test
  void oneThatIsUpKeepsTheVoteThatNobodyElseCanTake() {
    apply(switchTo(SECOND, false).command(0));
    Set<String> live = Set.of("n2", "n3", "n4", "n5");

    assertThat(new MetaSeats(map(), live, Set.copyOf(FIRST), Set.of()).voters())
        .hasSize(3)
        .isSubsetOf(live);
  }

  private PlacementPlan switchTo(List<String> nodes, boolean force) {
    return new SiteSwitch(map(), ALL_UP, nodes).plan(force);
  }

  private PlacementPlanner planner() {
    return new PlacementPlanner(map(), ALL_UP);
  }

  private static ClusterCommand add(int number, boolean standby) {
    Formation.Member node = Formations.member(number);
    return new MembershipCommand.AddNode(node.name(), node.http(), node.raft(), standby);
  }

  private GroupRecord group(String name) {
    return map().group(name).orElseThrow();
  }

  private ClusterMap map() {
    return ClusterMachine.decodeReply(
            machine.query(new QueryContext(store, 0), ClusterMachine.mapQuery().payload()))
        .orElseThrow();
  }

  private ClusterResult apply(ClusterCommand command) {
    OverlayBatch batch = new OverlayBatch(store);
    Bytes result =
        machine.apply(
            new ApplyContext(batch, ++revision, 0, FeatureLevel.NEWEST),
            ClusterCommandCodec.encode(command));
    store.commit(batch);
    return ClusterResultCodec.decode(result);
  }
}
