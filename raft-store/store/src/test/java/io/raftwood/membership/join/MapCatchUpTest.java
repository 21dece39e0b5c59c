package io.raftwood.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.raft.ReplicaStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The third of three nodes, whose replica of the meta group hears no leader. */
class MapCatchUpTest {
  private static final Formation FORMATION = Formations.of(3, 1);
  private static final ClusterMap MAP = InitialPlacement.of(FORMATION);

  private final ClusterDirectory directory = new ClusterDirectory();
  private final Map<NodeAddress, ClusterMap> maps = new HashMap<>();
  private final List<NodeAddress> asked = new ArrayList<>();
  private long nanos;
  private final StatusBoard board = new StatusBoard(() -> nanos);
  private final MapCatchUp catchUp =
      new MapCatchUp(
          new HelloRequest(member(3), FORMATION.plan()),
          directory,
          board,
          (address, kind, request, timeout) -> reply(address),
          () -> nanos);

  MapCatchUpTest() {
    directory.offer(MAP);
  }

  @Test
  void itLearnsTheNewerMapFromAMemberThatItCanReach() {
    for (int reachable : List.of(1, 2)) {
      ClusterMap newer = map(MAP.epoch() + reachable, 1, 2, 3, 4);
      maps.clear();
      maps.put(Formations.member(reachable).raft(), newer);

      hear(newer.epoch(), 10, 1, 2);

      assertThat(directory.map()).contains(newer);
    }
  }

  @Test
  void nobodyIsAskedWhileReplicationBringsTheMaps() {
    for (long epoch = 2; epoch < 20; epoch++) {
      hear(epoch, 1, 1, 2);
      directory.offer(map(epoch, 1, 2, 3));
      hear(epoch, 1, 1, 2);
    }
    assertThat(asked).isEmpty();
  }

  @Test
  void aNodeThatTheMapDoesNotListIsNotAsked() {
    hear(5, 20, 4);
    assertThat(asked).isEmpty();
  }

  @Test
  void aMapWithoutThisNodeIsNotTakenOver() {
    maps.put(Formations.member(1).raft(), map(5, 1, 2, 4));

    hear(5, 20, 1);

    assertThat(asked).hasSize(5);
    assertThat(directory.map()).contains(MAP);
  }

  @Test
  void aNodeThatHearsTheLeaderTakesNoMapFromAnother() {
    hearBesideLeader("n2", Formations.incarnation(2), Long.MAX_VALUE);

    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n4", "n2"})
  void aLeaderThatHasJoinedInItsAbsenceDoesNotCount(String leader) {
    ClusterMap newer = map(5, 1, 2, 3, 4);
    maps.put(Formations.member(1).raft(), newer);

    hearBesideLeader(leader, Formations.incarnation(4), newer.epoch());

    assertThat(directory.map()).contains(newer);
  }

  private void hearBesideLeader(String leader, String incarnation, long epoch) {
    ReplicaStatus leading =
        new ReplicaStatus(
            "meta",
            ReplicaStatus.Role.LEADER,
            Optional.of(leader),
            1,
            5,
            5,
            5,
            5,
            0,
            List.of(),
            List.of());
    for (int i = 0; i < 20; i++) {
      board.accept(
          new NodeReport(MAP.clusterId(), leader, incarnation, MAP.epoch(), List.of(leading)));
      hear(epoch, 1, 1);
    }
  }

  private void hear(long epoch, int ticks, int... numbers) {
    for (int i = 0; i < ticks; i++) {
      for (int number : numbers) {
        board.accept(
            new NodeReport(
                MAP.clusterId(), "n" + number, Formations.incarnation(number), epoch, List.of()));
      }
      nanos += Duration.ofMillis(500).toNanos();
      catchUp.tick();
    }
  }

  private CompletableFuture<Bytes> reply(NodeAddress address) {
    asked.add(address);
    Optional<ClusterMap> map = Optional.ofNullable(maps.get(address));
    return map.isEmpty()
        ? CompletableFuture.failedFuture(new PeerException("refused", false))
        : CompletableFuture.completedFuture(
            HelloCodec.encode(new HelloResponse(member(1), true, FORMATION.plan(), map, Map.of())));
  }

  private static ClusterMap map(long epoch, int... numbers) {
    List<NodeRecord> nodes = IntStream.of(numbers).mapToObj(Formations::node).toList();
    return new ClusterMap(MAP.clusterId(), epoch, nodes, MAP.groups(), MAP.cache());
  }

  private static NodeIdentity member(int number) {
    return NodeIdentity.fresh("n" + number, Formations.incarnation(number), 1).formed(FORMATION, 0);
  }
}
