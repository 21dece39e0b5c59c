package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of a follower write on while the leader is killed: no error, and exact counts. */
class RedisWritesInFailoverIT {
  private static final String NAME = "redis-failover";
  private static final String GROUP = "data-0";
  private static final int CLIENTS = 16;
  private static final int PIPELINED_PAIRS = 4;

  /** What each client writes before a kill, and after it. */
  private static final int PAIRS_BETWEEN = 40;

  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir Path directory;

  private final List<Integer> ports = FreePorts.take(3);

  /** How many pairs of INCR and LPUSH were acknowledged to each client. */
  private final AtomicIntegerArray pairs = new AtomicIntegerArray(CLIENTS);

  @Test
  void everyWriteTakesEffectOnceAndGetsItsReply() throws Exception {
    // On a busy machine an election can outlast the default timeout, which is another error.
    ClusterSpec spec =
        ClusterSpec.threeNodes()
            .with("raft.prefer-leader", "false")
            .with("http.request-timeout", "30s");
    for (int i = 0; i < spec.nodes(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", ports.get(i).toString()));
    }
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory)) {
      int kills = TestSettings.number("leader-kills", 1);
      for (int kill = 1; kill <= kills; kill++) {
        int leader = cluster.awaitLeader(GROUP);
        int follower = (leader + 1 + kill % 2) % cluster.size();
        killUnderLoad(cluster, leader, follower);
        int total = IntStream.range(0, CLIENTS).map(pairs::get).sum();
        assertCounts(ports.get(follower), total);
        TestSettings.say(NAME, "kill " + kill + ": " + total + " of INCR and of LPUSH, all once");
        if (kill < kills) {
          cluster.start(leader);
          cluster.awaitEqualReplicas();
        }
      }
    }
  }

  private void killUnderLoad(ProcessCluster cluster, int leader, int follower) throws Exception {
    int port = ports.get(follower);
    try (RunningClients clients = new RunningClients(CLIENTS)) {
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(i, number -> write(port, number, clients));
      }
      awaitProgress(cluster, clients);
      cluster.kill(leader);
      cluster.awaitLeader(GROUP, leader);
      awaitProgress(cluster, clients);
      clients.stop(LIMIT);
    }
  }

  /** Even clients send one command at a time, odd ones pipelines. */
  private void write(int port, int number, RunningClients clients) throws IOException {
    try (RespClient client = new RespClient(port)) {
      while (!clients.stopped()) {
        int done = pairs.get(number);
        if (number % 2 == 0) {
          assertThat(client.ask("INCR", "count")).startsWith(":");
          assertThat(client.ask("LPUSH", list(number), "job")).isEqualTo(integer(done + 1));
          pairs.incrementAndGet(number);
          continue;
        }
        String pair =
            RespClient.request("INCR", "count") + RespClient.request("LPUSH", list(number), "job");
        client.send(pair.repeat(PIPELINED_PAIRS));
        for (int i = 1; i <= PIPELINED_PAIRS; i++) {
          assertThat(client.reply()).startsWith(":");
          assertThat(client.reply()).isEqualTo(integer(done + i));
        }
        pairs.addAndGet(number, PIPELINED_PAIRS);
      }
    }
  }

  private void awaitProgress(Cluster cluster, RunningClients clients) {
    int[] due = IntStream.range(0, CLIENTS).map(i -> pairs.get(i) + PAIRS_BETWEEN).toArray();
    Await.until(
        "further writes of every client",
        LIMIT,
        () -> {
          clients.rethrowFailure();
          return IntStream.range(0, CLIENTS).allMatch(i -> pairs.get(i) >= due[i]);
        },
        cluster::logs);
  }

  private void assertCounts(int port, int total) throws IOException {
    try (RespClient client = new RespClient(port)) {
      assertThat(client.ask("GET", "count")).endsWith("\n" + total + "\r\n");
      for (int i = 0; i < CLIENTS; i++) {
        assertThat(client.ask("LLEN", list(i))).isEqualTo(integer(pairs.get(i)));
      }
    }
  }

  private static String list(int client) {
    return "jobs:" + client;
  }

  private static String integer(int value) {
    return ":" + value + "\r\n";
  }
}
