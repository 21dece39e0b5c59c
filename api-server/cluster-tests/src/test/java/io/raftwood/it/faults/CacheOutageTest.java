package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.workload.CacheWrites;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One node is down, and a second has come back without its cache: data has a majority, the cache
 * none.
 */
@Tag("cluster")
@Tag("long")
class CacheOutageTest {
  private CacheFiles memory;
  private Cluster cluster;
  private int redisPort;

  @BeforeEach
  void loseTheMajorityOfTheCache(@TempDir Path directory) throws Exception {
    memory = CacheFiles.create(directory);
    redisPort = FreePorts.take(1).get(0);
    Map<String, String> redis = Map.of("RAFTWOOD_REDIS_PORT", Integer.toString(redisPort));
    cluster =
        EmbeddedCluster.start(
            memory.in(ClusterSpec.threeNodes()).withEnvironment(1, redis), directory);
    new CacheWrites(cluster).awaitWhole();
    cluster.stop(2);
    cluster.stop(1);
    memory.forget(cluster.node(1));
    await("no leader of the cache", () -> !ask(0, "GET", "/admin/cache").text().contains("leader"));
    cluster.launch(1);
    await("a write of data", () -> ask(1, "POST", "/put?key=data&val=v").status() == 200);
  }

  @AfterEach
  void stop() throws IOException {
    try (CacheFiles files = memory) {
      cluster.close();
    }
  }

  @Test
  void sentinelIgnoresTheCacheAndAResetStartsItAnew() throws Exception {
    CommandsHere commands = new CommandsHere(cluster);
    // Only a node that has never seen the cache with a leader fails the plain probe for it.
    await(
        "a master while the cache keeps the node from being ready",
        () -> namesMaster() && ask(1, "GET", "/readyz").text().contains("[-]raft-leader:cache-"));
    assertThat(commands.run("admin cache reset", "no\n").exitCode()).isEqualTo(1);
    assertThat(commands.run("admin cache").ok()).contains("epoch 1, without a leader");

    assertThat(commands.run("admin cache reset", "yes\n").ok()).contains("epoch 2, led by");

    await("a write to the cache", () -> ask(1, "POST", "/cache/put?key=k&val=v").status() == 200);
    assertThat(ask(0, "POST", "/admin/cache/reset?epoch=1").text()).contains("\"emptied\":false");
    cluster.start(2);
    new CacheWrites(cluster).awaitWhole();
    assertThat(ask(2, "GET", "/cache/get?key=k").text()).isEqualTo("v");

    assertThat(commands.run("admin cache reset --yes").ok()).contains("epoch 3, led by");

    assertThat(ask(0, "POST", "/db/3/cache/put?key=k&val=v").header("Error").orElse(""))
        .as("a new epoch begins at the first level")
        .doesNotContain("level-too-low");

    new CacheWrites(cluster).awaitWhole();
    assertThat(ask(0, "GET", "/cache/get?key=k").status()).isEqualTo(404);
    assertThat(ask(0, "GET", "/get?key=data").text()).isEqualTo("v");
  }

  @Test
  @Tag("release")
  void theNodesGetReadyWithAnAlarmAndTheCacheReturnsWithTheThird() throws Exception {
    for (int node : List.of(0, 1)) {
      await("the alarm", () -> ask(node, "GET", "/readyz?verbose").text().contains("[!]cache:"));
      await("a ready voter", () -> ask(node, "GET", "/readyz?voter").status() == 200);
    }
    assertThat(ask(0, "POST", "/cache/put?key=k&val=v").header("Error")).contains("no-quorum");

    cluster.start(2);

    await("the old cache", () -> ask(1, "GET", "/cache/get?key=probe0").status() == 200);
    await("no alarm", () -> !ask(0, "GET", "/readyz?verbose").text().contains("[!]cache"));
  }

  private boolean namesMaster() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), redisPort)) {
      String question = "SENTINEL get-master-addr-by-name mymaster\r\n";
      socket.getOutputStream().write(question.getBytes(StandardCharsets.UTF_8));
      InputStreamReader in = new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8);
      return "*2".equals(new BufferedReader(in).readLine());
    }
  }

  private void await(String what, Await.Condition condition) {
    Await.until(what, Cluster.READY_LIMIT, condition, cluster::logs);
  }

  private HttpReply ask(int node, String method, String target) throws IOException {
    return new PlainHttp(cluster).ask(node, method, target, "", "");
  }
}
