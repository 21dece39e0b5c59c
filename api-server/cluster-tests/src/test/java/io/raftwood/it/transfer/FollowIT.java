package io.raftwood.it.transfer;

import static io.raftwood.it.transfer.FollowedRedis.OVER_TLS;
import static io.raftwood.it.transfer.FollowedRedis.REDIS_7;
import static io.raftwood.it.transfer.FollowedRedis.REDIS_8;
import static io.raftwood.it.transfer.FollowedRedis.VALKEY;
import static io.raftwood.it.transfer.FollowedRedis.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cli.transfer.follow.changes.FollowDirectory;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.Splits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code import --follow} from real servers into one node with several groups. */
@Timeout(300)
class FollowIT {
  private static final String ALL = "--follow --all-databases";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** The slots of these keys are 97 and 832. */
  private static final String ACROSS_GROUPS = "MSET a 1 zz 2";

  private static final String CHANGES =
      """
      SET a 1 EX 9000 NX GET; EXPIRE a 9900 GT; INCRBYFLOAT a 1.5; SETEX b 9000 x; GETEX b PERSIST; APPEND b y
      SET century v EX 3200000000; EXPIRE century 9000 LT; SET far v PXAT 9000000000000000; MSETNX {m}1 1 {m}2 2
      RENAME {k}old {k}new; COPY {k}new {k}copy DB 3; MOVE b 4; PFADD p a b c; PFCOUNT p; PUBLISH news hello
      SADD s 1 2 3 4; SPOP s 2; RPUSH {l}1 3 1 2; BLMOVE {l}1 {l}2 LEFT LEFT 0; SORT {l}1 STORE {l}3
      GEOADD g 13.4 52.5 berlin; ZADD z 0.1 a inf b 0 c; ZINCRBY z 0.2 a; BZPOPMIN z 0; SETBIT bits 99 1
      XADD x MAXLEN ~ 10 LIMIT 5 1-1 limit v; XADD x * f v; XADD x * f v; XADD x * f v; XGROUP CREATE x g 0
      XREADGROUP GROUP g c COUNT 2 STREAMS x >; XREADGROUP GROUP g d COUNT 1 STREAMS x >; XDEL x 1-1
      XAUTOCLAIM x g e 0 0; MULTI; INCR {t}1; SELECT 5; INCR {t}2; EXEC; SET gone 1; FLUSHDB; INCR {t}2; SELECT 0
      XGROUP CREATE empty g $ MKSTREAM; EXPIRE empty 9000; XADD bare MAXLEN 0 * f v; EXPIRE bare 9000
      XADD y 1 f v; XADD y 2 f v; XADD y 3-* f v; XGROUP CREATE y g 0; XREADGROUP GROUP g n COUNT 1 NOACK STREAMS y >
      XDEL y 2; XREADGROUP GROUP g c STREAMS y >; XGROUP SETID y g 0; XREADGROUP GROUP g d STREAMS y >
      XADD y MINID ~ 99 8 f v; XCLAIM y g d 0 1; PFADD stale a; PFCOUNT stale; PFADD stale b
      EVAL "for i = 1, 1500 do redis.call('incr', 'n') end" 0; HSET h a 1 b 2 c 3\
      """;
  private static final String FIELD_CHANGES =
      """
      HEXPIRE h 9000 FIELDS 1 a; HEXPIRE h 9900 NX FIELDS 2 a b; HINCRBYFLOAT h a 1.5; HGETDEL h FIELDS 1 c
      HSETEX h FNX EX 9000 FIELDS 1 pxat 1; HGETEX h PERSIST FIELDS 1 b; SET n 4 IFEQ 1500
      MSETEX 2 {e}1 1 {e}2 2 EX 9000 NX; MSETEX 1 {e}1 3 XX KEEPTTL; MSETEX 1 {e}3 1 EXAT 4000000000
      MSETEX 1 {e}2 4\
      """;

  /** The group g has read 12 entries, and h has read 8 and acknowledged 3 and 6. */
  private static final String ENTRY_DELETIONS =
      """
      EVAL "for i = 1, 15 do redis.call('xadd', 'q', i, 'f', 'v') end" 0; XGROUP CREATE q g 0; XGROUP CREATE q h 0
      XREADGROUP GROUP g c COUNT 12 STREAMS q >; XREADGROUP GROUP h c COUNT 8 STREAMS q >; XACK q h 3 6; XACK q g 6
      XACKDEL q g IDS 3 1 6 15; XACKDEL q g ACKED IDS 3 2 3 10; XACKDEL q g IDS 1 4-0 DELREF; XDELEX q IDS 2 5 14
      XDELEX q ACKED IDS 3 6 7 13; XDELEX q DELREF IDS 2 5 8; XADD q KEEPREF MAXLEN 99 16 f v
      XADD r 1 f v; XADD r 2 f v; XADD r 3 f v; XDELEX r ACKED IDS 1 2; XTRIM r MAXLEN 1 KEEPREF\
      """;

  private static EmbeddedCluster cluster;
  private static int raftwood;

  @TempDir Path directory;
  private FollowedRedis redis;
  private CompletableFuture<String> follower;
  private int marks;

  @BeforeAll
  static void startCluster(@TempDir Path home) throws IOException {
    raftwood = FreePorts.take(1).get(0);
    ClusterSpec spec =
        ClusterSpec.calm().withNodes(1).withDataGroups(2).with("redis.port", "" + raftwood);
    cluster = EmbeddedCluster.start(spec.with("redis.allow-flush", "true"), home);
    new Splits(cluster).spread(3, 4, 5);
  }

  @AfterAll
  static void stopCluster() {
    cluster.close();
  }

  @AfterEach
  void clear() throws IOException {
    if (redis != null) {
      redis.close();
    }
    send(raftwood, "FLUSHALL", "FUNCTION FLUSH");
  }

  @ParameterizedTest
  @ValueSource(strings = {REDIS_7, REDIS_8, VALKEY + OVER_TLS})
  void allKindsOfChangesArrive(String name) throws IOException {
    start(name).send("SET {k}old v EX 9000", "HSET early f v");
    if (!name.equals(REDIS_7)) {
      redis.send("HEXPIRE early 9000 FIELDS 1 f");
    }
    follow(0, ALL);
    redis.send((name.equals(REDIS_7) ? CHANGES : CHANGES + "\n" + FIELD_CHANGES).split("; |\n"));
    if (name.equals(REDIS_8)) {
      redis.send(ENTRY_DELETIONS.split("; |\n"));
    }
    redis.send("CLIENT KILL TYPE replica", "RPUSH long" + " e".repeat(9000));
    for (String key : List.of("a", "s", "z", "h", "{l}1")) {
      redis.send(
          "EVAL \"redis.call('restore', 'r' .. KEYS[1], 9000000, redis.call('dump', KEYS[1]))\" 1 "
              + key);
    }

    assertThat(redis.importing(5, ALL)).contains("another import");
    finishAndVerify();
    assertThat(follower.join())
        .contains("following: offset", "caught up")
        .doesNotContain("warning");
  }

  @Test
  @Tag("release")
  void aRunThatHasLostItsProgressAppliesNothingTwiceEvenAfterASplit() throws IOException {
    start(REDIS_7).send("CONFIG SET repl-diskless-sync no", "SET flushed 1");
    follow(1, ALL);
    Path state = directory.resolve("state.follow/state");
    byte[] early = Files.readAllBytes(state);
    redis.send("FLUSHALL");
    String[] increments =
        IntStream.range(0, 300).mapToObj(i -> "INCR n" + i * 37).toArray(String[]::new);
    redis.send(increments);
    awaitApplied();
    new Splits(cluster).at(256);
    redis.send(increments);
    assertThat(stopBy(ACROSS_GROUPS)).contains("cannot apply MSET 'a'", "several data groups");
    Files.write(state, early);
    redis.send(increments);

    finishAndVerify();
  }

  @Test
  void onlyTheSourceExpiresKeysAndFieldsUntilTheEnd() throws IOException {
    start(REDIS_8);
    follow(1, ALL);
    // The follower stops between the short expiries and their renewal.
    redis.send(
        String.join(
            "\r\n",
            "SET session v PX 1500",
            "HSETEX h PX 1500 FIELDS 1 f v",
            "SET brief v PX 1500",
            ACROSS_GROUPS,
            "EXPIRE session 9000",
            "HPERSIST h FIELDS 1 f"));
    follower.join();
    Await.until("a key expires", LIMIT, () -> redis.send("EXISTS brief").equals(":0"));
    assertThat(send(raftwood, "EXISTS session h brief")).isEqualTo(":3");

    finishAndVerify();
    assertThat(send(raftwood, "EXISTS session h brief")).isEqualTo(":2");
  }

  @Test
  @Tag("release")
  void itGoesOnWithThePromotedReplicaButNotWithAnotherServer() throws IOException {
    try (FollowedRedis master = start(REDIS_7)) {
      follow(1, ALL);
      start(REDIS_7);
      master.send(ACROSS_GROUPS);
      follower.join();
      assertThat(redis.importing(1, ALL + " --cross-group-writes --finish"))
          .contains("must start over", "another server");
      redis.send("REPLICAOF 127.0.0.1 " + master.port);
      assertThat(redis.importing(1, ALL + " --cross-group-writes")).contains("is a replica");
      Await.until(
          "it is in sync", LIMIT, () -> redis.send("INFO replication").contains("link_status:up"));
      // The new master's backlog begins only here.
      CompletableFuture<String> again = master.importingAside(1, ALL + " --cross-group-writes");
      master.send("INCR n", "WAIT 2 0");
      redis.send("REPLICAOF NO ONE", "INCR n");
      master.send("REPLICAOF 127.0.0.1 " + redis.port, "CLIENT KILL TYPE replica");
      assertThat(again.join()).contains("is a replica");
    }
    finishAndVerify();
  }

  @Test
  void aFailedChangeIsNamedInEachRunUntilItStartsOver() throws IOException {
    start(REDIS_7);
    follow(1, ALL);
    send(raftwood, "SET list intruder", "SET stray 1");
    assertThat(stopBy("RPUSH list e")).contains("must start over: RPUSH 'list' failed: WRONGTYPE");
    assertThat(redis.importing(1, ALL + " --finish")).contains("RPUSH 'list' failed");

    follow(0, ALL + " --start-over");
    finishAndVerify();
    follower.join();
    assertThat(redis.importing(1, ALL + " --start-over")).contains("is not empty");
  }

  @Test
  void aPartOfTheSourceIsFollowedAndCanBeKeptWhenTheSourceIsGone() throws IOException {
    String part = "--follow --to-database=7 --match=m*";
    send(raftwood, "SET mine 1", "SELECT 7", "SET other 1");
    start(REDIS_7);
    follow(1, part);
    redis.send(
        "FLUSHALL",
        "MSET m 1 x 2",
        "PEXPIREAT m 4000000000000",
        "SWAPDB 1 2",
        "SELECT 1",
        "INCR m");
    assertThat(stopBy("SWAPDB 0 1")).contains("cannot apply SWAPDB '0'");
    redis.close();

    assertThat(redis.importing(1, ALL)).contains("belongs to another");
    assertThat(redis.importing(3, part + " --finish")).contains("--finish --force");
    redis.importing(3, part + " --start-over");
    assertThat(redis.importing(1, part + " --finish --force")).contains("may lack changes");
    assertThat(send(raftwood, "KEYS *")).isEqualTo("*1\r\n$4\r\nmine");
    assertThat(send(raftwood, "SELECT 7", "MGET m other x"))
        .isEqualTo("*3\r\n$1\r\n1\r\n$1\r\n1\r\n$-1");
    assertThat(send(raftwood, "SELECT 7", "PEXPIRETIME m")).isEqualTo(":4000000000000");
  }

  @Test
  void finishingFailsIfTheFollowerEndsWithoutCatchingUp() throws IOException {
    start(REDIS_7);
    CompletableFuture<String> finisher;
    // As a follower that starts over, and then gets no snapshot.
    try (FollowDirectory files = new FollowDirectory(directory.resolve("state.follow"))) {
      assertThat(files.tryLock()).isTrue();
      Files.createFile(files.state());
      finisher = redis.importingAside(1, ALL + " --finish");
      Await.until("it is asked to finish", LIMIT, files::isAskedToFinish);
      files.clear();
    }
    assertThat(finisher.join()).contains("without catching up").doesNotContain("can switch");
  }

  @Test
  void whatCannotBeFollowedIsRefused() throws IOException {
    start(REDIS_7).send("ACL SETUSER default -psync");
    assertThat(redis.importing(1, ALL))
        .contains("forbids replication", "without --follow", "RDB file");
    assertThat(redis.importing(1, ALL + " --finish")).contains("nothing to finish");
    for (String wrong :
        List.of(
            "--finish", ALL + " --force", ALL + " --overwrite", ALL + " --finish --start-over")) {
      redis.importing(2, wrong);
    }
    assertThat(directory.resolve("state.follow")).doesNotExist();
    redis.send("ACL SETUSER default +psync", "SET '' v", "SELECT 16", "SET high v");
    assertThat(redis.importing(1, ALL)).contains("left out cannot be followed", "name is empty");
    redis.send("DEL ''");
    assertThat(redis.importing(1, ALL + " --start-over")).contains("1 key of database 16");
  }

  @Test
  void evictionsAreForeseenAndFailTheFinishOnlyAfterItsWork() throws IOException {
    start(REDIS_7)
        .send("CONFIG SET maxmemory 16mb maxmemory-policy volatile-lru", "SET lost v EX 9000");
    assertThat(redis.importing(1, ALL))
        .contains("evict keys", "repl-backlog-size", "--allow-eviction");
    assertThat(redis.info("sync_full:")).isZero();
    redis.send("CONFIG SET repl-backlog-size 1mb");
    follow(1, ALL);
    redis.send(
        "CONFIG SET maxmemory 1",
        "PING",
        "CONFIG SET maxmemory 0",
        "SET kept v PXAT 4000000000000");
    assertThat(List.of(redis.importing(1, ALL + " --finish"), follower.join()))
        .allSatisfy(said ->
            assertThat(said)
                .contains("has evicted 1 key", "finished", "lacks up to 1 key")
                .doesNotContain("can switch"));
    assertThat(send(raftwood, "PEXPIRETIME kept")).isEqualTo(":4000000000000");
  }

  @Test
  void finishingRepeatsTheWarningsOfEarlierRunsAndFailsForAGap() throws IOException {
    start(REDIS_7)
        .send(
            "CONFIG SET maxmemory 16mb maxmemory-policy volatile-lru",
            "SET lost v EX 9000",
            "FUNCTION LOAD \"#!lua name=l\\nfor i = 1, 2e6 do end redis.register_function('f', redis.log)\"");
    follow(1, "--follow --allow-eviction");
    assertThat(stopBy(ACROSS_GROUPS)).contains("may evict keys", "library l is not imported");
    redis.send("CONFIG SET maxmemory 1", "PING", "CONFIG SET maxmemory 0", "SELECT 3", "SET k v");
    assertThat(redis.importing(1, "--follow --finish --cross-group-writes"))
        .contains("may evict keys", "has evicted 1 key", "1 key of database 3")
        .contains("incomplete:\n  the library l is not imported")
        .doesNotContain("can switch");
  }

  private static String load(String name, int result) {
    return "FUNCTION LOAD REPLACE \"#!lua name=%s\\nredis.register_function('%s', function() return %d end)\""
        .formatted(name, name, result);
  }

  /** What each of the functions a to d returns in the second group; a hyphen if it is missing. */
  private static String functions() throws IOException {
    StringBuilder results = new StringBuilder();
    for (String name : List.of("a", "b", "c", "d")) {
      String reply = RespClient.askOnce(raftwood, "FCALL", name, "1", "zz");
      results.append(reply.charAt(reply.startsWith(":") ? 1 : 0));
    }
    return results.toString();
  }

  @Test
  void itChangesOnlyTheLibrariesThatItHasBrought() throws IOException {
    send(raftwood, load("a", 9), load("d", 9));
    start(REDIS_8).send(load("a", 1), load("b", 1));
    String dump = RespClient.askOnce(redis.port, "FUNCTION", "DUMP");
    follow(1, ALL);
    assertThat(functions()).isEqualTo("91-9");

    redis.send(load("a", 2), load("b", 2), load("c", 2), "FUNCTION DELETE a");
    assertThat(stopBy(ACROSS_GROUPS))
        .contains("library a is not imported: the cluster has its own");
    assertThat(functions()).isEqualTo("9229");

    follow(0, ALL + " --cross-group-writes");
    String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
    RespClient.askOnce(redis.port, "FUNCTION", "RESTORE", payload, "FLUSH");
    awaitApplied();
    assertThat(functions()).isEqualTo("91-9");
    redis.send("FUNCTION FLUSH", load("c", 3));
    finishAndVerify();
    follower.join();
    assertThat(functions()).isEqualTo("9-39");
  }

  @Test
  void onlyAnImportThatSelectsNothingBringsLibraries() throws IOException {
    send(raftwood, load("a", 9));
    start(VALKEY).send(load("a", 1), load("b", 1));

    assertThat(redis.importing(0, "--match x*")).contains("functions are not imported");
    follow(0, "--follow --to-database 7");
    redis.send(load("c", 1), "FUNCTION DELETE a");
    redis.importing(0, "--follow --finish --to-database 7");
    redis.send(load("a", 1), "FUNCTION DELETE c");
    assertThat(follower.join()).contains("functions are not imported");
    assertThat(functions()).isEqualTo("9---");
    assertThat(redis.importing(0, "--all-databases")).contains("libraries: 1 written, 1 kept");
    assertThat(functions()).isEqualTo("91--");
    redis.importing(0, "--overwrite");
    assertThat(functions()).isEqualTo("11--");

    String large = "#!lua name=c\nredis.register_function('c', redis.log)" + " ".repeat(1 << 20);
    RespClient.askOnce(redis.port, "FUNCTION", "LOAD", large);
    assertThat(redis.importing(1, "--all-databases"))
        .contains("is not imported: a library has at most");
  }

  @Test
  void redisDoesNotFailOverToTheFollower() throws IOException {
    start(REDIS_7);
    follow(0, ALL);
    assertThat(redis.send("INCR n", "WAIT 1 0")).isEqualTo(":1");
    // The write waits until the failover has given up.
    assertThat(redis.send("FAILOVER TIMEOUT 300", "INCR n")).isEqualTo(":2");
    finishAndVerify();
    follower.join();
  }

  @Test
  @Tag("release")
  void redisShutsDownWithoutWaitingForItsTimeout() throws IOException {
    start(REDIS_7).send("CONFIG SET shutdown-timeout 9000");
    follow(3, ALL);
    try (RespClient client = new RespClient(redis.port)) {
      client.send("SHUTDOWN\r\n");
      Path log = directory.resolve(redis.port + "/log");
      Await.until("it exits", LIMIT, () -> Files.readString(log).contains("ready to exit"));
    }
    assertThat(redis.importing(1, ALL + " --finish --force")).contains("finished");
  }

  /** As in SENTINEL FAILOVER, the old master learns of the new one only later. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itLeavesADeposedMasterUnlessThatHasTakenWrites(boolean written) throws IOException {
    try (FollowedRedis master = start(REDIS_7)) {
      follow(1, ALL);
      start(REDIS_7).send("REPLICAOF 127.0.0.1 " + master.port);
      master.send("SELECT 2", "INCR n", "WAIT 2 0");
      redis.send("REPLICAOF NO ONE", "SELECT 2", "INCR n");
      master.send(written ? "INCR lost" : "PUBLISH __sentinel__:hello x", "WAIT 1 0");
      master.send(
          "CONFIG SET masterauth wrong",
          "REPLICAOF 127.0.0.1 " + redis.port,
          "CLIENT KILL TYPE replica");
      assertThat(follower.join()).contains("its master, 127.0.0.1:" + redis.port);
    }
    if (written) {
      assertThat(redis.importing(1, ALL))
          .contains("must start over", "lost in a failover")
          .doesNotContain("backlog");
    } else {
      finishAndVerify();
    }
    assertThat(redis.info("sync_full:")).isZero();
  }

  private FollowedRedis start(String name) throws IOException {
    redis = new FollowedRedis(name, cluster, directory);
    return redis;
  }

  /** Returns when the snapshot is imported, and a change after it. */
  private void follow(int exitCode, String options) throws IOException {
    follower = redis.importingAside(exitCode, options);
    awaitApplied();
    awaitApplied();
  }

  private void awaitApplied() throws IOException {
    String mark = "mark" + marks++;
    redis.send("SET " + mark + " 1");
    Await.until(
        "a change arrives",
        LIMIT,
        () -> {
          assertThat(follower.getNow("")).isEmpty();
          return send(raftwood, "EXISTS " + mark).equals(":1")
              || send(raftwood, "SELECT 7", "EXISTS " + mark).equals(":1");
        });
  }

  private String stopBy(String change) throws IOException {
    redis.send(change);
    return follower.join();
  }

  private void finishAndVerify() {
    assertThat(redis.importing(0, ALL + " --finish --cross-group-writes"))
        .contains("caught up", "finished");
    assertThat(redis.importing(0, "--all-databases --verify")).contains("equal, 0 not");
    assertThat(directory.resolve("state.follow")).doesNotExist();
  }
}
