package io.raftwood.it.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pipelines set new keys with a short TTL as fast as a node takes them: keys and disk level off.
 * {@code -Draftwood.it.expiry-seconds} sets how long, and {@code expiry-ttl} the TTL in seconds.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SteadyExpiryIT {
  private static final String NAME = "steady-expiry";
  private static final int SECONDS = TestSettings.number("expiry-seconds", 9);
  private static final int TTL = TestSettings.number("expiry-ttl", 1);
  private static final int CLIENTS = 4;
  private static final int PIPELINE = 500;
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** The log grows by this much between two snapshots. */
  private static final long LOG_MIB = 128;

  @TempDir Path directory;

  private final int port = FreePorts.take(1).get(0);
  private final AtomicLong written = new AtomicLong();
  private final List<Sample> samples = new ArrayList<>();

  private record Sample(long written, long keys, long diskMib) {}

  @Test
  void keysAndDiskLevelOff() throws Exception {
    ClusterSpec spec =
        ClusterSpec.calm()
            .withNodes(1)
            .withEnvironment(0, Map.of("RAFTWOOD_REDIS_PORT", Integer.toString(port)));
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory);
        RunningClients clients = new RunningClients(CLIENTS);
        HustdbClient http = cluster.client(0, LIMIT)) {
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(i, number -> write(number, clients));
      }
      while (samples.size() < SECONDS) {
        sample(cluster.node(0));
        clients.rethrowFailure();
      }
      clients.stop(LIMIT);
      assertLevel();
      Await.until(
          "the last purge",
          LIMIT,
          () ->
              metric(http, "expired_keys_total") == written.get()
                  && metric(http, "keys") == 0
                  && metric(http, "expiry_lag_seconds") == 0,
          cluster::logs);
    }
  }

  private void write(int number, RunningClients clients) throws IOException {
    SplittableRandom random = new SplittableRandom(number);
    byte[] value = new byte[75];
    try (RespClient client = new RespClient(port)) {
      assertThat(client.ask("SELECT", "1")).isEqualTo("+OK\r\n");
      while (!clients.stopped()) {
        StringBuilder pipeline = new StringBuilder();
        for (int i = 0; i < PIPELINE; i++) {
          random.nextBytes(value);
          pipeline.append(
              RespClient.request(
                  "SET",
                  "page:" + written.incrementAndGet(),
                  Base64.getEncoder().encodeToString(value),
                  "EX",
                  "" + TTL));
        }
        client.send(pipeline.toString());
        for (int i = 0; i < PIPELINE; i++) {
          assertThat(client.reply()).isEqualTo("+OK\r\n");
        }
      }
    }
  }

  private void sample(NodeFiles node) throws IOException {
    Await.pause(TimeUnit.SECONDS.toNanos(1));
    try (RespClient client = new RespClient(port)) {
      client.ask("SELECT", "1");
      long keys = Long.parseLong(client.ask("DBSIZE").substring(1).strip());
      Sample sample = new Sample(written.get(), keys, node.dataBytes() >> 20);
      samples.add(sample);
      if (samples.size() % Math.max(1, SECONDS / 20) == 0) {
        TestSettings.say(NAME, samples.size() + " s: " + sample);
      }
    }
  }

  private void assertLevel() {
    long live =
        IntStream.range(0, SECONDS)
            .mapToLong(
                i -> samples.get(i).written() - (i < TTL ? 0 : samples.get(i - TTL).written()))
            .max()
            .orElseThrow();
    List<Long> keys = peaksByThird(Sample::keys);
    List<Long> disk = peaksByThird(Sample::diskMib);
    TestSettings.say(
        NAME,
        "%d keys written, at most %d within a TTL; peaks by third: %s keys, %s MiB"
            .formatted(written.get(), live, keys, disk));
    assertThat(Collections.max(keys)).isBetween(1L, 3 * live + CLIENTS * PIPELINE);
    assertThat(disk.get(2)).isLessThanOrEqualTo(disk.get(1) + LOG_MIB);
  }

  private List<Long> peaksByThird(ToLongFunction<Sample> figure) {
    return IntStream.range(0, 3)
        .mapToObj(third -> samples.subList(third * SECONDS / 3, (third + 1) * SECONDS / 3))
        .map(part -> part.stream().mapToLong(figure).max().orElseThrow())
        .toList();
  }

  /** The value for database 1; -1 if there is none. */
  private static long metric(HustdbClient http, String name) throws IOException {
    return http.request("GET", "/metrics", new byte[0])
        .text()
        .lines()
        .filter(line -> line.startsWith("raftwood_database_" + name + "{database=\"1\""))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' '))))
        .findFirst()
        .orElse(-1);
  }
}
