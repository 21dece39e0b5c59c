package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.workload.Endpoints;
import io.raftwood.bench.torture.workload.Workload;
import io.raftwood.bench.torture.workload.Workloads;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.TestFaultSwitch;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fault suite's clients of Redis find nothing wrong where no fault strikes. */
class RedisWorkloadsTest {
  private static final int CLIENTS = 4;
  private static final int STEPS = 250;

  @ParameterizedTest
  @ValueSource(strings = {Workloads.REDIS, Workloads.OBJECTS, Workloads.SCRIPTS})
  void nothingIsWrongWithoutFaults(String name) throws IOException {
    assertThat(run(name))
        .hasSize(Map.of(Workloads.REDIS, 5, Workloads.OBJECTS, 2, Workloads.SCRIPTS, 3).get(name))
        .allMatch(result -> result.status() == CheckResult.Status.PASSED);
  }

  /** Negative control. */
  @Test
  void everyCheckOfScriptsNoticesLostWrites() {
    TestFaultSwitch.with(
        TestFault.DROP_SCRIPT_WRITE,
        () -> {
          try {
            assertThat(run(Workloads.SCRIPTS))
                .hasSize(3)
                .allMatch(result -> result.status() == CheckResult.Status.FAILED);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private static List<CheckResult> run(String name) throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings(), inTime())) {
      InetSocketAddress port =
          new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
      Endpoints endpoints =
          new Endpoints(List.of(), List.of(port, port), Duration.ofSeconds(30), new Timeline(), 7);
      Workload workload = Workloads.named(name, Map.of(), Optional.empty());
      workload.prepare(endpoints);
      List<CompletableFuture<Void>> clients = new ArrayList<>();
      for (int number = 0; number < CLIENTS; number++) {
        Workload.Client client = workload.client(endpoints, number);
        clients.add(
            CompletableFuture.runAsync(() -> work(client), Thread.ofPlatform().daemon()::start));
      }
      clients.forEach(CompletableFuture::join);
      workload.finish(endpoints);
      return workload.check();
    }
  }

  /** A store whose time goes on as that of its clients. */
  private static RedisStore inTime() {
    InMemoryRedis store = new InMemoryRedis();
    long origin = System.nanoTime();
    long first = store.clockMillis();
    return (command, options) -> {
      synchronized (store) {
        long now = first + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - origin);
        store.pass(now - store.clockMillis());
        return store.execute(command, options);
      }
    };
  }

  private static void work(Workload.Client client) {
    try (client) {
      for (int step = 0; step < STEPS; step++) {
        client.step();
      }
    }
  }
}
