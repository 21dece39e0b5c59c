package io.raftwood.bench.torture.lasting;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.torture.check.HealthCheck;
import io.raftwood.bench.torture.check.ServiceCheck;
import io.raftwood.bench.torture.cluster.ObservedPlacement;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Requests that are repeated at a fixed rate, each on a new connection. None waits for the one
 * before it, so a request that hangs does not hide that service is back.
 */
final class Probes implements AutoCloseable {
  private static final long PERIOD_MILLIS = 500;
  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final int VALUE_BYTES = 3000;

  private final TortureCluster cluster;
  private final Timeline timeline;
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** One request. */
  private interface Request {
    /** Returns what is wrong with the response. */
    Optional<String> send() throws IOException;
  }

  Probes(TortureCluster cluster, Timeline timeline) {
    this.cluster = cluster;
    this.timeline = timeline;
  }

  /** Asks {@code node} for every kind of service. */
  void ofService(int node, ServiceCheck check) {
    String at = " at " + cluster.name(node);
    for (ObservedPlacement group : cluster.placements().dataGroups()) {
      String key = group.key("probe-", node);
      String where = " " + group.group() + at;
      serve("put" + where, check, () -> http(node, "POST", "/put?key=" + key, VALUE_BYTES));
      serve("get" + where, check, () -> http(node, "GET", "/get?key=" + key, 0));
      serve("SET" + where, check, () -> redis(node, key));
    }
    serve("cache/put" + at, check, () -> http(node, "POST", "/cache/put?key=probe", VALUE_BYTES));
    // Commits an entry in meta each time, and changes nothing that matters.
    serve("meta" + at, check, () -> http(node, "POST", "/admin/backup/complete", 0));
  }

  /** Asks {@code node} whether a further node may fail, which none may. */
  void ofHealth(int node, HealthCheck check) {
    ask("/health of " + cluster.name(node), check, () -> cluster.spare(node));
  }

  /** Asks {@code node} whether it is ready; one that does not respond is not. */
  void ofReadiness(int node, boolean expected, HealthCheck check) {
    ask(
        "/readyz of " + cluster.name(node),
        check,
        () -> {
          boolean ready = Waits.until(Duration.ZERO, () -> cluster.ready(node));
          return ready == expected ? Optional.empty() : Optional.of(ready ? "ready" : "not ready");
        });
  }

  @Override
  public void close() {
    clock.shutdownNow();
    threads.shutdownNow();
  }

  private void serve(String probe, ServiceCheck check, Request request) {
    check.expect(probe);
    repeat(() -> {
      Optional<String> failure;
      try {
        failure = request.send();
      } catch (IOException e) {
        failure = Optional.of(e.toString());
      }
      if (!threads.isShutdown()) {
        failure.ifPresentOrElse(
            why -> check.failed(probe, why), () -> check.succeeded(probe, timeline.now()));
      }
    });
  }

  private void ask(String question, HealthCheck check, Request request) {
    check.expect(question);
    repeat(() -> {
      long asked = timeline.now();
      try {
        Optional<String> untruth = request.send();
        check.saw(question, asked, timeline.now(), untruth);
      } catch (IOException e) {
        // Silence is no untruth, but the check demands some response.
      }
    });
  }

  private void repeat(Runnable probe) {
    // Spread over the period, or all would share one log entry and one moment of the CPU.
    long phase = ThreadLocalRandom.current().nextLong(PERIOD_MILLIS);
    var unused =
        clock.scheduleAtFixedRate(
            () -> threads.execute(probe), phase, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private Optional<String> http(int node, String method, String target, int bytes) {
    List<HttpReply.Header> headers =
        bytes == 0
            ? List.of()
            : List.of(new HttpReply.Header("Idempotency-Key", UUID.randomUUID().toString()));
    try (HustdbClient client = new HustdbClient(cluster.addresses().get(node), TIMEOUT)) {
      KvResponse response = client.ask(method, target, headers, new byte[bytes], false);
      if (response.stale()) {
        return Optional.of("Stale: true");
      }
      boolean served =
          response.meaning() == KvResponse.Meaning.OK
              || response.meaning() == KvResponse.Meaning.ABSENT;
      return served ? Optional.empty() : Optional.of(response.detail());
    }
  }

  private Optional<String> redis(int node, String key) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(cluster.redisAddresses().get(node), (int) TIMEOUT.toMillis());
      RespClient client = new RespClient(socket);
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      return Optional.of(client.ask("SET", key, "x").strip()).filter(reply -> !reply.equals("+OK"));
    }
  }
}
