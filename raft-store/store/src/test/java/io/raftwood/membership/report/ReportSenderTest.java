package io.raftwood.membership.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.peer.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReportSenderTest {
  private static final String ID = "a".repeat(32);

  private final List<Long> sent = new ArrayList<>();
  private CompletableFuture<Bytes> reply = CompletableFuture.completedFuture(Bytes.EMPTY);
  private long epoch;
  private final ReportSender sender =
      new ReportSender(
          () -> new NodeReport(ID, "n1", ID, epoch, List.of()),
          new StatusBoard(() -> 0),
          () -> Map.of("n2", new NodeAddress("n2", 1)),
          (to, kind, request, timeout) -> {
            sent.add(NodeReportCodec.decode(request).epoch());
            return reply;
          });

  @Test
  void atRestEverySecondReportWithoutNewsIsLeftOut() {
    tickAt(true, 1, 1, 1, 1, 1, 2, 3, 3, 4);

    assertThat(sent).containsExactly(1L, 1L, 1L, 2L, 3L, 4L);
  }

  @Test
  void noneIsLeftOutAfterOneThatWasLost() {
    reply = new CompletableFuture<>();
    tickAt(true, 1, 1, 1);
    reply.completeExceptionally(new IllegalStateException("timed out"));

    tickAt(true, 1, 1);

    assertThat(sent).hasSize(3);
  }

  @Test
  void otherwiseAllAreSent() {
    tickAt(false, 1, 1, 1);

    assertThat(sent).hasSize(3);
  }

  private void tickAt(boolean mayRest, long... epochs) {
    for (long one : epochs) {
      epoch = one;
      sender.tick(mayRest);
    }
  }
}
