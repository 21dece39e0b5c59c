package io.raftwood.server.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.HealthCheck;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.membership.report.WarmingNodes;
import io.raftwood.peer.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When the node n1 says that it is ready while it warms up. */
class WarmUpStatusTest {
  private static final List<HealthCheck> PASSED = List.of(new HealthCheck("cluster", true, ""));
  private static final List<HealthCheck> FAILED = List.of(new HealthCheck("cluster", false, ""));

  private long nanos;
  private boolean warming = true;
  private final StatusBoard board = new StatusBoard(() -> nanos);
  private List<NodeRecord> nodes = List.of(node("n1"), node("n2"));
  private final WarmUpStatus warmth = new WarmUpStatus("n1", () -> warming, () -> nodes, board);

  @Test
  void itLeavesTheClientsToAWarmNodeUntilItIsWarmItself() {
    report("n2");
    assertThat(isReady()).isFalse();
    warming = false;
    assertThat(warmth.addTo(PASSED)).isEqualTo(PASSED);
  }

  @Test
  void aNodeAloneIsReadyAtOnce() {
    nodes = List.of(node("n1"));
    report("n1");
    assertThat(isReady()).isTrue();
  }

  @Test
  void afterAFullOutageAllAreReadyAtOnceAndStaySo() {
    report("n2");
    board.warming().serve(WarmingNodes.message("n2")).join();
    assertThat(isReady()).isTrue();
    pass(Duration.ofSeconds(2));
    report("n2");
    assertThat(board.warming().contains("n2")).isFalse();
    assertThat(isReady()).isTrue();
  }

  @Test
  void itStandsInForAWarmNodeThatHasFallenSilent() {
    report("n2");
    assertThat(isReady()).isFalse();
    pass(Duration.ofSeconds(4));
    assertThat(isReady()).isTrue();
  }

  @Test
  void catchingUpBeforeTheFirstReportOfAnotherNodeDoesNotMakeItReady() {
    assertThat(isReady()).isFalse();
    report("n2");
    assertThat(isReady()).isFalse();
  }

  @Test
  void itStandsInForANodeThatNeverReports() {
    pass(Duration.ofSeconds(4));
    assertThat(isReady()).isTrue();
  }

  @Test
  void havingBeenAloneBeforeItCouldServeDoesNotMakeItReady() {
    pass(Duration.ofSeconds(4));
    assertThat(warmth.addTo(FAILED)).containsAll(FAILED);
    report("n2");
    assertThat(isReady()).isFalse();
  }

  @Test
  void noNodeSaysOfAnotherThatItWarmsUp() {
    assertThat(board.warming().serve(Optional.of("n3"), WarmingNodes.message("n2")))
        .isCompletedExceptionally();
    assertThat(board.warming().contains("n2")).isFalse();
  }

  private boolean isReady() {
    return warmth.addTo(PASSED).stream().allMatch(HealthCheck::passed);
  }

  private static NodeRecord node(String name) {
    NodeAddress address = new NodeAddress("127.0.0.1", 1);
    return new NodeRecord(name, address, address, NodeRecord.NONE, 0, 1);
  }

  private void report(String node) {
    board.accept(new NodeReport("0".repeat(32), node, "1".repeat(32), 1, List.of()));
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
  }
}
