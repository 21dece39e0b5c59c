package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cli.CliRun;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.CliProcess;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.redis.machine.RedisServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** RDB files and payloads between real servers and one node with two groups. */
class RdbIT {
  private static final String REDIS_7 = "redis-server";
  private static final String REDIS_8 = "redis8-server";
  private static final String VALKEY = "valkey-server";
  private static final long LATER = 4_000_000_000_000L;

  private static EmbeddedCluster cluster;
  private static int raftwood;

  @TempDir Path directory;
  private final int redis = FreePorts.take(1).get(0);
  private RedisServer server;
  private Path dump;

  @BeforeAll
  static void startCluster(@TempDir Path home) throws IOException {
    assumeTrue(
        Stream.of(REDIS_7, REDIS_8, VALKEY).allMatch(name -> program(name).isPresent()),
        "Redis or Valkey is not installed");
    raftwood = FreePorts.take(1).get(0);
    ClusterSpec spec = ClusterSpec.calm().withNodes(1).withDataGroups(2);
    cluster =
        EmbeddedCluster.start(
            spec.with("redis.port", "" + raftwood).with("redis.allow-flush", "true"), home);
  }

  @AfterAll
  static void stopCluster() {
    Optional.ofNullable(cluster).ifPresent(EmbeddedCluster::close);
  }

  @BeforeEach
  void empty() throws IOException {
    dump = directory.resolve("dump.rdb");
    send(raftwood, "FLUSHALL");
  }

  @AfterEach
  void stop() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {REDIS_7, REDIS_8, VALKEY})
  void allTypesComeInAndGoBack(String name) throws Exception {
    start(name);
    fill(name);
    List<Object> original = content(redis, name);

    assertThat(importing(0, dump)).contains("0 kept as they were, 0 gone meanwhile, 0 left out");
    assertThat(content(raftwood, name)).isEqualTo(original);
    assertThat(importing(0, "redis://127.0.0.1:" + redis, "--all-databases", "--verify"))
        .contains("equal, 0 not");

    Files.delete(dump);
    String said =
        name.equals(VALKEY)
            ? run(0, "export", "--format=rdb", "--rdb-dialect=valkey", dump)
            : run(0, "export", "--format=rdb", dump);
    assertThat(said)
        .contains(
            Map.of(REDIS_7, "for Redis 7.0", REDIS_8, "for Redis 7.4", VALKEY, "for Valkey 9")
                .get(name));
    assertThat(said).contains("warning: a stream has a string of 16378");
    if (!name.equals(VALKEY)) {
      Path fetched = directory.resolve("fetched.rdb");
      output("redis-cli", "-p", raftwood, "--rdb", fetched);
      assertThat(fetched).hasSameBinaryContentAs(dump);
    }
    Path checker = directory.resolve(name.equals(VALKEY) ? "valkey-check-rdb" : "redis-check-rdb");
    assertThat(output(Files.createSymbolicLink(checker, program(name).orElseThrow()), dump))
        .contains("Checksum OK", "looks OK");
    Files.delete(checker);
    start(name);
    assertThat(content(redis, name)).isEqualTo(original);
    assertThat(directory).isDirectoryNotContaining("regex:.*/(state.*|.*spool|.*partial)");
  }

  @ParameterizedTest
  @ValueSource(strings = {REDIS_7, REDIS_8, VALKEY})
  void keysMigrateInAndTheirDumpsGoBack(String name) throws IOException {
    start(name);
    fill(name);
    if (!name.equals(REDIS_7)) {
      // DUMP encodes this stream for Redis 7.0.
      send(redis, "DEL edge");
    }
    List<Object> original = content(redis, name);
    List<String> keys =
        send(redis, "KEYS *").get(0).lines().filter(line -> line.matches("\\w.*")).toList();
    send(
        redis, "MIGRATE 127.0.0.1 " + raftwood + " '' 0 60000 COPY KEYS " + String.join(" ", keys));
    try (RespClient from = new RespClient(raftwood);
        RespClient to = new RespClient(redis)) {
      for (String key : keys) {
        String reply = from.ask("DUMP", key);
        String payload = reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
        String expiry = to.ask("PEXPIRETIME", key).strip().substring(1).replace("-1", "0");
        boolean foreign = name.equals(VALKEY) && List.of("small", "large").contains(key);
        assertThat(to.ask("RESTORE", key, expiry, payload, "ABSTTL", "REPLACE"))
            .as(key)
            .startsWith(foreign ? "-ERR" : "+OK");
      }
    }
    assertThat(content(redis, name)).isEqualTo(original);
  }

  @Test
  void anExportNamesWhatItLacksAndEveryServerLoadsIt() throws IOException {
    send(raftwood, "HSET h f v", "XADD x 1-1 f v", "XGROUP CREATE x g 0 ENTRIESREAD 9");
    run(0, "kv", "hash", "set", "people", "ann", "1");
    run(0, "tree", "create", "oak");
    assertThat(run(1, "export", "--format=rdb", dump))
        .contains("2 keys", "tables (people) with 1 record", "the trees");
    run(0, "kv", "hash", "del", "people", "ann");
    run(0, "tree", "drop", "oak");
    for (String name : List.of(REDIS_7, REDIS_8, VALKEY)) {
      start(name);
      assertThat(send(redis, "DBSIZE")).containsExactly(":2");
    }
    send(raftwood, "HEXPIRE h 9000 FIELDS 1 f");
    assertThat(run(2, "export", "--format=rdb", "-")).contains("give --rdb-dialect");
  }

  @Test
  void whatCannotBeStoredIsNamedAndNoPartOfItStays() throws IOException {
    start(REDIS_8, "--databases", "20");
    send(
        redis,
        "SET '' v",
        "VADD vectors VALUES 2 1 2 e",
        "ARINSERT array a 1 1.5 long-enough-text",
        "XADD x IDMP producer 1 * f v",
        "XGROUP CREATE x g 0",
        "XREADGROUP GROUP g ann STREAMS x >",
        each(1, "'XNACK', 'x', 'g', 'FAIL', 'IDS', 1, redis.call('XRANGE', 'x', '-', '+')[1][1]"),
        each(2, "'RPUSH', 'list', string.rep('v', i * 4200000)"),
        "SELECT 17",
        "SET far v",
        "SAVE");

    assertThat(importing(1, dump))
        .contains(
            "1 key written",
            "4 left out",
            "no type vectorset",
            "no type array",
            "('list'): a value or element is too long",
            "name is empty",
            "1 key of database 17");
    assertThat(send(raftwood, "DBSIZE", "XINFO GROUPS x").toString())
        .startsWith("[:1,")
        .contains("pending\r\n:1");
    assertThat(importing(2, dump, "--from-database=17")).contains("give --to-database");
    importing(1, dump, "--from-database=17", "--to-database=2");
    assertThat(send(raftwood, "SELECT 2", "EXISTS far")).endsWith(":1");
  }

  @Test
  void nothingOfADamagedFileOrAnAofIsImported() throws IOException {
    start(REDIS_7, "--appendonly", "yes");
    send(redis, each(3000, "'SET', i, 'value'"), "SAVE");
    byte[] bytes = Files.readAllBytes(dump);
    Files.write(dump, Arrays.copyOf(bytes, 20_000));
    assertThat(importing(1, dump))
        .contains("at offset 20000: it ends too early; nothing was imported");
    bytes[bytes.length - 11] ^= 1;
    Files.write(dump, bytes);
    assertThat(importing(1, dump)).contains("at offset " + bytes.length + ": the checksum");
    for (String part :
        List.of(
            "",
            "appendonly.aof.manifest",
            "appendonly.aof.1.base.rdb",
            "appendonly.aof.1.incr.aof")) {
      assertThat(importing(1, directory.resolve("appendonlydir").resolve(part)))
          .contains("redis-cli --rdb");
    }
    assertThat(send(raftwood, "DBSIZE")).containsExactly(":0");
  }

  @Test
  void existingKeysAreKeptComparedAndReplaced() throws IOException {
    start(REDIS_7);
    send(
        redis,
        "MSET same v type v expiry v missing v",
        "HSET value new v",
        each(5, "'RPUSH', 'large', string.rep(i, 1000000)"),
        "SAVE");
    send(
        raftwood,
        "SET same v",
        "SADD type v",
        "SET expiry v EX 900",
        "HSET value old v",
        "SET extra v",
        "RPUSH large old");

    assertThat(importing(0, dump, "--match=*e")).contains("0 keys written, 4 kept");
    assertThat(importing(1, dump, "--verify"))
        .contains(
            "1 key equal, 6 not",
            "('type'): the type differs",
            "('expiry'): the expiry differs",
            "...): the value differs",
            "('missing'): missing",
            "('extra'): only in");

    ByteArrayOutputStream zipped = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(zipped)) {
      Files.copy(dump, out);
    }
    CliRun piped =
        CliRun.withInput(zipped.toByteArray(), arguments("import", "-", "--overwrite", state()));
    assertThat(piped.out() + piped.err()).contains("6 keys written");
    assertThat(importing(1, dump, "--verify")).contains("6 keys equal, 1 not");
  }

  /** The first one's batch is then waiting to be sent, in flight, or stored. */
  @ParameterizedTest
  @ValueSource(ints = {2500, 4500, 9000})
  void aNameThatComesAgainInALaterBatchIsNotMerged(int between) throws IOException {
    StringBuilder file = new StringBuilder("REDIS0009\u00fe\0\2\5twice\1\5first");
    for (int i = 0; i < between; i++) {
      file.append("\0\4%04d\1v".formatted(i));
    }
    // A checksum of zero stands for none.
    file.append("\2\5twice\1\5again\u00ff").append("\0".repeat(Long.BYTES));
    Files.writeString(dump, file, StandardCharsets.ISO_8859_1);

    assertThat(importing(0, dump)).contains(between + 1 + " keys written, 1 kept");
    assertThat(send(raftwood, "SCARD twice", "SISMEMBER twice first")).containsExactly(":1", ":1");
  }

  @Test
  void interruptedWithinAnObjectItResumes() throws Exception {
    start(REDIS_7);
    send(
        redis,
        "MSET a 1 b 2",
        "SELECT 1",
        each(20, "'RPUSH', 'list', string.rep(i % 10, 270000)"),
        "SELECT 2",
        "SET c 3",
        "SAVE");
    Thread slow = new Thread(() -> CliRun.of(arguments("import", dump, state(), "--rate=0.1")));
    slow.start();
    Await.until(
        "the list has begun",
        Duration.ofMinutes(1),
        () -> send(raftwood, "SELECT 1", "EXISTS list").contains(":1"));
    slow.interrupt();
    slow.join();

    assertThat(importing(0, dump)).contains("resuming after 2 keys", "4 keys written, 0 kept");
    assertThat(importing(0, dump, "--verify")).contains("4 keys equal");
  }

  /** Each type in its small and its large encoding, with numbers and strings of all widths. */
  private void fill(String name) throws IOException {
    for (String value :
        List.of(
            "string.format('%d', (-2) ^ i)", "string.rep('ab', i * i)", "'\\\\0\\\\255' .. i")) {
      for (String call :
          List.of(
              "'SET', $ .. i",
              "'RPUSH', $",
              "'SADD', $",
              "'HSET', $, -i",
              "'ZADD', $, i / 4",
              "'XADD', $, '*', i % 3")) {
        send(
            redis,
            each(62, call.replace("$", "'k" + (call + value).hashCode() + "'") + ", " + value));
      }
    }
    send(
        redis,
        "SET blank '' PXAT " + LATER,
        "SADD short 1 -2",
        "SADD int 70000",
        "ZADD z inf a -inf b",
        each(9, "'XADD', 'edge', '*', 'f', string.rep('v', 16373 + i)"),
        "XADD edge 18446744073709551615-18446744073709551615 f v",
        each(1500, "'XADD', 'x', '1-' .. i, 'f', i, 'f', ''"),
        "HSET small z 1 1 2 2 3",
        each(600, "'HSET', 'large', i, i"));
    send(redis, StreamSample.WRITES.toArray(String[]::new));
    if (!name.equals(REDIS_7)) {
      for (String key : List.of("small", "large")) {
        send(
            redis,
            "HPEXPIREAT " + key + " " + LATER + " FIELDS 1 1",
            "HPEXPIREAT " + key + " " + (LATER - 77) + " FIELDS 1 2");
      }
    }
    send(redis, "SELECT 15", "SET z other", "RPUSH l a", "PEXPIREAT l " + LATER, "SAVE");
  }

  private static List<Object> content(int port, String name) throws IOException {
    return List.of(
        RedisContent.of(port),
        RedisContent.of(port, 15),
        send(port, "XINFO GROUPS x", "XPENDING x g", "XINFO GROUPS empty"),
        name.equals(REDIS_7)
            ? send(port, "HKEYS small")
            : send(port, "HPEXPIRETIME small FIELDS 3 1 2 z", "HPEXPIRETIME large FIELDS 3 1 2 3"));
  }

  private static Optional<Path> program(String name) {
    return name.equals(REDIS_7) ? RedisServer.program() : RedisServer.program(name);
  }

  /** Starts a server that loads {@link #dump}, if that exists, with all its checks. */
  private void start(String name, String... settings) throws IOException {
    stop();
    Stream<String> common = Stream.of("--port", "" + redis, "--sanitize-dump-payload", "yes");
    server =
        RedisServer.start(
            program(name).orElseThrow(),
            directory,
            Stream.concat(common, Stream.of(settings)).toArray(String[]::new));
    Await.until(
        "the file is loaded",
        Duration.ofMinutes(1),
        () -> RespClient.askOnce(redis, "DBSIZE").startsWith(":"));
  }

  private static String each(int count, String call) {
    return "EVAL \"for i = 1, " + count + " do redis.call(" + call + ") end\" 0";
  }

  /** The replies, none of which is an error. */
  private static List<String> send(int port, String... lines) throws IOException {
    List<String> replies = new ArrayList<>();
    try (RespClient client = new RespClient(port)) {
      for (String line : lines) {
        replies.add(client.send(line + "\r\n").reply().strip());
      }
    }
    assertThat(replies).noneMatch(reply -> reply.startsWith("-"));
    return replies;
  }

  private String state() {
    return "--state=" + directory.resolve("state");
  }

  private String importing(int exitCode, Object... arguments) {
    return run(
        exitCode, Stream.concat(Stream.of("import", state()), Stream.of(arguments)).toArray());
  }

  private static String run(int exitCode, Object... arguments) {
    CliRun run = CliRun.of(arguments(arguments));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    return run.out() + run.err();
  }

  private static String[] arguments(Object... own) {
    return Stream.concat(
            Stream.of(own).map(String::valueOf), Stream.of("-e", CliProcess.endpoints(cluster)))
        .toArray(String[]::new);
  }

  private static String output(Object... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(Stream.of(command).map(String::valueOf).toList())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return said;
  }
}
