package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.server.warmup.WarmUp;
import java.io.IOException;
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

  @TempDir Path directory;

  /** The first node warms up; the others are warm from the start. */
  @Test
  void aColdNodeIsSparedAndLeavesNothingBehind() throws Exception {
    int redisPort = FreePorts.take(1).get(0);
    Map<String, String> withRedis = new HashMap<>(WARMS_UP);
    withRedis.put("RAFTWOOD_REDIS_PORT", Integer.toString(redisPort));
    ClusterSpec spec =
        ClusterSpec.calm().with("raft.prefer-leader", "false").withEnvironment(0, withRedis);
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory)) {
      PlainHttp http = new PlainHttp(cluster);
      Path scratch = cluster.node(0).data().resolve(WarmUp.DIRECTORY);
      Await.until("the warm-up ends", LIMIT, () -> warmUps(cluster) == 1, cluster::logs);
      assertRedisWasWarmedUnseen(cluster, redisPort);
      cluster.stop(0);
      assertThat(scratch).doesNotExist();
      Files.createDirectories(scratch.resolve("leader/log"));
      Files.writeString(scratch.resolve("leader/log/0000000001.seg"), "left by a killed node");
      int leader = cluster.awaitLeader("data-0", 0);

      cluster.launch(0);
      Await.until("the node has caught up", LIMIT, () -> isCurrent(http), cluster::logs);
      assertThat(http.status(0, "PUT", "/put?key=k", "", "served while cold")).isEqualTo(200);
      cluster.stop(leader);
      boolean coldLeads = cluster.awaitLeader("data-0", leader) == 0;
      assertThat(coldLeads && warmUps(cluster) == 1).as("leads before it is warm").isFalse();

      cluster.awaitReady(0);
      assertThat(warmUps(cluster)).as(cluster::logs).isEqualTo(2);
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

  private static void assertRedisWasWarmedUnseen(ProcessCluster cluster, int port)
      throws IOException {
    assertThat(lines(cluster, DONE).get(0)).containsPattern("[1-9]\\d{3,} Redis commands");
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
