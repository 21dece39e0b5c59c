package io.raftwood.it.transfer;

import static io.raftwood.it.transfer.RedisContent.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cli.CliRun;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.it.CliProcess;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.RedisServer;
import io.raftwood.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code raftwood import redis://...} from Redis itself, into one node with two groups. */
class RedisImportIT {
  private static final String WRITTEN_TO = "Redis was written to during the import";

  private static ProcessCluster cluster;
  private static int targetPort;

  @TempDir Path directory;
  private final int port = FreePorts.take(1).get(0);
  private final Map<String, String> environment = new HashMap<>();
  private RedisServer redis;
  private RedisRelay relay;

  @BeforeAll
  static void startCluster(@TempDir Path home) throws IOException {
    assumeTrue(RedisServer.program().isPresent(), "Redis is not installed");
    targetPort = FreePorts.take(1).get(0);
    ClusterSpec spec = ClusterSpec.calm().withNodes(1).withDataGroups(2);
    cluster =
        ProcessCluster.start(
            spec.with("redis.port", "" + targetPort).with("redis.allow-flush", "true"), home);
  }

  @AfterAll
  static void stopCluster() {
    Optional.ofNullable(cluster).ifPresent(ProcessCluster::close);
  }

  @BeforeEach
  void start() throws IOException {
    restart();
    relay = new RedisRelay(port);
    target("FLUSHALL");
  }

  @AfterEach
  void stop() throws IOException {
    redis.close();
    relay.close();
  }

  @Test
  void allTypesArriveExactly() throws IOException {
    String binary = "\0\r\n\u00ff $";
    ask(port, "MSET", binary, binary, "empty", "", "k".repeat(KvLimits.KEY_BYTES_MAX), "v");
    ask(port, "HSET", "h" + binary, binary, "", "", binary);
    ask(port, "SADD", "s", binary, "", "7");
    source("SADD numbers 1 2 3", "SET last v PXAT " + Long.MAX_VALUE, "SET soon v PX 7654321");
    fill("'HSET', 'hash', i, i", "'SADD', 'set', 'm' .. i", "'ZADD', 'zset', i / 7, i");
    for (String key : List.of("z", "zset")) {
      source("ZADD " + key + " inf a -inf b 0.1 c 4.9e-324 d 1.7976931348623157e308 e -3 f");
      source("PEXPIRE " + key + " 9876543");
    }
    ask(port, "RPUSH", "l", binary, "", binary);
    fill("'RPUSH', 'list', i % 7", "'LPUSH', 'thousands', i");
    source("LTRIM thousands 0 1999", "PEXPIRE list 9876543");
    assertAllArrives("15 keys written, 0 kept as they were, 0 gone meanwhile, 0 left out");
    assertThat(directory).isDirectoryNotContaining("glob:**/state*");

    source("FLUSHALL");
    target("FLUSHALL");
    fill("'XADD', 'x', '1-' .. i + 1, 'f', i, 'f', ''");
    source(StreamSample.WRITES.toArray(String[]::new));
    assertThat(run(0)).contains("2 keys written");
    for (String call : StreamSample.PROBES) {
      assertThat(target(call)).as(call).isEqualTo(send(port, call + "\r\n", 1));
    }
  }

  @Test
  void whatCannotBeTakenIsNamedAndNoPartOfItStays() throws IOException {
    source("SET good v", "XADD x * f v", "XGROUP CREATE x " + "g".repeat(1025) + " 0");
    source("SELECT 3", "SET other v");
    source("SETRANGE long " + KvLimits.FIRST_VALUE_BYTES_MAX + " v");
    ask(port, "MSET", "", "v", "k".repeat(KvLimits.KEY_BYTES_MAX + 1), "v");
    ask(port, "HSET", "hash", "a", "v", "b", "v".repeat(KvLimits.FIRST_VALUE_BYTES_MAX + 1));
    fill("'SADD', 'set', i", "'RPUSH', 'list', i");
    ask(port, "RPUSH", "list", "v".repeat(KvLimits.LIST_ELEMENT_BYTES_MAX + 1));
    ask(port, "SADD", "set", "m".repeat(KvLimits.ELEMENT_BYTES_MAX + 1));
    assertThat(run(1))
        .contains(
            "1 key written",
            "7 left out",
            "1 key ('x'): the stream has a group or consumer with too long a name",
            "1 key of database 3")
        .containsPattern("2 keys .*name is empty or too long")
        .containsPattern("4 keys .*value or element is too long");
    assertThat(Files.readAllLines(directory.resolve("state.left-out")))
        .hasSize(7)
        .contains("{\"key\":\"list\",\"why\":\"a value or element is too long\"}");
    assertThat(target("DBSIZE")).isEqualTo(":1");
    assertThat(from(relay.address() + "/3", 1)).contains("1 key written", "8 keys of database 0");
    assertThat(from(relay.address() + "/99", 1, "--to-database=1"))
        .contains("DB index is out of range");
  }

  @Test
  void oneDatabaseGoesWhereItIsSent() throws IOException {
    source("SELECT 3", "HSET h new v", "SET s new");
    target("HSET h old 0", "SELECT 5", "HSET h old 5");
    String address = relay.address() + "/3";
    assertThat(from(address, 0, "--to-database", "5")).contains("1 key written, 1 kept");
    assertThat(from(address, 0, "--to-database", "5", "--overwrite")).contains("2 keys written");
    assertThat(RedisContent.of(targetPort, 5)).isEqualTo(RedisContent.of(port, 3));
    assertThat(target("HGET h old")).endsWith("\n0");
    assertThat(from(address, 0)).contains("2 keys written");
    assertThat(RedisContent.of(targetPort, 3)).isEqualTo(RedisContent.of(port, 3));
    assertThat(target("EXISTS s")).isEqualTo(":0");
  }

  @Test
  void allDatabasesKeepTheirNumbersAcrossAnInterruption() throws IOException {
    restart("--databases", "20");
    source("SET k 0", "HSET set f 0", "SELECT 1", "SET k 1", "SELECT 16", "SET k 16");
    source(
        "SELECT 15", "SET k 15 EX 9000", "SETRANGE long " + KvLimits.FIRST_VALUE_BYTES_MAX + " v");
    source("SELECT 2", "EVAL 'for i = 1, 2500 do redis.call(\"SADD\", \"set\", i) end' 0");
    interruptAtSecond("SSCAN", "--all-databases");
    assertThat(target("SELECT 2", "SCARD set")).isNotIn(":0", ":2500");
    source("SELECT 2", "SPOP set 1000");
    assertThat(run(1, "--all-databases"))
        .contains("resuming after 3 keys", "5 keys written, 0 kept", "1 key of database 16")
        .doesNotContain("of database 15");
    assertThat(Files.readAllLines(directory.resolve("state.left-out")))
        .containsExactly("{\"db\":15,\"key\":\"long\",\"why\":\"a value or element is too long\"}");
    source("SELECT 15", "DEL long");
    for (int database = 0; database < KvLimits.DATABASES; database++) {
      assertThat(RedisContent.of(targetPort, database)).isEqualTo(RedisContent.of(port, database));
    }
  }

  @Test
  void aKeyOfTheTargetStaysOrIsReplacedButIsNeverMixed() throws IOException {
    source("HSET h new v", "SET s new", "SADD string m", "SET set v", "SET fresh v");
    fill("'SADD', 'large', i");
    target(
        "HSET h old v",
        "EXPIRE h 5000",
        "SET s old EX 5000",
        "SET string v",
        "SADD set m",
        "SADD large old");
    Map<RedisReply, List<Object>> before = RedisContent.of(targetPort);
    assertThat(run(0, "--match", "s*")).contains("0 keys written, 3 kept");
    assertThat(run(0)).contains("1 key written, 5 kept");
    assertThat(RedisContent.of(targetPort)).containsAllEntriesOf(before);
    assertAllArrives("6 keys written, 0 kept", "--overwrite");
  }

  @Test
  void keysThatChangeOrVanishBetweenTwoCallsAreReadAgain() throws IOException {
    source("SET gone v", "SADD emptied m", "SET turned v", "SADD grown m");
    relay.at(
        "MULTI",
        time -> time == 1,
        calls -> {
          source("DEL gone emptied turned", "HSET turned f v");
          fill("'SADD', 'grown', i");
          return calls;
        });
    assertThat(run(1)).contains("2 keys written, 0 kept as they were, 2 gone", WRITTEN_TO);
    assertSameContent();
  }

  @Test
  void aSaveNeitherHidesAWriteNorCountsAsOne() throws IOException {
    source("SET k v", "XADD x * f v");
    relay.at(
        "SCAN",
        time -> true,
        calls -> {
          source("SAVE");
          return calls;
        });
    run(0);
    relay.at(
        "SCAN",
        time -> true,
        calls -> {
          source("SET k later", "SAVE");
          return calls;
        });
    assertThat(run(1)).contains(WRITTEN_TO);
  }

  @Test
  void aLargeObjectArrivesAsItWasAtOneMomentOrNotAtAll() throws IOException {
    fill("'SADD', 'set', i");
    RedisRelay.Step change =
        calls -> {
          source("SPOP set 30");
          return calls;
        };
    relay.at("SSCAN", time -> true, change);
    assertThat(run(1)).contains("1 key ('set'): the key changed each time");
    assertThat(target("DBSIZE")).isEqualTo(":0");
    relay.at("SSCAN", time -> time == 2, change);
    assertThat(run(1)).contains("1 key written", WRITTEN_TO);
    assertSameContent();
  }

  @Test
  void keysThatScanShowsTwiceCountOnce() throws IOException {
    fill("'SET', i, i");
    relay.at("SCAN", time -> time == 2, calls -> "SCAN 0 COUNT 1500\r\n");
    assertAllArrives("2500 keys written, 0 kept");
  }

  @Test
  void killedInTheMiddleOfAnObjectItGoesOn() throws Exception {
    fill("'SET', i, i", "'SADD', 'set', i");
    CompletableFuture<Boolean> reached = new CompletableFuture<>();
    relay.at(
        "SSCAN",
        time -> time == 2,
        calls -> {
          reached.complete(true);
          return "";
        });
    CliProcess killed = CliProcess.start(cluster, directory, arguments(relay.address()));
    try {
      reached.get(2, TimeUnit.MINUTES);
      assertThat(run(1)).contains("another import is using");
    } finally {
      killed.kill();
    }
    assertThat(target("SCARD set")).isNotIn(":0", ":2500");
    source("SPOP set 1000");
    assertThat(run(1)).contains("2501 keys written, 0 kept", "resuming after", WRITTEN_TO);
    assertSameContent();
  }

  @Test
  void whatAnEarlierRunLeftOutIsNotForgotten() throws IOException {
    fill("'SET', string.rep('k', 65536) .. i, i");
    interruptAtSecond("SCAN");
    assertThat(run(1)).contains("resuming", "2500 left out");
    assertThat(Files.readAllLines(directory.resolve("state.left-out"))).hasSize(2500);
  }

  @Test
  void afterARestartOfRedisAllIsReadAgain() throws IOException {
    fill("'SET', i, i", "'SADD', 'set', i");
    interruptAtSecond("SSCAN");
    restart();
    fill("'SET', i, i", "'SADD', 'set', -i");
    assertAllArrives("its cursor is no longer valid");
  }

  @Test
  void aPositionCountsOnlyForTheSameKeysAndWhileTheyAreThere() throws IOException {
    fill("'SETEX', i, 9000, i");
    interruptAtSecond("SCAN", "--match", "1*");
    assertThat(interruptAtSecond("SCAN")).contains("another source, pattern");
    target("FLUSHALL");
    assertAllArrives("not in the cluster any more");
    Files.writeString(directory.resolve("state"), "{\"into\":\"other\"}");
    assertThat(run(1)).contains("into another cluster");
  }

  @Test
  void aUserWhoMayOnlyReadLogsInOverTls() throws IOException {
    TlsFiles files = TestCertificates.node("n1");
    int tlsPort = FreePorts.take(1).get(0);
    String ca = files.ca().toString();
    String certificate = files.certificate().toString();
    String key = files.key().toString();
    restart(
        "--tls-port",
        "" + tlsPort,
        "--tls-ca-cert-file",
        ca,
        "--tls-cert-file",
        certificate,
        "--tls-key-file",
        key);
    source("HSET open f v", "SET shut v");
    source("ACL SETUSER mover on >s3cret ~open +@read +@transaction +@connection +info");
    source("CONFIG SET requirepass other-s3cret");
    assertThat(run(1)).contains("requires a password");
    environment.put("RAFTWOOD_FROM_PASSWORD", "s3cret");
    assertThat(run(1)).contains("rejected the login").doesNotContain("s3cret");
    String address = "rediss://mover@127.0.0.1:" + tlsPort;
    assertThat(from(address, 3)).contains("--from-ca");
    assertThat(from(address, 1, "--from-ca", ca, "--from-cert", certificate, "--from-key", key))
        .contains("1 key written", "('shut'): the user may not read");
    Path file = Files.writeString(directory.resolve("password"), "other-s3cret\n");
    assertThat(run(0, "--from-password-file", file.toString())).contains("1 key written, 1 kept");
  }

  @Test
  void anOlderRedisSaysOnlyTheTimeThatIsLeft() throws IOException {
    restart("--rename-command", "PEXPIRETIME", "", "--rename-command", "MEMORY", "");
    source("HSET h f v", "PEXPIREAT h 4000000000000", "SET s v");
    run(0);
    assertThat(Long.parseLong(target("PEXPIRETIME h").substring(1)))
        .isBetween(3_999_999_000_000L, 4_000_001_000_000L);
    assertThat(target("PTTL s")).isEqualTo(":-1");
  }

  /** Redis 7.0 has no such fields: a script answers in the place of a newer one. */
  @Test
  void aHashKeepsItsOrderAndTheExpiriesOfItsFields() throws IOException {
    source("HSET h c v a v b v");
    relay.at("HPEXPIRETIME", time -> true, calls -> "EVAL 'return {-1, 4000000000000, -1}' 0\r\n");
    assertThat(run(0)).contains("1 key written");
    assertThat(target("HKEYS h")).isEqualTo(send(port, "HKEYS h\r\n", 1));
    assertThat(target("HPEXPIRETIME h FIELDS 2 a b")).containsSubsequence(":4000000000000", ":-1");
  }

  @Test
  void aSourceThatIsNoWholeRedisIsNoSuccess() throws IOException {
    restart("--cluster-enabled", "yes", "--cluster-port", "" + FreePorts.take(1).get(0));
    assertThat(run(1)).contains("other masters of this Redis Cluster");
    assertThat(from("redis://127.0.0.1:" + targetPort, 1)).contains("is a Raftwood");
  }

  @Test
  void aRedisNearItsLimitLosesNoKey() throws IOException {
    fillWithLongValues();
    limit("allkeys-lru", 800_000);
    run(0);
    assertThat(info("evicted_keys")).isZero();
    assertSameContent();
  }

  @Test
  void aFullRedisIsReadThoughItRefusesTransactions() throws IOException {
    fillWithLongValues();
    limit("volatile-lru", -1_000_000);
    run(0, "--match", "1*");
    source("CONFIG SET maxmemory-policy noeviction", "PEXPIRE 2 7654321", "PEXPIRE long 7654321");
    run(0);
    assertSameContent();
  }

  @Test
  void withoutATransactionNoValueGetsTheExpiryOfAnother() throws IOException {
    restart("--rename-command", "MULTI", "");
    source("SET k old PX 7654321");
    String get = RespClient.request("GET", "k");
    relay.at(
        "GET",
        time -> time == 2,
        calls ->
            calls.replace(get, "EVAL 'redis.call(\"SET\", \"k\", \"new\") return \"new\"' 0\r\n"));
    assertThat(run(1)).contains("1 key written", WRITTEN_TO);
    assertSameContent();
    assertThat(target("PTTL k")).isEqualTo(":-1");
  }

  @Test
  void aRedisThatWouldEvictIsReadOnlyIfThatIsAllowed() throws IOException {
    fillWithLongValues();
    limit("allkeys-lru", 120_000);
    assertThat(run(1)).contains("reading would make it evict keys", "--allow-eviction");
    assertThat(info("evicted_keys")).isZero();
    assertThat(run(0, "--allow-eviction"))
        .containsPattern("lacks up to \\d+ keys? that Redis evicted");
  }

  @Test
  void keysThatRedisEvictsMeanwhileAreNoSuccess() throws IOException {
    fill("'SET', i, string.rep('v', 1000)");
    relay.at(
        "SCAN",
        time -> time == 2,
        calls -> {
          limit("allkeys-random", -100_000);
          source("PING", "CONFIG SET maxmemory 0");
          return calls;
        });
    assertThat(run(1)).containsPattern("has evicted \\d+ keys meanwhile");
    assertThat(run(1)).contains("up to " + info("evicted_keys") + " keys that Redis evicted");
  }

  /** Each type has more than the headroom of any test. */
  private void fillWithLongValues() throws IOException {
    fill(
        "'SET', i, string.rep(i, 500)",
        "'HSET', 'hash', i, string.rep(i, 500)",
        "'APPEND', 'long', string.rep(i, 500)");
  }

  private void limit(String policy, long headroom) throws IOException {
    // The first use of a command takes memory itself.
    source("INFO", "CONFIG SET maxmemory 0 maxmemory-policy " + policy);
    source("CONFIG SET maxmemory " + (info("used_memory") + headroom));
  }

  private long info(String field) throws IOException {
    Matcher line = Pattern.compile("\n" + field + ":(\\d+)").matcher(send(port, "INFO\r\n", 1));
    assertThat(line.find()).as(field).isTrue();
    return Long.parseLong(line.group(1));
  }

  private void assertSameContent() throws IOException {
    source("CONFIG SET maxmemory 0");
    assertThat(RedisContent.of(targetPort)).isEqualTo(RedisContent.of(port));
  }

  private void restart(String... settings) throws IOException {
    if (redis != null) {
      redis.close();
    }
    String[] all =
        Stream.concat(Stream.of("--port", "" + port), Stream.of(settings)).toArray(String[]::new);
    redis = RedisServer.start(RedisServer.program().orElseThrow(), directory, all);
  }

  private String interruptAtSecond(String command, String... options) {
    relay.at(
        command,
        time -> time == 2,
        calls -> {
          throw new IOException("cut off");
        });
    String said = run(1, options);
    assertThat(said).contains("Run it again");
    return said;
  }

  private String assertAllArrives(String expected, String... options) throws IOException {
    String said = run(0, options);
    assertThat(said).contains(expected);
    assertThat(RedisContent.of(targetPort)).isEqualTo(RedisContent.of(port));
    return said;
  }

  private String run(int exitCode, String... options) {
    return from(relay.address(), exitCode, options);
  }

  private String from(String address, int exitCode, String... options) {
    CliRun run = CliRun.with(config -> 0, environment, arguments(address, options));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    return run.out() + run.err();
  }

  private String[] arguments(String address, String... options) {
    String state = directory.resolve("state").toString();
    return Stream.concat(
            Stream.of("import", address, "--state", state, "-e", CliProcess.endpoints(cluster)),
            Stream.of(options))
        .toArray(String[]::new);
  }

  /** Each call 2500 times, with {@code i} counting: more than two steps or pieces. */
  private void fill(String... calls) throws IOException {
    for (String call : calls) {
      ask(port, "EVAL", "for i = 1, 2500 do redis.call(" + call + ") end", "0");
    }
  }

  private void source(String... lines) throws IOException {
    send(port, String.join("\r\n", lines) + "\r\n", lines.length);
  }

  private static String target(String... lines) throws IOException {
    return send(targetPort, String.join("\r\n", lines) + "\r\n", lines.length);
  }

  private static void ask(int port, String... arguments) throws IOException {
    send(port, RespClient.request(arguments), 1);
  }
}
