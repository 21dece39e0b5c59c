package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.LineStream;
import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.torture.check.SlotNames;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.workload.TreeCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/**
 * Paced HTTP, DT and Redis clients that retry once, and a watcher. Each client counts in records of
 * its own, so every response is known: a write that is lost or doubled fails the next one.
 */
final class GrowthLoad implements AutoCloseable {
  private static final String SERIES = "live";

  /** What the names of all its records begin with. */
  static final String PREFIX = SlotNames.prefix(SERIES);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long PACE_NANOS = 40_000_000;
  private static final int COUNTERS = 32;

  private final Cluster cluster;
  private final List<Integer> redisPorts;
  private final GrowthRecords records;
  private final RunningClients clients = new RunningClients(5);
  private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
  private final Queue<String> retried = new ConcurrentLinkedQueue<>();
  private final Map<String, Integer> written = new ConcurrentHashMap<>();
  private final Map<String, Integer> watched = new HashMap<>();
  private final LineStream watch;
  private volatile int nodes;

  /** A write, with its retry if it had one. */
  record Write(Instant start, Instant end) {
    long millis() {
      return Duration.between(start, end).toMillis();
    }
  }

  private interface Request {
    /** Throws if the request fails, and asserts that its response is right. */
    void send(int node) throws IOException;
  }

  private interface Increment {
    void send(int node, String name, int value) throws IOException;
  }

  /** Starts them. */
  GrowthLoad(Cluster cluster, List<Integer> redisPorts, GrowthRecords records) throws IOException {
    this.cluster = cluster;
    this.redisPorts = redisPorts;
    this.records = records;
    nodes = cluster.size();
    watch =
        LineStream.open(
            cluster.node(1).http(), "/watch?prefix=" + PREFIX, "application/x-ndjson", TIMEOUT);
    assertThat(watch.next(TIMEOUT)).get().asString().contains("progress");
    clients.add(0, client -> count(client, this::incrementField));
    clients.add(1, client -> count(client, this::incrementEntry));
    clients.add(2, client -> count(client, this::incrementString));
    clients.add(3, client -> readSizes());
    clients.add(4, client -> watchUntil(clients::stopped));
  }

  /** The nodes that were added are ready. */
  void useAllNodes() {
    nodes = cluster.size();
  }

  private void count(int client, Increment increment) throws IOException {
    Random random = new Random(client);
    // The last round shows that no counter has lost its last write.
    for (int step = 0, left = COUNTERS; left > 0; step++, left -= clients.stopped() ? 1 : 0) {
      String name = SlotNames.name(SERIES, client * COUNTERS + step % COUNTERS);
      int value = written.merge(name, 1, Integer::sum);
      Instant start = Instant.now();
      retryOnce(random.nextInt(nodes), node -> increment.send(node, name, value));
      writes.add(new Write(start, Instant.now()));
      Await.pause(PACE_NANOS);
    }
  }

  private void retryOnce(int node, Request request) throws IOException {
    try {
      request.send(node);
    } catch (IOException e) {
      retried.add(Instant.now() + " " + e.getMessage());
      request.send((node + 1) % nodes);
    }
  }

  private void incrementField(int node, String name, int value) throws IOException {
    try (HustdbClient client = cluster.client(node, TIMEOUT)) {
      List<HttpReply.Header> key = List.of(new HttpReply.Header("Idempotency-Key", name + value));
      HttpReply reply =
          client.request("POST", "/hincrby?tb=live&val=1&key=" + name, key, new byte[0]);
      if (reply.status() != 200) {
        throw new IOException("hincrby: " + reply.header("Error"));
      }
      assertThat(reply.text()).as(name).isEqualTo("" + value);
    }
  }

  private void incrementEntry(int node, String name, int value) throws IOException {
    try (TreeCalls trees = new TreeCalls(cluster, node)) {
      String form = TreeCalls.form("tree_id", name, "key", name, "value", "" + value);
      String old = value == 1 ? "" : "&old_value=" + (value - 1);
      TreeCalls.Answer response = trees.once("setcas", form + old, name + value);
      if (response.code() == 802) {
        throw new IOException("setcas: " + response.data());
      }
      assertThat(response.data()).as(name).isEqualTo("ok");
    }
  }

  private void incrementString(int node, String name, int value) throws IOException {
    assertThat(redis(node, "0", "INCR", name)).as("%s, %s", name, retried).isEqualTo(":" + value);
  }

  private void readSizes() throws IOException {
    for (int step = 0; !clients.stopped(); step++) {
      retryOnce(step % nodes, this::assertDatabaseSize);
      Await.pause(2 * PACE_NANOS);
    }
  }

  private void assertDatabaseSize(int node) throws IOException {
    assertThat(redis(node, GrowthRecords.DATABASE, "DBSIZE")).isEqualTo(":" + records.redisKeys());
  }

  private String redis(int node, String database, String... command) throws IOException {
    try (RespClient client = new RespClient(redisPorts.get(node))) {
      assertThat(client.ask("SELECT", database)).startsWith("+OK");
      String reply = client.ask(command).strip();
      if (reply.startsWith("-")) {
        throw new IOException(command[0] + ": " + reply);
      }
      return reply;
    }
  }

  private void watchUntil(BooleanSupplier done) throws IOException {
    while (!done.getAsBoolean()) {
      watch.next(Duration.ofMillis(200)).ifPresent(this::see);
      assertThat(watch.ended()).as("the watch has ended").isFalse();
    }
  }

  private void see(String line) {
    JSONObject event = JSON.parseObject(line);
    if (!event.getString("op").equals("progress")) {
      assertThat(event.getString("op")).as(line).isEqualTo("put");
      int expected = watched.merge(decoded(event.getString("key")), 1, Integer::sum);
      assertThat(decoded(event.getString("val"))).as(line).isEqualTo("" + expected);
    }
  }

  private static String decoded(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.US_ASCII);
  }

  /** Stops the clients. Fails if one has failed, or if the watcher misses a write. */
  void finish() throws IOException, InterruptedException {
    clients.stop(Cluster.READY_LIMIT);
    Instant deadline = Instant.now().plus(TIMEOUT);
    watchUntil(() -> watched.equals(written) || Instant.now().isAfter(deadline));
    assertThat(watched).isEqualTo(written);
  }

  List<Write> writes() {
    return List.copyOf(writes);
  }

  /** When and why first attempts failed. */
  List<String> retried() {
    return List.copyOf(retried);
  }

  @Override
  public void close() throws IOException {
    clients.close();
    watch.close();
  }
}
