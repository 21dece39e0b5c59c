package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.Splits;
import io.raftwood.it.TestSettings;
import io.raftwood.it.workload.ModelWorkload;
import io.raftwood.it.workload.RecordSteps;
import io.raftwood.it.workload.TreeWorkload;
import io.raftwood.it.workload.Workloads;
import io.raftwood.slot.Slot;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Groups split while they serve. The tests share a cluster, and each cuts at slots of its own. */
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class SplitTest {
  private static final int OPERATIONS = 4_000;

  private static Cluster cluster;
  private static Splits splits;
  private static List<Integer> redisPorts;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    ClusterSpec spec = ClusterSpec.calm();
    redisPorts = FreePorts.take(spec.nodes());
    for (int i = 0; i < spec.nodes(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", redisPorts.get(i).toString()));
    }
    cluster = EmbeddedCluster.start(spec, directory);
    splits = new Splits(cluster);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  @Order(1)
  void everyResponseIsRightWhileAGroupAndItsChildSplit() throws Exception {
    try (Workloads workloads =
        new Workloads(
            cluster,
            new TreeWorkload(cluster),
            new ModelWorkload(
                cluster, RecordSteps.SPLITTING, OPERATIONS, TestSettings.seed("split")))) {
      workloads.start(0.1);
      workloads.continueTo(0.55);
      splits.at(512);
      workloads.continueTo(1);
      splits.at(768);
      workloads.stopAndVerify();
    }
    assertThat(cluster.awaitEqualReplicas()).hasSize(5);
  }

  @Test
  @Order(5)
  void watchersSubscribersAndBlockedClientsFollowTheirKey() throws Exception {
    String key = "zz";
    PlainHttp http = new PlainHttp(cluster);
    String watch = "/watch?kind=object&key=" + key;
    String cursor =
        JSON.parseObject(http.ask(0, "GET", watch + "&wait=0s", "", "").text()).getString("cursor");
    try (RespClient producer = redisAt(0);
        RespClient subscriber = redisAt(1);
        RespClient worker = redisAt(2)) {
      subscriber.ask("SUBSCRIBE", "__keyspace@0__:" + key);
      worker.send(RespClient.request("BLPOP", key, "0"));
      splits.at(Slot.of(Bytes.utf8(key)));
      producer.ask("RPUSH", key, "job");
      assertThat(worker.reply()).isEqualTo(RespClient.request(key, "job"));
      assertThat(subscriber.reply()).contains("rpush");
      assertThat(subscriber.reply()).contains("lpop");
    }
    assertThat(http.ask(1, "GET", watch + "&wait=1m&from=" + cursor, "", "").text())
        .containsOnlyOnce("rpush");
  }

  @Test
  @Order(6)
  void aMissingKeyStaysWatchedInTheChild() throws Exception {
    try (RespClient quiet = redisAt(0);
        RespClient early = redisAt(1);
        RespClient late = redisAt(2);
        RespClient writer = redisAt(0)) {
      early.ask("WATCH", "vacant");
      writer.ask("SET", "vacant", "1");
      writer.ask("DEL", "vacant");
      quiet.ask("WATCH", "vacant");
      late.ask("WATCH", "vacant");
      splits.at(Slot.of(Bytes.utf8("vacant")));
      assertThat(executes(quiet)).isTrue();
      assertThat(executes(early)).isFalse();
      writer.ask("SET", "vacant", "1");
      writer.ask("DEL", "vacant");
      assertThat(executes(late)).isFalse();
    }
  }

  private static boolean executes(RespClient client) throws IOException {
    client.ask("MULTI");
    client.ask("DEL", "vacant");
    String reply = client.ask("EXEC");
    assertThat(reply).isIn("*1\r\n:0\r\n", "*-1\r\n");
    return reply.startsWith("*1");
  }

  private static RespClient redisAt(int node) throws IOException {
    return new RespClient(redisPorts.get(node));
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aSplitOutlivesItsCoordinatorAndLeavesNoSeed() throws Exception {
    int leader = cluster.awaitLeader("data-0");
    splits.begin(1);
    cluster.stop(leader);
    cluster.start(leader);
    splits.await(1);

    cluster.awaitEqualReplicas();
    for (int i = 0; i < cluster.size(); i++) {
      // A node deletes the seed after it has started the child.
      File seeds = cluster.node(i).data().resolve("seeds").toFile();
      Await.until(
          "no seed is left", Cluster.READY_LIMIT, () -> seeds.list().length == 0, cluster::logs);
    }
  }
}
