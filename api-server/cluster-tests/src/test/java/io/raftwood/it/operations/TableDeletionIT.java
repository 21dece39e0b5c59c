package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.CliProcess;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One command deletes a table of {@code -Draftwood.it.deleted-records} beside another client's
 * puts, although the leader, to which it is connected, is killed meanwhile.
 */
@Tag("release")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class TableDeletionIT {
  private static final String NAME = "table-deletion";
  private static final int RECORDS = TestSettings.number("deleted-records", 100_000);
  private static final int BATCH = 1000;
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Set<String> PASSING = Set.of("no-quorum", "outcome-unknown");

  @TempDir Path directory;

  private final AtomicInteger puts = new AtomicInteger();
  private volatile long slowestNanos;

  @Test
  void theCommandFinishesAndNoPutFails() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(ClusterSpec.threeNodes(), directory);
        RunningClients clients = new RunningClients(1)) {
      int leader = cluster.awaitLeader("data-0");
      int other = (leader + 1) % cluster.size();
      try (HustdbClient http = cluster.client(other, LIMIT)) {
        fill(http);
        clients.add(0, _ -> put(cluster, other, clients));
        Await.until("the first puts", LIMIT, () -> puts.get() > 100);
        slowestNanos = 0;
        int before = puts.get();
        long start = System.nanoTime();
        CompletableFuture<CommandsHere.Ending> deletion = delete(cluster, leader);
        Await.until("a third to be deleted", LIMIT, () -> isDeleted(http, RECORDS / 3));
        int beside = puts.get() - before;
        long slowest = TimeUnit.NANOSECONDS.toMillis(slowestNanos);
        cluster.kill(leader);
        assertThat(deletion).as("the command at the kill").isNotDone();
        assertThat(deletion.get().ok()).isEqualTo(RECORDS + "\n");
        TestSettings.say(
            NAME,
            "%d records in %d ms; before the kill %d puts, the slowest in %d ms"
                .formatted(
                    RECORDS,
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start),
                    beside,
                    slowest));
        clients.stop(LIMIT);
        assertThat(beside).isPositive();
      }
      cluster.start(leader);
      CommandsHere commands = new CommandsHere(cluster);
      assertThat(commands.run("kv hash list events --count").ok()).isEqualTo("0\n");
      assertThat(commands.run("kv keys --count").ok()).isEqualTo(puts.get() + "\n");
      cluster.awaitEqualReplicas();
      assertThat(commands.run("kv stat events").exitCode()).isEqualTo(7);
    }
  }

  private static String field(int number) {
    return "e%09d".formatted(number);
  }

  private static void fill(HustdbClient http) throws IOException {
    for (int first = 0; first < RECORDS; first += BATCH) {
      String lines =
          IntStream.range(first, Math.min(RECORDS, first + BATCH))
              .mapToObj(at ->
                  "{\"call\":\"hset\",\"tb\":\"events\",\"key\":\"%s\",\"val\":\"v\"}\n"
                      .formatted(field(at)))
              .collect(Collectors.joining());
      HttpReply reply = http.request("POST", "/batch", lines.getBytes(StandardCharsets.UTF_8));
      assertThat(reply.status()).isEqualTo(200);
      assertThat(reply.text()).doesNotContain("error");
    }
  }

  private static CompletableFuture<CommandsHere.Ending> delete(ProcessCluster cluster, int leader) {
    List<String> all = List.of(CliProcess.endpoints(cluster).split(",", 0));
    String endpoints =
        IntStream.range(0, all.size())
            .mapToObj(at -> all.get((leader + at) % all.size()))
            .collect(Collectors.joining(","));
    CommandsHere commands = new CommandsHere(Map.of("RAFTWOOD_ENDPOINTS", endpoints));
    return CompletableFuture.supplyAsync(
        () -> commands.run("kv hash del events --all --yes"), Thread.ofVirtual()::start);
  }

  private static boolean isDeleted(HustdbClient http, int number) throws IOException {
    HttpReply reply = http.request("GET", "/hexist?tb=events&key=" + field(number), new byte[0]);
    return reply.header("Error").orElse("").equals("not-found");
  }

  /** Only the failures of an election are retried, and no put may be applied twice. */
  private void put(ProcessCluster cluster, int node, RunningClients clients) throws IOException {
    try (HustdbClient http = cluster.client(node, LIMIT)) {
      while (!clients.stopped()) {
        String key = "k" + puts.get();
        List<HttpReply.Header> once = List.of(new HttpReply.Header("Idempotency-Key", key));
        long start = System.nanoTime();
        HttpReply reply;
        do {
          reply = http.request("PUT", "/put?key=" + key, once, new byte[] {1});
        } while (PASSING.contains(reply.header("Error").orElse(""))
            && System.nanoTime() - start < LIMIT.toNanos());
        assertThat(reply.header("Error")).isEmpty();
        assertThat(reply.header("Version")).contains("1");
        slowestNanos = Math.max(slowestNanos, System.nanoTime() - start);
        puts.incrementAndGet();
      }
    }
  }
}
