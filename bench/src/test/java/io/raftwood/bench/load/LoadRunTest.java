package io.raftwood.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LoadRunTest {
  private static final String LAST = LoopbackServer.response("200 OK\r\nConnection: close", "");

  /** The server ends each connection, and is withheld before it answers for the first time. */
  @Test
  void aServerThatIsWithheldGetsNoNewConnection() throws Exception {
    CompletableFuture<Void> withholding = new CompletableFuture<>();
    try (LoopbackServer server =
        new LoopbackServer(request -> withholding.thenApply(done -> LAST).join())) {
      LoadPlan plan =
          new LoadPlan(
              List.of(server.address()),
              1,
              1,
              1,
              new LoadPlan.Workload(
                  LoadMix.records(0),
                  new RequestShape(Optional.empty(), 1, 1, 1),
                  KeyDistribution.uniform,
                  false,
                  Dialect.HUSTDB),
              new LoadPlan.Timing(Duration.ZERO, Duration.ofMillis(500), Duration.ofMinutes(1), 0));
      new LoadRun(plan, new ServerProcesses(List.of()), line -> {})
          .with(withheld -> {
            withheld.add(server.address());
            withholding.complete(null);
          })
          .run();
      assertThat(server.requests()).hasSizeLessThanOrEqualTo(1);
    }
  }
}
