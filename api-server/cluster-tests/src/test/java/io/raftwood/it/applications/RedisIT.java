package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.redis.syntax.LockScript;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients of Redis at all nodes of a cluster, and when the leader dies. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RedisIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private static final String COUNT = "return redis.call('incr', KEYS[1])";

  @TempDir Path directory;

  @Test
  void everyNodeServesTheSameKeysAndTheOthersGoOn() throws Exception {
    List<Integer> ports = FreePorts.take(3);
    // Whoever is elected first has to stay the leader until all clients have connected to it.
    ClusterSpec spec = ClusterSpec.calm().with("raft.prefer-leader", "false");
    for (int i = 0; i < ports.size(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", ports.get(i).toString()));
    }
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory)) {
      for (int port : ports) {
        assertPipeline(port);
        assertTransaction(port);
        assertManyGets(port);
        assertScripts(port);
      }
      assertThat(new PlainHttp(cluster).status(0, "GET", "/get?key=n", "", "")).isEqualTo(200);
      int leader = cluster.awaitLeader("data-0");
      killUnderClients(cluster, leader, ports);
      int other = ports.get((leader + 1) % ports.size());
      Await.until(
          "another node leads",
          LIMIT,
          () -> RespClient.askOnce(other, "SET", "after", "1").equals("+OK\r\n"),
          cluster::logs);
      assertThat(
              RespClient.askOnce(
                  other, "EVALSHA", LockScript.digest(Bytes.utf8(COUNT)), "1", "runs"))
          .isEqualTo(":10\r\n");
      assertThat(RespClient.askOnce(other, "GET", "n")).isEqualTo("$1\r\n6\r\n");
      assertWipedNodeDeniesNothing(cluster, leader, ports.get(leader));
    }
  }

  /** With the others gone, it cannot learn the feature level, and must not assume the first. */
  private static void assertWipedNodeDeniesNothing(ProcessCluster cluster, int node, int port)
      throws Exception {
    cluster.kill((node + 1) % cluster.size());
    cluster.kill((node + 2) % cluster.size());
    cluster.wipe(node);
    cluster.launch(node);
    Await.until(
        "the port is open",
        LIMIT,
        () -> !RespClient.askOnce(port, "PING").isEmpty(),
        cluster::logs);
    assertThat(
            RespClient.askOnce(port, "EVALSHA", LockScript.digest(Bytes.utf8(COUNT)), "1", "runs"))
        .startsWith("-CLUSTERDOWN");
    assertThat(RespClient.askOnce(port, "SELECT", "1")).isEqualTo("+OK\r\n");
  }

  /** Real clients work before and after: at another node, and by Sentinel at the one that dies. */
  private void killUnderClients(ProcessCluster cluster, int leader, List<Integer> ports)
      throws Exception {
    List<Integer> leaderFirst = new ArrayList<>(ports);
    Collections.rotate(leaderFirst, -leader);
    try (JedisClients jedis = new JedisClients(leaderFirst);
        RedisClientPrograms programs = new RedisClientPrograms(directory)) {
      jedis.use();
      programs.start(leaderFirst);
      assertThat(cluster.awaitLeader("data-0")).isEqualTo(leader);
      cluster.kill(leader);
      programs.goOn();
      jedis.assertSurvived();
      programs.assertSurvived();
    }
  }

  /** Calls that are sent at once: each read sees the writes before it. */
  private static void assertPipeline(int port) throws IOException {
    try (RespClient client = new RespClient(port)) {
      String before = client.ask("GET", "n");
      long last = before.startsWith("$-1") ? 0 : Long.parseLong(before.split("\r\n")[1]);
      client.send("INCR n\r\nINCR n\r\nGET n\r\nGETDEL k\r\nSET k v\r\nGETDEL k\r\nGET k\r\n");
      assertThat(client.reply()).isEqualTo(":" + (last + 1) + "\r\n");
      assertThat(client.reply()).isEqualTo(":" + (last + 2) + "\r\n");
      assertThat(client.reply()).isEqualTo("$1\r\n" + (last + 2) + "\r\n");
      assertThat(client.reply()).isEqualTo("$-1\r\n");
      assertThat(client.reply()).isEqualTo("+OK\r\n");
      assertThat(client.reply()).isEqualTo("$1\r\nv\r\n");
      assertThat(client.reply()).isEqualTo("$-1\r\n");
    }
  }

  /**
   * Scripts in a pipeline share an entry of the log with their neighbours, and keep their order.
   */
  private static void assertScripts(int port) throws IOException {
    try (RespClient client = new RespClient(port)) {
      String count = RespClient.request("EVAL", COUNT, "1", "runs");
      long before = Long.parseLong(client.send(count).reply().substring(1).strip());
      client.send(count + "INCR runs\r\n");
      client.send(RespClient.request("EVAL", "redis.call('del','runs') string.rep('x',1e9)", "0"));
      client.send(
          RespClient.request("EVAL_RO", "return redis.call('get','runs') + 0", "1", "runs"));
      assertThat(client.reply()).isEqualTo(":" + (before + 1) + "\r\n");
      assertThat(client.reply()).isEqualTo(":" + (before + 2) + "\r\n");
      assertThat(client.reply()).startsWith("-ERR the script exceeded its limit");
      assertThat(client.reply()).isEqualTo(":" + (before + 2) + "\r\n");
    }
  }

  /** The leader answers them by a way of its own, which must give what the others give. */
  private static void assertManyGets(int port) throws IOException {
    String value = "v".repeat(10_000);
    try (RespClient client = new RespClient(port)) {
      client.ask("SET", "long", value);
      client.ask("HSET", "object", "f", "v");
      client.send("GET long\r\nGET absent\r\nGET object\r\n".repeat(20));
      for (int i = 0; i < 20; i++) {
        assertThat(client.reply()).isEqualTo("$10000\r\n" + value + "\r\n");
        assertThat(client.reply()).isEqualTo("$-1\r\n");
        assertThat(client.reply()).startsWith("-WRONGTYPE");
      }
      client.send(
          "MGET" + " long absent object".repeat(40) + "\r\nHGETALL object\r\nHGETALL long\r\n");
      assertThat(client.reply())
          .isEqualTo("*120\r\n" + ("$10000\r\n" + value + "\r\n$-1\r\n$-1\r\n").repeat(40));
      assertThat(client.reply()).isEqualTo("*2\r\n$1\r\nf\r\n$1\r\nv\r\n");
      assertThat(client.reply()).startsWith("-WRONGTYPE");
    }
  }

  /** Through any node; the second one only reads, so it is no command of the log. */
  private static void assertTransaction(int port) throws IOException {
    try (RespClient client = new RespClient(port)) {
      client.send("SET t 1\r\nWATCH t\r\nMULTI\r\nINCR t\r\nHSET h f v\r\nDEL h\r\nEXEC\r\n");
      client.send("WATCH t\r\nMULTI\r\nGET t\r\nHGETALL h\r\nEXEC\r\n");
      client.send("WATCH t\r\nSET t 1\r\nMULTI\r\nGET t\r\nEXEC\r\n").endInput();
      assertThat(client.rest().replace("+QUEUED\r\n", "").replace("+OK\r\n", ""))
          .isEqualTo("*3\r\n:2\r\n:1\r\n:1\r\n*2\r\n$1\r\n2\r\n*0\r\n*-1\r\n");
    }
  }
}
