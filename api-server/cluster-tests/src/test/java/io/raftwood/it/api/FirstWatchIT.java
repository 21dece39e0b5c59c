package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The watch buffers of a cluster before and after its first watcher. */
class FirstWatchIT {
  private static final String GROUP = "data-0";
  private static final int BATCH = 1000;
  private static final int CHANGES = 50_000;
  private static final String PUT =
      "{\"call\":\"put\",\"key\":\"%s\",\"val\":\"" + "v".repeat(95) + "\"}\n";

  @TempDir Path directory;

  @Test
  void aWatcherWhoseNodeDiesResumesAtAnother() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(ClusterSpec.calm(), directory)) {
      PlainHttp http = new PlainHttp(cluster);
      int leader = cluster.awaitLeader(GROUP);
      int dying = (leader + 1) % 3;
      int other = (leader + 2) % 3;
      change(http, leader, "early", 10_000);
      assertThat(kept(http, leader)).isBetween(1.0, 7_000.0);

      String first = http.ask(dying, "GET", "/watch?key=later&wait=0s", "", "").text();
      cluster.kill(dying);
      change(http, leader, "later", CHANGES);

      String target = "/watch?key=later&from=" + JSON.parseObject(first).getString("cursor");
      assertThat(versions(cluster.node(other).httpPort(), target))
          .isEqualTo(IntStream.rangeClosed(1, CHANGES).boxed().toList());
      assertThat(List.of(kept(http, leader), kept(http, other))).allMatch(all -> all >= CHANGES);
    }
  }

  @Test
  void theWatchOfAMissingRedisKeyCountsAsAWatcher() throws Exception {
    int port = FreePorts.take(1).getFirst();
    ClusterSpec spec = ClusterSpec.calm().withNodes(1).with("redis.port", Integer.toString(port));
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory);
        RespClient redis = new RespClient(port)) {
      assertThat(redis.ask("WATCH", "missing")).contains("OK");

      PlainHttp http = new PlainHttp(cluster);
      change(http, 0, "other", 10_000);

      assertThat(kept(http, 0)).isGreaterThanOrEqualTo(10_000);
    }
  }

  private static void change(PlainHttp http, int node, String key, int count) throws IOException {
    for (int done = 0; done < count; done += BATCH) {
      String batch = PUT.formatted(key).repeat(BATCH);
      assertThat(http.ask(node, "POST", "/batch", "", batch).text().lines())
          .hasSize(BATCH)
          .allMatch(response -> response.startsWith("{\"status\":200"));
    }
  }

  private static double kept(PlainHttp http, int node) throws IOException {
    String name = "raftwood_changes_kept{group=\"" + GROUP + "\"} ";
    return http.ask(node, "GET", "/metrics", "", "")
        .text()
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .sum();
  }

  private static List<Integer> versions(int port, String target) throws IOException {
    URLConnection watch = URI.create("http://127.0.0.1:" + port + target).toURL().openConnection();
    watch.setReadTimeout((int) ProcessCluster.READY_LIMIT.toMillis());
    try (var in = new InputStreamReader(watch.getInputStream(), StandardCharsets.UTF_8)) {
      return new BufferedReader(in)
          .lines()
          .filter(line -> !line.contains("\"progress\""))
          .limit(CHANGES)
          .map(line -> JSON.parseObject(line).getInteger("ver"))
          .toList();
    }
  }
}
