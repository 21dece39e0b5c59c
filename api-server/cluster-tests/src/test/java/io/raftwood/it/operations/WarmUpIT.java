package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.server.warmup.WarmUp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that warm up after their start. */
class WarmUpIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Map<String, String> WARMS_UP = Map.of(PackagedProgram.WARM_UP, "1m");
  private static final String DONE = "warmed up with";
  private static final String SEGMENT = "leader/log/0000000001.seg";

  @TempDir Path directory;

  /**
   * The first node warms up: with a Redis port until it is stopped, and then without one to the
   * end. The others are warm from the start.
   */
  @Test
  void aColdNodeIsSparedAndLeavesNothingBehind() throws Exception {
    int redisPort = FreePorts.take(1).get(0);
    Map<String, String> withRedis = new HashMap<>(WARMS_UP);
    withRedis.put("RAFTWOOD_REDIS_PORT", Integer.toString(redisPort));
    ClusterSpec spec = ClusterSpec.calm().with("raft.prefer-leader", "false");
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory)) {
      PlainHttp http = new PlainHttp(cluster);
      Path scratch = cluster.node(0).data().resolve(WarmUp.DIRECTORY);
      cluster.stop(0);
      cluster.launch(0, withRedis);
      Await.until(
          "each Redis command has run", LIMIT, () -> isInSecondPass(scratch), cluster::logs);
      Await.until("the node has caught up", LIMIT, () -> isCurrent(http), cluster::logs);
      assertRedisClientsAreUnseen(cluster, redisPort);
      cluster.stop(0);
      assertThat(scratch).doesNotExist();
      Files.createDirectories(scratch.resolve("leader/log"));
      Files.writeString(scratch.resolve(SEGMENT), "left by a killed node");
      int leader = cluster.awaitLeader("data-0", 0);

      cluster.launch(0, WARMS_UP);
      Await.until("the node has caught up", LIMIT, () -> isCurrent(http), cluster::logs);
      assertThat(http.status(0, "PUT", "/put?key=k", "", "served while cold")).isEqualTo(200);
      cluster.stop(leader);
      boolean coldLeads = cluster.awaitLeader("data-0", leader) == 0;
      assertThat(coldLeads && warmUps(cluster) == 1).as("leads before it is warm").isFalse();

      cluster.awaitReady(0);
      assertThat(warmUps(cluster)).as(cluster::logs).isEqualTo(2);
      assertThat(lines(cluster, DONE).get(1)).contains(" 0 Redis commands");
      Await.until("the scratch data is deleted", LIMIT, () -> Files.notExists(scratch));
      assertThat(http.ask(0, "GET", "/range?prefix=", "", "").text()).doesNotContain("scratch");
      assertThat(http.ask(0, "GET", "/metrics", "", "").text())
          .contains("raftwood_warming_up 0")
          .doesNotContain("group=\"warm-up\"");
      assertThat(cluster.node(0).logLines()).noneMatch(line -> line.contains(" ERROR "));
    }
  }

  @Test
  void aWarmUpThatFailsDoesNotKeepTheNodeFromServing() throws Exception {
    ClusterSpec spec =
        ClusterSpec.calm()
            .withNodes(1)
            .with("http.connections-per-address", "6") // fewer than the warm-up opens
            .withEnvironment(0, WARMS_UP);
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory)) {
      Await.until(
          "the warm-up ends",
          LIMIT,
          () -> lines(cluster, "the warm-up has ended early").size() == 1,
          cluster::logs);
      assertThat(new PlainHttp(cluster).status(0, "PUT", "/put?key=k", "", "v")).isEqualTo(200);
    }
  }

  /** Each pass over the Redis commands has its own hash tag, which shows in the scratch log. */
  private static boolean isInSecondPass(Path scratch) throws IOException {
    return Files.readString(scratch.resolve(SEGMENT), StandardCharsets.ISO_8859_1)
        .contains("{1-scratch}");
  }

  private static void assertRedisClientsAreUnseen(ProcessCluster cluster, int port)
      throws IOException {
    try (RespClient redis = new RespClient(port)) {
      assertThat(redis.ask("INFO", "everything"))
          .contains("total_connections_received:1\r", "connected_clients:1\r")
          .doesNotContain("cmdstat_evalsha", "db0:", "db1:");
    }
    assertThat(new PlainHttp(cluster).ask(0, "GET", "/metrics", "", "").text())
        .contains("raftwood_multi_slot_requests_total 0")
        .doesNotContain("evalsha");
  }

  /** Whether the first node is ready but for its warm-up. */
  private static boolean isCurrent(PlainHttp http) throws IOException {
    String checks = http.ask(0, "GET", "/readyz", "", "").text();
    return checks.lines().filter(line -> line.startsWith("[-]")).allMatch(l -> l.contains("warm"));
  }

  private static int warmUps(ProcessCluster cluster) {
    return lines(cluster, DONE).size();
  }

  private static List<String> lines(ProcessCluster cluster, String part) {
    return cluster.node(0).logLines().stream().filter(line -> line.contains(part)).toList();
  }
}
