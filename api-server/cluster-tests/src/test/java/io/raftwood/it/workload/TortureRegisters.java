package io.raftwood.it.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.workload.Endpoints;
import io.raftwood.bench.torture.workload.RegisterWorkload;
import io.raftwood.bench.torture.workload.Workload.Client;
import io.raftwood.fixtures.Checkout;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Torture's {@link RegisterWorkload} on a test's cluster, with more clients and shorter pauses than
 * in torture, to provoke rare races. Leaves its records behind.
 */
final class TortureRegisters implements Workload {
  private static final int CLIENTS = 16;
  private static final int KEYS = 20;
  private static final long PACE_NANOS = 2_000_000;
  private static final long PACE_AFTER_FAILURE_NANOS = 20_000_000;

  private final Cluster cluster;
  private final Endpoints endpoints;
  private final RegisterWorkload registers = new RegisterWorkload(KEYS);

  TortureRegisters(Cluster cluster, long seed) {
    List<InetSocketAddress> nodes =
        IntStream.range(0, cluster.size()).mapToObj(i -> cluster.node(i).http()).toList();
    this.cluster = cluster;
    this.endpoints = new Endpoints(nodes, Duration.ofSeconds(3), new Timeline(), seed);
  }

  @Override
  public RunningClients start() {
    RunningClients clients = new RunningClients(CLIENTS);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(
          i,
          number -> {
            try (Client client = registers.client(endpoints, number)) {
              while (!clients.stopped()) {
                Await.pause(client.step() ? PACE_NANOS : PACE_AFTER_FAILURE_NANOS);
              }
            }
          });
    }
    return clients;
  }

  @Override
  public Duration limit() {
    return Duration.ofSeconds(30);
  }

  @Override
  public void verify() throws Exception {
    cluster.awaitLeader("data-0");
    registers.finish(endpoints);
    // Not in the temporary directory: the history explains a failure.
    Path kept = Checkout.path("api-server/target/it-histories/seed-" + endpoints.seed());
    registers.keep(Files.createDirectories(kept));
    List<CheckResult> results = registers.check();
    TestSettings.say(registers.name(), results + ", history in " + kept);
    assertThat(results)
        .as("history in %s\n%s", kept, cluster.logs())
        .allMatch(result -> result.status() == CheckResult.Status.PASSED);
    assertThat(registers.definiteCount()).as("definite responses").isGreaterThan(2000);
    cluster.awaitEqualReplicas();
  }
}
