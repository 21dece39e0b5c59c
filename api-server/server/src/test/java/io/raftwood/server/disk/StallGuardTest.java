package io.raftwood.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.Alarm;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.SlowDisks;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.DiskWatch;
import io.raftwood.raft.PeerId;
import io.raftwood.storage.DiskReads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The disk of n1, in a cluster of three. */
class StallGuardTest {
  private static final ClusterMap MAP = InitialPlacement.of(Formations.of(3, 1));
  private static final List<PeerId> VOTERS = MAP.nodes().stream().map(NodeRecord::peer).toList();

  private long nanos;
  private long slowLinks;
  private List<String> up = List.of("n2", "n3");
  private final StatusBoard board = new StatusBoard(() -> nanos);
  private final DiskWatch watch = new DiskWatch();
  private final StallGuard guard =
      new StallGuard(
          watch,
          DiskReads.INLINE,
          Duration.ofSeconds(2),
          new StallGuard.Peers("n1", MAP::nodes, board, this::deliver, () -> slowLinks));

  @Test
  void aWriteThatHangsForTwoElectionTimeoutsIsAStallUntilItEnds() {
    whileWriting(
        0,
        () -> {
          pass(3);
          assertThat(watch.verdict().stalled()).isFalse();
          pass(1);
          assertThat(givesWay()).isTrue();
          assertThat(board.disks().alarms()).extracting(Alarm::name).containsExactly("stall:n1");
        });
    pass(1);
    assertThat(watch.verdict().stalled()).isFalse();
    assertThat(board.disks().alarms()).isEmpty();
    pass(58);
    assertThat(board.warming().contains("n1")).isTrue();
    pass(3);
    assertThat(board.warming().contains("n1")).isFalse();
  }

  @Test
  void nobodyGivesWayToADiskThatIsAboutAsSlow() {
    whileWriting(
        0,
        () -> {
          pass(5);
          says("n3", 3000, 0);
          pass(1);
          assertThat(watch.verdict().stalled()).isTrue();
          assertThat(givesWay()).isFalse();
          pass(1);
          assertThat(givesWay()).as("once it is twice as fast").isTrue();
          pass(60);
          says("n3", 4000, 4000);
          pass(1);
          assertThat(givesWay()).as("to one that has stalled later").isFalse();
        });
  }

  /** Else a node whose own stall has just ended could not succeed the next one that stalls. */
  @Test
  void aSlowWriteIsForgottenByTheTimeThatAnotherDiskCanHaveStalled() {
    whileWriting(0, () -> pass(30));
    pass(4);
    assertThat(board.disks().isSounder("n1", Duration.ofSeconds(4))).isFalse();
    pass(1);
    assertThat(board.disks().isSounder("n1", Duration.ofSeconds(4))).isTrue();
  }

  @Test
  void aLeaderThatNobodyCouldSucceedStays() {
    up = List.of("n2");
    whileWriting(
        0,
        () -> {
          pass(10);
          assertThat(givesWay()).isFalse();
          assertThat(watch.verdict().hasSounderMajority(VOTERS.subList(0, 1))).isFalse();
        });
  }

  @Test
  void aLeaderThatReceivesNoReportAtAllGivesWay() {
    up = List.of();
    whileWriting(
        0,
        () -> {
          pass(4);
          assertThat(givesWay()).isTrue();
        });
  }

  @Test
  void neitherALargeWriteNorAPauseOfTheProcessIsAStall() {
    whileWriting(
        32 << 20,
        () ->
            whileWriting(
                0,
                () -> {
                  pass(10);
                  assertThat(watch.verdict().stalled()).isFalse();
                  pass(1);
                  assertThat(watch.verdict().stalled()).isTrue();
                }));
    whileWriting(
        0,
        () -> {
          guard.tick(Duration.ofHours(1));
          assertThat(watch.verdict().stalled()).isFalse();
        });
  }

  @Test
  void aNodeThatGaveWayForSlowLinksIsNotPreferredForFiveMinutes() {
    slowLinks++;
    pass(298);
    assertThat(board.warming().contains("n1")).isTrue();
    pass(4);
    assertThat(board.warming().contains("n1")).isFalse();
  }

  private boolean givesWay() {
    return watch.verdict().hasSounderMajority(VOTERS);
  }

  private void whileWriting(int bytes, Runnable meanwhile) {
    watch.time(
        bytes,
        () -> {
          meanwhile.run();
          return true;
        });
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      nanos += Duration.ofSeconds(1).toNanos();
      up.forEach(node -> board.accept(new NodeReport(MAP.clusterId(), node, "", 1, List.of())));
      guard.tick(Duration.ofSeconds(1));
    }
  }

  private void says(String node, long latencyMillis, long stalledMillis) {
    board.disks().serve(new SlowDisks.Report(node, latencyMillis, stalledMillis).encode()).join();
  }

  private CompletableFuture<Bytes> deliver(
      NodeAddress to, PeerMessageKind kind, Bytes request, Duration timeout) {
    return (kind == PeerMessageKind.SLOW_DISK ? board.disks() : board.warming()).serve(request);
  }
}
