package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cli.CliRun;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.Splits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Hash tags and pins in a new cluster of two groups. The name {zz}1 has the slot 399, and its tag
 * 832.
 */
@Tag("cluster")
@Tag("long")
class HashTagsTest {
  private static Cluster cluster;
  private static RespClient redis;
  private static int port;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    port = FreePorts.take(1).get(0);
    cluster =
        EmbeddedCluster.start(
            ClusterSpec.calm()
                .withDataGroups(2)
                .withEnvironment(2, Map.of("RAFTWOOD_REDIS_PORT", "" + port)),
            directory);
    new Splits(cluster).spread(3, 4, 5, 6);
    // A script that is applied during a change of leader may be counted twice, or not at all.
    redis = new RespClient(port);
    assertThat(redis.ask("MSET", "zz", "1", "{zz}1", "2")).isEqualTo("+OK\r\n");
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
    redis.close();
  }

  @AfterEach
  void clear() throws IOException {
    redis.ask("DEL", "a", "zz", "{zz}1");
    assertThat(run("admin hash-tags on").out()).isEqualTo("hash tags are on\n");
  }

  @Test
  void theRuleChangesOnlyIfNoNameChangesItsGroup() throws IOException {
    redis.ask("SET", "{zz}1", "v");
    CliRun refused = run("admin hash-tags off --force");
    assertThat(refused.exitCode()).isEqualTo(5);
    assertThat(refused.err()).contains("hash tags stay on: data-1: the key '{zz}1'");
    assertThat(redis.ask("RENAME", "{zz}1", "zz")).isEqualTo("+OK\r\n");
    assertThat(run("admin hash-tags off --force").out()).isEqualTo("hash tags are off\n");
    assertThat(redis.ask("RENAME", "zz", "{zz}1")).startsWith("-CROSSSLOT");
  }

  @Test
  void tagsStayOnForTheRequestsThatNeedThemUnlessForced() throws IOException {
    redis.ask("DEL", "{zz}1");
    assertThat(run("admin databases pin 7").exitCode()).isZero();
    guard(" clear");
    redis.ask("SINTER", "{zz}1", "{zz}2");
    redis.ask("SUNION", "m", "p");
    try (RespClient pinned = inDatabase(7)) {
      pinned.ask("SDIFF", "{zz}1", "{zz}2");
    }
    CliRun off = run("admin hash-tags off");
    String state = run("admin hash-tags").out();
    CliRun forced = run("admin hash-tags off --force");
    guard(" clear");
    run("admin databases unpin 7");

    assertThat(off.exitCode()).isEqualTo(5);
    assertThat(off.err()).contains("--force", "sinter (1)").doesNotContain("sunion", "sdiff");
    assertThat(state).isEqualTo("hash tags are on\n");
    assertThat(forced.out()).isEqualTo("hash tags are off\n");
  }

  @Test
  void noWriteIsLostWhileTheRuleChanges() throws IOException {
    redis.ask("DEL", "{zz}1");
    CompletableFuture<Void> changes =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 3; i++) {
                run("admin hash-tags off --force");
                run("admin hash-tags on");
              }
            },
            Thread.ofPlatform().daemon()::start);
    while (!changes.isDone()) {
      assertThat(redis.ask("INCR", "{zz}1")).isEqualTo(":1\r\n");
      assertThat(redis.ask("DEL", "{zz}1")).isEqualTo(":1\r\n");
      assertThat(redis.ask("MSET", "a", "1", "b", "1")).isEqualTo("+OK\r\n");
    }
    changes.join();
  }

  @Test
  void aPipelineKeepsItsOrderAroundDividedCommands() throws IOException {
    redis.ask("DEL", "a", "zz");
    redis.send(
        "INCR a\r\nINCR zz\r\nDEL zz a\r\nINCR zz\r\nEXISTS a\r\nMGET a zz\r\nDEL zz\r\n"
            .repeat(5));
    String replies = ":1\r\n:1\r\n:2\r\n:1\r\n:0\r\n*2\r\n$-1\r\n$1\r\n1\r\n:1\r\n".repeat(5);
    assertThat(redis.bytes(replies.length())).isEqualTo(replies);
  }

  @Test
  void aTaggedTableIsWithTheKeysOfItsTag() throws IOException {
    String lines =
        "{'then':'hset','tb':'{zz}t','key':'a','val':'v'}\n{'then':'put','key':'zz','val':'v'}";
    assertThat(new PlainHttp(cluster).status(0, "POST", "/txn", "", lines.replace('\'', '"')))
        .isEqualTo(200);
    assertThat(run("kv hash del {zz}t a").exitCode()).isZero();
  }

  @Test
  void aSplitIsRefusedWhereRequestsNeedBothSides() throws IOException {
    redis.ask("MSET", "m", "1", "p", "1");
    redis.ask("MGET", "m", "p");
    redis.ask("EVAL", "redis.call('set','p',1)", "1", "m");
    String lines = "{'call':'del','key':'m'}\n{'call':'del','key':'p'}".replace('\'', '"');
    new PlainHttp(cluster).ask(0, "POST", "/batch?atomic=true", "", lines);
    new PlainHttp(cluster).ask(1, "POST", "/txn", "", lines.replace("call", "then"));
    assertThat(new PlacementAdmin(cluster).response("split?group=data-0&slot=110", ""))
        .contains("/batch (1), /txn (1), eval (1), mset (1).");
  }

  @Test
  void theGuardSeesPollsErrorsAndWaitsUntilItIsCleared() throws IOException {
    try (RespClient client = new RespClient(port)) {
      client.ask("SELECT", "5");
      client.ask("XREAD", "STREAMS", "d", "f", "0", "0");
      client.send("RENAME d f\r\nEVAL error() 2 d f\r\nBLPOP d f 0\r\n");
      Await.until(
          "it is blocked",
          Cluster.READY_LIMIT,
          () -> redis.ask("CLIENT", "LIST").contains("flags=b"),
          cluster::logs);
      assertThat(guard(""))
          .contains("xread 5 1", "rename 5 1", "eval 5 1", "blpop 5 1", "warning: ");
      assertThat(run("admin guard clear --database 16").err()).contains("0 to 15");
      assertThat(guard(" clear --database 6")).contains("xread 5");
      assertThat(guard(" clear --database 5")).contains("blpop 5").doesNotContain("xread 5");
    }
    Await.until(
        "the wait has ended",
        Cluster.READY_LIMIT,
        () -> guard(" clear").startsWith("no requests"),
        cluster::logs);
  }

  private static String guard(String arguments) {
    return run("admin guard" + arguments).out().replaceAll(" +", " ");
  }

  @Test
  void aMessageDoesNotOvertakeTheWriteBeforeIt() throws IOException {
    try (RespClient subscriber = new RespClient(port);
        RespClient reader = new RespClient(port)) {
      subscriber.ask("SUBSCRIBE", "changed");
      for (int round = 1; round <= 20; round++) {
        // The many writes make their group the slower one.
        redis.send("INCR zz\r\n".repeat(200) + "SET zz " + -round + "\r\nPUBLISH changed zz\r\n");
        subscriber.reply();
        assertThat(reader.ask("GET", "zz")).endsWith("\n" + -round + "\r\n");
        for (int i = 0; i < 202; i++) {
          assertThat(redis.reply()).doesNotStartWith("-");
        }
      }
    }
  }

  @Test
  void aBlockedClientFollowsItsKeyToAnotherGroup() throws IOException {
    redis.ask("DEL", "{zz}1");
    try (RespClient worker = new RespClient(port)) {
      worker.send("BLPOP {zz}1 0\r\n");
      Await.until(
          "it is blocked",
          Cluster.READY_LIMIT,
          () -> redis.ask("CLIENT", "LIST").contains("flags=b"),
          cluster::logs);
      assertThat(run("admin hash-tags off --force").exitCode()).isZero();
      redis.ask("RPUSH", "{zz}1", "job");
      assertThat(worker.reply()).endsWith("job\r\n");
    }
  }

  @Test
  void unusedDatabasesBeginPinnedAndAnImportSaysSo() throws IOException {
    redis.ask("DEL", "{zz}1");
    for (int database : List.of(1, 2)) {
      try (RespClient app = inDatabase(database)) {
        assertThat(app.ask("MSET", "a", "1", "zz", "1", "{zz}1", "1")).isEqualTo("+OK\r\n");
      }
    }
    assertThat(run("admin hash-tags off --force").exitCode()).isZero();
    assertThat(run("admin databases").out())
        .containsPattern("(?m)^1 +3 .* data-0 ")
        .containsPattern("(?m)^2 +3 .* data-1 ");

    String line = "{'kind':'key','db':%d,'key':'k','value':'v'}\n".replace('\'', '"');
    String lines = line.formatted(0) + line.formatted(6) + line.formatted(9);
    CommandsHere.Ending imported = new CommandsHere(cluster).run("import -", lines);
    imported.ok();
    assertThat(imported.err().lines().filter(said -> said.contains("pinned")))
        .containsExactly(
            "raftwood: database 9 is pinned, so its import will fill one group, data-0. To spread"
                + " it, run 'raftwood admin databases unpin 9' while it is empty");
  }

  @Test
  void aPinChangesOnlyIfNoKeyChangesItsGroup() throws IOException {
    try (RespClient app = inDatabase(3)) {
      app.ask("SET", "a", "1");
      app.ask("SET", "zz", "1");
      assertRefused("pin 3", "database 3 has data in 2 groups");
      assertRefused("pin 3 --group data-1", "stays unpinned: data-0: the key 'a' of database 3");
      assertRefused("pin 3 --group meta", "no data group");
      assertThat(run("admin databases pin 0").err()).contains("only databases 1 to 15");
      app.ask("DEL", "a");
      assertThat(run("admin databases pin 3").out()).startsWith("database 3 is pinned to data-1");
      assertThat(app.ask("RENAME", "zz", "a")).isEqualTo("+OK\r\n");
      assertThat(app.ask("GET", "a")).isEqualTo("$1\r\n1\r\n");
      assertThat(run("admin databases").out()).containsPattern("3 +1 .* slot \\d+ +data-1");
      assertRefused("unpin 3", "rename");
      assertRefused("unpin 3 --force", "data-1: the key 'a' of database 3");
    }
  }

  @Test
  void aPinThatBreaksRequestsAcrossDatabasesNeedsForce() throws IOException {
    try (RespClient app = inDatabase(5)) {
      assertThat(app.ask("MOVE", "zz", "6")).isEqualTo(":0\r\n");
      assertRefused("pin 5 --slot 0", "move");
      assertThat(run("admin databases pin 5 --slot 0 --force").exitCode()).isZero();
      assertThat(app.ask("MOVE", "zz", "6")).startsWith("-CROSSSLOT");
    } finally {
      run("admin databases unpin 5 --force");
    }
  }

  @Test
  void writersAndWaitersFollowAPinThatChanges() throws IOException {
    try (RespClient app = inDatabase(4);
        RespClient worker = inDatabase(4)) {
      worker.send("BLPOP b 0\r\n");
      CompletableFuture<Void> changes =
          CompletableFuture.runAsync(
              () ->
                  Stream.of("pin 4 --slot 600", "unpin 4", "pin 4 --slot 1", "pin 4 --slot 600")
                      .forEach(change -> run("admin databases " + change)),
              Thread.ofPlatform().daemon()::start);
      while (!changes.isDone()) {
        assertThat(app.ask("INCR", "a")).isEqualTo(":1\r\n");
        assertThat(app.ask("DEL", "a")).isEqualTo(":1\r\n");
        assertThat(app.ask("DBSIZE")).isEqualTo(":0\r\n");
      }
      changes.join();
      assertThat(run("admin databases pin 4 --slot 600").exitCode()).isZero();
      app.ask("RPUSH", "b", "job");
      assertThat(worker.reply()).endsWith("job\r\n");
    }
  }

  private static RespClient inDatabase(int database) throws IOException {
    RespClient client = new RespClient(port);
    client.ask("SELECT", "" + database);
    return client;
  }

  private static void assertRefused(String change, String reason) {
    CliRun refused = run("admin databases " + change);
    assertThat(refused.err()).contains(reason);
    assertThat(refused.exitCode()).isEqualTo(5);
  }

  private static CliRun run(String command) {
    return CliRun.of((command + " -e 127.0.0.1:" + cluster.node(2).http().getPort()).split(" "));
  }
}
