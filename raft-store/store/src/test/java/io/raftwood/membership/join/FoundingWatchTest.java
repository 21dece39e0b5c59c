package io.raftwood.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.NodeReportCodec;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.raft.ReplicaStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A node with an empty disk and only itself as a seed, at the Raft address of n1 of three nodes.
 */
class FoundingWatchTest {
  private static final Formation FORMATION = Formations.of(3, 1);
  private static final ClusterMap MAP = InitialPlacement.of(FORMATION);
  private static final FormationPlan.Node FIRST = FORMATION.plan().nodes().get(0);

  private final Map<NodeAddress, CompletableFuture<Bytes>> asked = new HashMap<>();
  private final List<Runnable> timers = new ArrayList<>();

  @Test
  void aClusterThatListsTheNodeStopsItAndNamesTheSeeds() {
    FoundingWatch watch = watch(FIRST);
    var outcome = watch.listen(timers::add);
    report(watch);
    timers.forEach(Runnable::run);
    fail(2);
    assertThat(outcome).as("a reply is outstanding").isNotDone();

    reply(3);

    JoinOutcome.Refused refused = outcome.getNow(Optional.empty()).orElseThrow();
    assertThat(refused.reason()).isEqualTo(JoinOutcome.Reason.CLUSTER_EXISTS);
    assertThat(refused.message())
        .contains(MAP.clusterId(), "n1=127.0.0.1:8081/127.0.0.1:9081,n2=127.0.0.1:8082/");
  }

  @Test
  void anotherNameOrHttpAddressIsAnotherNode() {
    for (FormationPlan.Node other :
        List.of(
            new FormationPlan.Node("test", FIRST.http(), FIRST.raft()),
            new FormationPlan.Node("n1", new NodeAddress("127.0.0.1", 80), FIRST.raft()))) {
      FoundingWatch watch = watch(other);
      var outcome = watch.listen(timers::add);
      report(watch);
      reply(2);
      reply(3);
      assertThat(outcome).isNotDone();

      timers.forEach(Runnable::run);

      assertThat(outcome).isCompletedWithValue(Optional.empty());
    }
  }

  @Test
  void reportsDoNotProlongTheWait() {
    FoundingWatch watch = watch(FIRST);
    var outcome = watch.listen(timers::add);
    report(watch);
    timers.forEach(Runnable::run);
    fail(2);
    report(watch);
    fail(3);

    assertThat(outcome).isCompletedWithValue(Optional.empty());
  }

  @Test
  void onlyALoneFounderListens() {
    NodeIdentity fresh = NodeIdentity.fresh("n1", Formations.incarnation(1), 1);
    Formation alone = Formations.of(1, 1);

    assertThat(watch(FIRST).isNeeded()).isTrue();
    assertThat(watch(fresh, FORMATION.plan()).isNeeded()).isFalse();
    assertThat(watch(fresh.formed(alone, 0), alone.plan()).isNeeded()).isFalse();
  }

  private FoundingWatch watch(FormationPlan.Node node) {
    return watch(
        NodeIdentity.fresh(node.name(), Formations.incarnation(50), 1),
        new FormationPlan(1, List.of(node)));
  }

  private FoundingWatch watch(NodeIdentity identity, FormationPlan plan) {
    return new FoundingWatch(
        new HelloRequest(identity, plan),
        (address, kind, request, timeout) ->
            asked.compute(address, (at, before) -> new CompletableFuture<>()));
  }

  private static void report(FoundingWatch watch) {
    var voters = MAP.nodes().stream().map(NodeRecord::peer).toList();
    ReplicaStatus meta =
        new ReplicaStatus(
            "meta",
            ReplicaStatus.Role.FOLLOWER,
            Optional.empty(),
            1,
            5,
            5,
            5,
            5,
            0,
            voters,
            List.of());
    watch
        .serve(
            NodeReportCodec.encode(
                new NodeReport(MAP.clusterId(), "n2", Formations.incarnation(2), 1, List.of(meta))))
        .join();
  }

  private void reply(int number) {
    NodeIdentity member =
        NodeIdentity.fresh("n" + number, Formations.incarnation(number), 1).formed(FORMATION, 0);
    asked
        .remove(Formations.member(number).raft())
        .complete(
            HelloCodec.encode(
                new HelloResponse(member, true, FORMATION.plan(), Optional.of(MAP), Map.of())));
  }

  private void fail(int number) {
    asked
        .remove(Formations.member(number).raft())
        .completeExceptionally(new PeerException("refused", false));
  }
}
