package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the Redis clients of a node go when it stops, and when it has no majority. */
@Tag("cluster")
@Tag("long")
class LettingGoTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final List<Integer> redis = FreePorts.take(3);
  private final List<Integer> sentinels = FreePorts.take(3);
  private Cluster cluster;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    ClusterSpec spec =
        ClusterSpec.threeNodes()
            .with("raft.prefer-leader", "false")
            .with("node.drain-delay", "4s")
            .with("redis.announce-host", "outside.test");
    for (int i = 0; i < 3; i++) {
      spec =
          spec.withEnvironment(
              i,
              Map.of(
                  "RAFTWOOD_REDIS_PORT", redis.get(i).toString(),
                  "RAFTWOOD_REDIS_SENTINEL_PORT", sentinels.get(i).toString(),
                  "RAFTWOOD_REDIS_ANNOUNCE_PORT", Integer.toString(1000 + i)));
    }
    cluster = EmbeddedCluster.start(spec, directory);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void theMasterStopsAndTheLastNodeLetsGo() throws Exception {
    await("one master", () -> master(0) == master(1) && master(1) == master(2));
    int first = master(0);
    int last = (first + 1) % 3;
    try (RespClient worker = new RespClient(redis.get(last));
        RespClient subscriber = new RespClient(redis.get(last));
        RespClient pooled = new RespClient(redis.get(last))) {
      subscriber.ask("SUBSCRIBE", "news");
      worker.send("BRPOP jobs 0\r\n");
      stopMaster(first, last);
      assertThat(RespClient.askOnce(redis.get(last), "LPUSH", "jobs", "a")).isEqualTo(":1\r\n");
      assertThat(worker.reply()).isEqualTo(RespClient.request("jobs", "a"));

      worker.send("BRPOP jobs 0\r\n");
      cluster.stop((first + 2) % 3);
      await(
          "CLUSTERDOWN",
          () -> RespClient.askOnce(redis.get(last), "PING").startsWith("-CLUSTERDOWN"));
      assertThat(List.of(worker.rest(), subscriber.rest(), pooled.rest())).containsOnly("");
    }
    try (RespClient worker = new RespClient(redis.get(last));
        RespClient subscriber = new RespClient(redis.get(last))) {
      assertThat(worker.send("BRPOP jobs 1\r\n").rest()).isEmpty();
      assertThat(subscriber.send("SUBSCRIBE news\r\n").rest()).doesNotContain("subscribe");
    }
    assertThat(new PlainHttp(cluster).status(last, "GET", "/livez", "", "")).isEqualTo(200);

    cluster.start(first);
    await(
        "the node is back",
        () ->
            RespClient.askOnce(redis.get(last), "PING").equals("+PONG\r\n")
                && master(last) == master(first));
  }

  /**
   * The master serves only for a moment after the switch. So the requests that must fall into it
   * are sent at once, none waits for another's commit, and none is the first of its kind in this
   * JVM.
   */
  private void stopMaster(int master, int other) throws Exception {
    try (RespClient listener = new RespClient(sentinels.get(other));
        RespClient client = new RespClient(redis.get(master))) {
      listener.ask("SUBSCRIBE", "+switch-master");
      PlainHttp http = new PlainHttp(cluster);
      assertThat(client.ask("INCR", "n")).isEqualTo(":1\r\n");
      assertThat(http.status(master, "POST", "/redis", "", "GET n")).isEqualTo(200);
      FutureTask<Integer> stop = begin(() -> cluster.stop(master));
      assertThat(listener.reply())
          .contains("mymaster outside.test " + (1000 + master) + " outside.test");
      client.send("INCR n\r\n");
      FutureTask<Integer> ready = begin(() -> http.status(master, "GET", "/readyz", "", ""));
      assertThat(http.status(master, "POST", "/redis", "", "GET n")).isEqualTo(200);
      assertThat(ready.get()).isEqualTo(503);
      assertThat(client.reply()).isEqualTo(":2\r\n");
      assertThat(client.rest()).isEmpty();
      assertThat(stop.get()).isZero();
      assertThat(master(other)).isNotEqualTo(master);
    }
  }

  private static FutureTask<Integer> begin(Callable<Integer> call) {
    FutureTask<Integer> task = new FutureTask<>(call);
    new Thread(task).start();
    return task;
  }

  private int master(int node) throws IOException {
    List<String> reply =
        RespClient.askOnce(sentinels.get(node), "SENTINEL", "get-master-addr-by-name", "mymaster")
            .lines()
            .toList();
    return Integer.parseInt(reply.get(4)) - 1000;
  }

  private void await(String what, Await.Condition condition) {
    Await.until(what, LIMIT, condition, cluster::logs);
  }
}
