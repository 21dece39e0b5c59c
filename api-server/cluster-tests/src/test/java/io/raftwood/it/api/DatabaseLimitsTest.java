package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.RespClient;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.Splits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits on three nodes with two data groups, as operators and clients meet them. */
@Tag("cluster")
@Tag("long")
class DatabaseLimitsTest {
  private static final String VALUE = "v".repeat(1000);
  private static final String OK = "+OK\r\n";

  private static Cluster cluster;
  private static List<Integer> ports;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    ports = FreePorts.take(3);
    ClusterSpec spec = ClusterSpec.calm().withDataGroups(2).with("history.retention", "1h");
    for (int node = 0; node < ports.size(); node++) {
      spec = spec.withEnvironment(node, Map.of("RAFTWOOD_REDIS_PORT", "" + ports.get(node)));
    }
    cluster = EmbeddedCluster.start(spec, directory);
    new Splits(cluster).spread(1, 3);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void aCacheKeepsItsSizeAndWhatAnyNodeReadsAlsoAfterASplit() throws Exception {
    assertThat(run("limit 1 1MiB --policy allkeys-lru").out())
        .isEqualTo("database 1 is limited to 1.0 MiB with allkeys-lru\n");
    try (RespClient first = connect(0, 1);
        RespClient second = connect(1, 1);
        RespClient third = connect(2, 1)) {
      List<RespClient> nodes = List.of(first, second, third);
      for (int i = 0; i < 30; i++) {
        first.ask("SET", i + ":hot", "v");
      }
      for (int batch = 0; batch < 24; batch++) {
        if (batch == 14) {
          new Splits(cluster).at(256);
        }
        for (int i = 0; i < 30; i++) {
          assertThat(nodes.get(i % 3).ask("GET", i + ":hot")).isEqualTo("$1\r\nv\r\n");
        }
        for (int i = 0; i < 20; i++) {
          assertThat(first.ask("SET", (20 * batch + i) + ":cold", VALUE.repeat(5))).isEqualTo(OK);
        }
        Await.until("the excess is evicted", Cluster.READY_LIMIT, () -> bytes(1) <= 1 << 20);
      }
      assertThat(bytes(1)).isGreaterThan(768 << 10);
      assertThat(third.ask("INFO"))
          .contains("maxmemory:1048576", "maxmemory_policy:allkeys-lru")
          .containsPattern("evicted_keys:[1-9]");
      assertThat(third.ask("CONFIG", "GET", "maxmemory*")).contains("1048576", "allkeys-lru");
      third.ask("SELECT", "9");
      assertThat(third.ask("INFO", "memory"))
          .contains("maxmemory:0", "maxmemory_policy:noeviction");
    }
    assertThat(
            new PlainHttp(cluster)
                .ask(cluster.leader("data-1").orElseThrow(), "GET", "/metrics", "", "")
                .text())
        .contains(
            "raftwood_database_limit_bytes{database=\"1\",policy=\"allkeys-lru\"} 1048576",
            "raftwood_database_bytes{database=\"1\",group=\"data-1\"}",
            "raftwood_database_evicted_keys_total{database=\"1\"}");
    new CommandsHere(cluster).run("admin check").ok();
  }

  @Test
  void aLowerLimitNeedsForceAndTellsSubscribersAndTrackers() throws IOException {
    try (RespClient tracker = connect(1, 2);
        RespClient subscriber = connect(2, 2)) {
      tracker.ask("SET", "only", VALUE.repeat(3));
      tracker.ask("HELLO", "3");
      tracker.ask("CLIENT", "TRACKING", "ON");
      tracker.ask("GET", "only");
      subscriber.ask("SUBSCRIBE", "__keyevent@2__:evicted");
      CliRun refused = run("limit 2 1KiB --policy allkeys-lru");
      assertThat(refused.err()).contains("1.9 KiB would be evicted", "--force");
      assertThat(refused.exitCode()).isEqualTo(5);
      assertThat(run("limit 2 1KiB --policy allkeys-lru --force").exitCode()).isZero();
      assertThat(subscriber.reply()).contains("evicted", "only");
      assertThat(tracker.reply()).contains("invalidate", "only");
    }
  }

  @Test
  void aFullDatabaseRefusesAPipelinesPushesInOrderUntilItsLimitIsLifted() throws IOException {
    try (RespClient client = connect(0, 3)) {
      client.ask("RPUSH", "queue", VALUE, VALUE);
      run("limit 3 1KiB --policy noeviction --force");
      Await.until(
          "a refusal",
          Cluster.READY_LIMIT,
          () -> client.ask("RPUSH", "queue", "j").startsWith("-OOM"));
      client.send("DEL k\r\nSET k v\r\nRPUSH queue j\r\nDEL k\r\nEXISTS k\r\n");
      for (String reply : List.of(":0", OK, "-OOM", ":1", ":0")) {
        assertThat(client.reply()).startsWith(reply);
      }
      assertThat(run("limit 3 none").out()).isEqualTo("database 3 has no limit\n");
      assertThat(client.ask("RPUSH", "queue", "j")).startsWith(":");
    }
  }

  @Test
  void tablesAndTreesFillADatabaseWhoseHttpWritesAreThenRefused() throws IOException {
    assertThat(error("put?key=k&val=v", "")).isEmpty();
    assertThat(error("hset?tb=orders&key=f", VALUE.repeat(2))).isEmpty();
    assertThat(error("dt/create", "tree_id=oak")).isEmpty();
    assertThat(error("dt/insert", "tree_id=oak&key=e&value=" + VALUE)).isEmpty();
    CommandsHere commands = new CommandsHere(cluster);
    assertThat(bytes(7)).isEqualTo(2 + 2001 + 1004);
    assertThat(commands.run("admin databases").ok())
        .containsPattern("7 +tables +- +1 +2.0 KiB\n7 +trees +1 +1 +1004.0 B");
    assertThat(commands.run("admin top sizes --db 7").ok())
        .containsPattern("TABLE\n2.0 KiB .* 7 +orders\n")
        .containsPattern("TREE\n1004.0 B .* 7 +oak\n")
        .contains("keys: 1, tables: 1 (2.0 KiB), trees: 1 (1004.0 B), size: 2.9 KiB");

    assertThat(run("limit 7 2KiB --policy allkeys-lru").err()).contains("never evicted");
    assertThat(run("limit 7 2KiB --policy allkeys-lru --force").exitCode()).isZero();
    Await.until(
        "a refusal",
        Cluster.READY_LIMIT,
        () -> error("put?key=k&val=v", "").equals("database-full"));
    String lines =
        "{\"call\":\"put\",\"key\":\"k\",\"val\":\"w\"}\n" + "{\"call\":\"del\",\"key\":\"k\"}";
    assertThat(
            List.of(
                error("sadd?tb=s", "m"),
                error("dt/insert", "tree_id=oak&key=f&value=v"),
                error("dt/put", "tree_id=oak&key=f&value=v"),
                error("dt/load?tree_id=oak", "f\tv\n"),
                error("txn", lines),
                error("batch?atomic=true", lines)))
        .containsOnly("database-full");
    assertThat(errorIfPresent("put?key=k&val=w")).isEqualTo("database-full");
    assertThat(errorIfPresent("del?key=none")).isEqualTo("precondition-failed");
    assertThat(ask("get?key=k", "").text()).isEqualTo("v");
    assertThat(ask("batch", lines).text().lines())
        .satisfiesExactly(
            put -> assertThat(put).contains("database-full"),
            del -> assertThat(del).contains("\"status\":200"));
    assertThat(error("dt/delrange", "tree_id=oak&prefix=f")).isEmpty();
    assertThat(error("expire?key=none&expires-in=60", "")).isEqualTo("not-found");
    assertThat(error("delrange?prefix=none", "")).isEmpty();
    assertThat(error("dt/drop", "tree_id=oak")).isEmpty();
    Await.until("room", Cluster.READY_LIMIT, () -> error("put?key=k&val=v", "").isEmpty());
  }

  private static String errorIfPresent(String call) throws IOException {
    List<HttpReply.Header> present = List.of(new HttpReply.Header("If-Match", "*"));
    try (HustdbClient client = cluster.client(1, Cluster.READY_LIMIT)) {
      return client
          .request("POST", "/db/7/" + call, present, new byte[0])
          .header("Error")
          .orElse("");
    }
  }

  private static HttpReply ask(String call, String body) throws IOException {
    List<HttpReply.Header> form =
        List.of(new HttpReply.Header("Content-Type", "application/x-www-form-urlencoded"));
    try (HustdbClient client = cluster.client(1, Cluster.READY_LIMIT)) {
      return client.request("POST", "/db/7/" + call, form, body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static String error(String call, String body) throws IOException {
    return ask(call, body).header("Error").orElse("");
  }

  @Test
  void aValueAboveTheLimitIsRefusedInEveryGroupUntilTheLimitIsLifted() throws IOException {
    try (RespClient client = connect(2, 6)) {
      for (String limit : List.of("1KiB --policy allkeys-lru", "none")) {
        assertThat(run("limit 6 " + limit).exitCode()).isZero();
        for (int i = 0; i < 8; i++) {
          assertThat(client.ask("SET", i + ":large", VALUE.repeat(2)))
              .startsWith(limit.equals("none") ? OK : "-OOM");
        }
      }
    }
  }

  @Test
  void databaseZeroMayEvictUntilHustdbWritesAKey() throws IOException {
    assertThat(run("limit 0 1GiB --policy allkeys-lru").exitCode()).isZero();
    new CommandsHere(cluster).run("kv put key value").ok();
    assertThat(run("limit 0 2GiB --policy allkeys-lru --force").err())
        .contains("only where it may be flushed");
    assertThat(run("limit 0 2GiB --policy noeviction").exitCode()).isZero();
  }

  @Test
  void aBackupOfThePastLacksTheLimitsOfToday(@TempDir Path directory) {
    CommandsHere commands = new CommandsHere(cluster);
    Path file = directory.resolve("past");
    commands.run("admin databases limit 5 1KiB --policy allkeys-lru").ok();

    Await.until(
        "history in all groups",
        Cluster.READY_LIMIT,
        () -> commands.run("backup save " + file + " --at 0s").exitCode() == 0);

    assertThat(commands.run("backup inspect " + file).ok()).doesNotContain("allkeys-lru");
  }

  @Test
  void badLimitsAreRefused() throws IOException {
    for (String bad :
        List.of(
            "16 none",
            "4 1GiB",
            "4 1GiB --policy lfu",
            "4 0 --policy noeviction",
            "4 much --policy noeviction",
            "4 none --policy allkeys-lru")) {
      assertThat(run("limit " + bad).exitCode()).as(bad).isEqualTo(ExitCode.USAGE);
    }
    for (String bad :
        List.of("", "-1&policy=noeviction", "9", "9&policy=lfu", "0&policy=allkeys-lru")) {
      assertThat(
              new PlainHttp(cluster)
                  .ask(0, "POST", "/admin/databases/limit?database=4&limit=" + bad, "", "")
                  .status())
          .as(bad)
          .isEqualTo(400);
    }
  }

  private static long bytes(int database) throws IOException {
    return JSON
        .parseObject(new PlainHttp(cluster).ask(0, "GET", "/admin/databases", "", "").text())
        .getList("databases", JSONObject.class)
        .stream()
        .filter(one -> one.getIntValue("database") == database)
        .mapToLong(one -> one.getLongValue("bytes"))
        .sum();
  }

  private static RespClient connect(int node, int database) throws IOException {
    RespClient client = new RespClient(ports.get(node));
    client.ask("SELECT", "" + database);
    return client;
  }

  private static CliRun run(String words) {
    return CliRun.of(
        ("admin databases " + words + " -e 127.0.0.1:" + cluster.node(0).http().getPort())
            .split(" "));
  }
}
