package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RaftRelays;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader is frozen or cut off, so that none of its connections ends. The clients of the other
 * nodes get no error. Timeouts are the defaults.
 */
@Tag("release")
class SilentLeaderIT {
  private static final String GROUP = "data-0";
  private static final int NODES = 3;
  private static final int PIPELINED = 16;
  private static final long PACE_NANOS = 50_000_000;
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String OK = "+OK\r\n";

  /** A connection waits for one request, so each kind has its own to be in flight at the fault. */
  private static final List<Step> STEPS =
      List.of(
          (to, n) -> assertThat(to.redis.ask("INCR", to.key)).isEqualTo(":" + n + "\r\n"),
          (to, n) -> assertThat(to.redis.ask("GET", "k0")).isEqualTo("$1\r\n0\r\n"),
          (to, n) -> assertThat(to.redis.ask("WATCH", "k0")).isEqualTo(OK),
          (to, n) -> assertThat(to.redis.ask("SCAN", "0")).startsWith("*2\r\n"),
          (to, n) -> to.readPipeline(),
          (to, n) -> to.awaitWrite("BLPOP %s 0", "LPUSH %s job" + n, "job" + n),
          (to, n) ->
              to.awaitWrite(
                  "XREAD BLOCK 0 STREAMS %s " + (n - 1), "XADD %s " + n + " f job" + n, "job" + n),
          (to, n) ->
              assertThat(to.get("/put?val=v&key=" + to.key, n).header("Version")).contains("" + n),
          (to, n) -> assertThat(to.get("/get?key=k0", n).text()).isEqualTo("0"),
          (to, n) -> assertThat(to.get("/get?key=k0&consistency=lease", n).text()).isEqualTo("0"),
          (to, n) ->
              assertThat(to.get("/get?key=k0&consistency=linearizable", n).text()).isEqualTo("0"),
          (to, n) -> to.tree("setcas", "&value=v&key=" + to.key + "-" + n, n),
          (to, n) -> to.tree("get", "&key=k", n),
          (to, n) -> to.tree("range", "&limit=1&consistency=lease", n));

  @TempDir Path directory;

  private final List<Integer> ports = FreePorts.take(3 * NODES);

  /** The {@code n}th request of a client, from 1, and the check of its reply. */
  private interface Step {
    void run(Connections to, int n) throws IOException;
  }

  private interface Fault {
    void strike(int node) throws Exception;
  }

  @Test
  void clientsOfTheOtherNodesGetNoError() throws Exception {
    List<Integer> ofCluster = ports.subList(NODES, ports.size());
    try (RaftRelays relays = new RaftRelays(ofCluster);
        ProcessCluster cluster = ProcessCluster.open(spec(relays), directory, ofCluster)) {
      try (Connections first = new Connections(cluster, 0, "setup")) {
        first.tree("create", "", 0);
        for (int i = 0; i < PIPELINED; i++) {
          assertThat(first.redis.ask("SET", "k" + i, "" + i)).isEqualTo(OK);
        }
      }
      for (int round = 1; round <= TestSettings.number("leader-silences", 1); round++) {
        cluster.resume(underLoad(cluster, "frozen-" + round, cluster::pause));
        cluster.awaitEqualReplicas();
        underLoad(cluster, "cut-off-" + round, relays::isolate);
        relays.heal();
        cluster.awaitEqualReplicas();
      }
    }
  }

  private ClusterSpec spec(RaftRelays relays) throws IOException {
    Map<String, String> settings = Map.of("raft.prefer-leader", "false");
    ClusterSpec spec = new ClusterSpec(NODES, 2, settings, Map.of(), false);
    for (int i = 0; i < NODES; i++) {
      Map<String, String> environment = new HashMap<>(relays.environment(i, directory));
      environment.put("RAFTWOOD_REDIS_PORT", ports.get(i).toString());
      spec = spec.withEnvironment(i, environment);
    }
    return spec;
  }

  /** Returns the node that {@code fault} has struck. */
  private int underLoad(Cluster cluster, String name, Fault fault) throws Exception {
    int leader = cluster.awaitLeader(GROUP);
    AtomicIntegerArray done = new AtomicIntegerArray(2 * STEPS.size());
    try (RunningClients clients = new RunningClients(done.length())) {
      for (int i = 0; i < done.length(); i++) {
        int node = (leader + 1 + i % 2) % NODES;
        clients.add(
            i,
            number -> {
              try (Connections to = new Connections(cluster, node, name + "-" + number)) {
                while (!clients.stopped()) {
                  STEPS.get(number / 2).run(to, done.get(number) + 1);
                  done.incrementAndGet(number);
                  Await.pause(PACE_NANOS);
                }
              }
            });
      }
      awaitProgress(cluster, clients, done);
      fault.strike(leader);
      long struck = System.nanoTime();
      cluster.awaitLeader(GROUP, leader);
      awaitProgress(cluster, clients, done);
      double seconds = (System.nanoTime() - struck) / 1e9;
      clients.stop(LIMIT);
      TestSettings.say(
          "silent-leader",
          "%s: no error; all %d clients went on within %.1f s"
              .formatted(name, done.length(), seconds));
    }
    return leader;
  }

  /** Two more replies for each, since the first may have been on its way. */
  private static void awaitProgress(
      Cluster cluster, RunningClients clients, AtomicIntegerArray done) {
    int[] due = IntStream.range(0, done.length()).map(i -> done.get(i) + 2).toArray();
    Await.until(
        "further replies to every client",
        LIMIT,
        () -> {
          clients.rethrowFailure();
          return IntStream.range(0, due.length).allMatch(i -> done.get(i) >= due[i]);
        },
        cluster::logs);
  }

  /** One client's connections to its node. It never repeats a request. */
  private final class Connections implements AutoCloseable {
    final String key;
    final RespClient redis;
    private final RespClient producer;
    private final HustdbClient http;

    Connections(Cluster cluster, int node, String key) throws IOException {
      this.key = key;
      redis = new RespClient(ports.get(node));
      producer = new RespClient(ports.get(node));
      http = cluster.client(node, LIMIT);
    }

    void readPipeline() throws IOException {
      redis.send(
          String.join(
              "", IntStream.range(0, PIPELINED).mapToObj("GET k%d\r\n"::formatted).toList()));
      for (int i = 0; i < PIPELINED; i++) {
        assertThat(redis.reply()).endsWith("\n" + i + "\r\n");
      }
    }

    void awaitWrite(String blocking, String write, String element) throws IOException {
      redis.send(blocking.formatted(key) + "\r\n");
      Await.pause(PACE_NANOS);
      assertThat(producer.ask(write.formatted(key).split(" "))).doesNotStartWith("-");
      assertThat(redis.reply()).endsWith("\n" + element + "\r\n");
    }

    HttpReply get(String target, int n) throws IOException {
      return ask("GET", target, "", n);
    }

    void tree(String call, String form, int n) throws IOException {
      assertThat(ask("POST", "/dt/" + call, "tree_id=t" + form, n).text()).contains("\"success\"");
    }

    private HttpReply ask(String method, String target, String form, int n) throws IOException {
      List<HttpReply.Header> headers =
          List.of(
              new HttpReply.Header("Content-Type", "application/x-www-form-urlencoded"),
              new HttpReply.Header("Idempotency-Key", key + "-" + n));
      HttpReply reply =
          http.request(method, target, headers, form.getBytes(StandardCharsets.UTF_8));
      assertThat(reply.status()).as("%s: %s", target, reply.header("Error")).isEqualTo(200);
      return reply;
    }

    @Override
    public void close() throws IOException {
      http.close();
      producer.close();
      redis.close();
    }
  }
}
