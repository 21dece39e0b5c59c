package io.raftwood.membership.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.NodeChange;
import io.raftwood.admin.NodeChangeResult;
import io.raftwood.admin.NodeChangeResult.Verdict;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.MemberStateChange;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.ReplicaStatus.Role;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Four nodes; data-0 on the first three, led by the first. */
class OperatorChangesTest {
  private static final ClusterMap MAP = InitialPlacement.of(Formations.of(4, 1));
  private static final List<PeerId> PEERS = MAP.nodes().stream().map(NodeRecord::peer).toList();

  private final ClusterDirectory directory = new ClusterDirectory();
  private final StatusBoard board = new StatusBoard(() -> 0);
  private final GroupObserver groups = new GroupObserver(directory, board);
  private final List<ClusterCommand> proposed = new ArrayList<>();
  private final List<String> handedOver = new ArrayList<>();
  private final List<ClusterMap> committed = new ArrayList<>();
  private final Deque<ClusterResult> results = new ArrayDeque<>();
  private final OperatorChanges changes =
      new OperatorChanges(
          directory,
          groups,
          deadline -> {
            committed.forEach(directory::offer);
            return CompletableFuture.completedFuture(null);
          },
          (command, deadline) -> {
            proposed.add(command);
            return CompletableFuture.completedFuture(
                results.isEmpty() ? new ClusterResult.Accepted(2, true) : results.poll());
          },
          handedOver::add,
          () -> false);

  OperatorChangesTest() {
    directory.offer(MAP);
    report(PEERS.subList(0, 3));
  }

  @Test
  void aDrainIsOneCommandFromTheEpochItWasPlannedOn() {
    NodeChangeResult reply = make(new NodeChange.Drain("n2"));
    assertThat(reply.verdict()).isEqualTo(Verdict.MADE);
    assertThat(proposed)
        .containsExactly(
            new PlacementCommand.ChangePlacement(
                List.of(new MemberStateChange("n2", MemberState.DRAINING)),
                List.of(
                    new GroupPreference("data-0", List.of("n1", "n4", "n3")),
                    new GroupPreference("cache-0", List.of("n1", "n4", "n3"))),
                MAP.epoch()));
    assertThat(handedOver).isEmpty();
  }

  @Test
  void aPlanIsWhatAChangeWouldDo() {
    NodeChangeResult plan = changes.plan(new NodeChange.Drain("n2"), false);
    assertThat(proposed).isEmpty();
    assertThat(plan.groups()).isEqualTo(make(new NodeChange.Drain("n2")).groups()).hasSize(2);
    assertThat(changes.plan(new NodeChange.Drain("n9"), false).verdict())
        .isEqualTo(Verdict.NO_SUCH_NODE);
    report(PEERS.subList(0, 2));
    assertThat(changes.plan(new NodeChange.Drain("n2"), false).verdict())
        .isEqualTo(Verdict.UNDER_WAY);
    assertThat(changes.plan(new NodeChange.Drain("n2"), true).verdict()).isEqualTo(Verdict.MADE);
  }

  @Test
  void aChangeThatGivesAZoneTheMajorityNeedsForceButATableDoesNot() {
    List<NodeRecord> zoned =
        IntStream.range(0, 4)
            .mapToObj(at -> MAP.nodes().get(at).withZone("abca".substring(at, at + 1)))
            .toList();
    directory.offer(MAP.with(zoned, MAP.groups()).next());
    String breach = "zone a has 2 of the 3 voters of data-0";

    assertThat(make(new NodeChange.Drain("n2")).message()).contains(breach, "--force");
    assertThat(proposed).isEmpty();
    assertThat(changes.make(new NodeChange.Drain("n2"), true, soon()).join().message())
        .isEqualTo(breach);
    assertThat(make(new NodeChange.Drain("n1")).message()).isEmpty();
    assertThat(make(new NodeChange.Table(Map.of("data-0", List.of("n1", "n4")))).verdict())
        .isEqualTo(Verdict.MADE);
  }

  @Test
  void aMapThatMovedOnIsPlannedAgain() {
    results.add(new ClusterResult.EpochMismatch(5));
    assertThat(make(new NodeChange.Drain("n2")).epoch()).isEqualTo(2);
    assertThat(proposed).hasSize(2);
    for (int i = 0; i < 9; i++) {
      results.add(new ClusterResult.EpochMismatch(5));
    }
    assertThat(make(new NodeChange.Drain("n2")).verdict()).isEqualTo(Verdict.UNDER_WAY);
  }

  @Test
  void aChangeThatCrossesAnotherIsRefusedUnlessForced() {
    report(PEERS.subList(0, 2));
    NodeChangeResult reply = make(new NodeChange.Drain("n2"));
    assertThat(reply.verdict()).isEqualTo(Verdict.UNDER_WAY);
    assertThat(reply.message()).contains("a change of data-0 is under way");
    assertThat(proposed).isEmpty();
    assertThat(changes.make(new NodeChange.Drain("n2"), true, soon()).join().verdict())
        .isEqualTo(Verdict.MADE);
  }

  @Test
  void aRefusalIsNotForWhatThisNodeHasNotHeardYet() {
    ClusterMap grown = InitialPlacement.of(Formations.of(5, 1));
    NodeChange change = new NodeChange.Drain("n5");
    assertThat(make(change).verdict()).isEqualTo(Verdict.NO_SUCH_NODE);
    committed.add(
        new ClusterMap(MAP.clusterId(), MAP.epoch() + 1, grown.nodes(), MAP.groups(), MAP.cache()));
    assertThat(make(change).verdict()).isEqualTo(Verdict.MADE);
  }

  @Test
  void theGuardJudgesAPlanThatOnlyANewerMapAllows() {
    ClusterMap grown = InitialPlacement.of(Formations.of(5, 1));
    committed.add(
        new ClusterMap(MAP.clusterId(), MAP.epoch() + 1, grown.nodes(), MAP.groups(), MAP.cache()));
    NodeChange change = new NodeChange.Drain("n5");
    assertThat(changes.plan(change, false).verdict()).isEqualTo(Verdict.NO_SUCH_NODE);
    CompletableFuture<Void> objection = CompletableFuture.failedFuture(new IllegalStateException());

    assertThat(changes.make(change, false, _ -> objection, soon())).isCompletedExceptionally();
    assertThat(proposed).isEmpty();
  }

  @Test
  void onlyADrainedNodeIsRemoved() {
    assertThat(make(new NodeChange.Remove("n3")).message())
        .isEqualTo("node n3 should host data-0: drain it first");
    report(PEERS);
    assertThat(make(new NodeChange.Remove("n4")).message())
        .isEqualTo("node n4 still has replicas of data-0: wait until it is drained");
    report(PEERS.subList(0, 3));
    assertThat(make(new NodeChange.Remove("n4")).verdict()).isEqualTo(Verdict.MADE);
    results.add(new ClusterResult.UnknownNode("n9"));
    assertThat(make(new NodeChange.Remove("n9")).verdict()).isEqualTo(Verdict.NO_SUCH_NODE);
  }

  @Test
  void leadershipIsAskedForAtOnceEvenIfItIsWantedAlready() {
    make(new NodeChange.Lead("data-0", "n3"));
    make(new NodeChange.Lead("data-0", "n1"));
    assertThat(handedOver).containsExactly("data-0", "data-0");
  }

  @Test
  void whatTheMapRefusesIsSaid() {
    results.add(new ClusterResult.InvalidPlacement("no"));
    NodeChangeResult reply = make(NodeChange.Add.at("n5", "h:1", "h:2"));
    assertThat(reply).isEqualTo(NodeChangeResult.not(Verdict.REFUSED, "no"));
  }

  private NodeChangeResult make(NodeChange change) {
    return changes.make(change, false, soon()).join();
  }

  private static Deadline soon() {
    return Deadline.after(Duration.ofSeconds(5));
  }

  /** All nodes are up; the first leads, and data-0 has these voters. */
  private void report(List<PeerId> data) {
    for (NodeRecord node : MAP.nodes()) {
      List<ReplicaStatus> own =
          node.name().equals("n1")
              ? List.of(status("meta", PEERS), status("data-0", data))
              : List.of();
      board.accept(new NodeReport(MAP.clusterId(), node.name(), node.incarnation(), 1, own));
    }
  }

  private static ReplicaStatus status(String group, List<PeerId> voters) {
    return new ReplicaStatus(
        group, Role.LEADER, Optional.of("n1"), 1, 5, 5, 5, 5, 0, voters, List.of());
  }
}
