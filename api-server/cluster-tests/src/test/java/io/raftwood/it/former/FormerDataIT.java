package io.raftwood.it.former;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.torture.machine.FakeClocks;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.Splits;
import io.raftwood.it.TestSettings;
import io.raftwood.level.FeatureLevel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What users have stored with an earlier build opens whole, and is listed in the same order: a data
 * directory, a backup and an export of one cluster, and answers that it gave. {@code
 * api-server/test/former/make-data} makes them. The same holds after a split.
 *
 * <p>Records of the fixtures expire, so the node's wall clock is set to when they were made.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class FormerDataIT {
  private static final String PASSWORD = "a former secret";

  /** The node of the data directory keeps its addresses. */
  private static final List<Integer> PORTS = List.of(21_180, 21_190);

  /**
   * An import gives new revisions, also as versions of a tree's entries. The importing node decides
   * how many entries the nodes of a tree have.
   */
  private static final UnaryOperator<String> AS_IMPORTED =
      line ->
          line.replaceAll(",\"(revision|leafMax|innerMax)\":[0-9]+", "")
              .replaceAll("^(\\{\"kind\":\"entry\".*),\"version\":[0-9]+", "$1");

  private static final Optional<FakeClocks> CLOCKS = FakeClocks.find();

  @TempDir Path directory;

  private final int redisPort = FreePorts.take(1).get(0);

  private long pid;

  /**
   * The files of one commit.
   *
   * @param commit names their directory
   * @param made a moment just after they were written
   * @param level the feature level of the build
   */
  record Fixture(String commit, Instant made, int level) {
    /** Whether the logs have entries that the tablets lack. */
    boolean unapplied() {
      return allTypes() || commit.endsWith("-unapplied");
    }

    boolean redis() {
      return level >= 4;
    }

    /** Whether it has all of Redis' types, databases, hash tags, scripts and a split group. */
    boolean allTypes() {
      return level >= 6;
    }

    /** Whether it has a pinned database, a user confined to it, and hash fields that expire. */
    boolean pins() {
      return level >= 7;
    }

    /** Whether it has history, a size limit, a backup's status, channels and an old password. */
    boolean history() {
      return level >= 8;
    }
  }

  private static List<Fixture> fixtures() {
    return List.of(
        new Fixture("5ab5262", Instant.parse("2026-12-22T05:36:00Z"), 1),
        new Fixture("c4524c9c", Instant.parse("2026-12-27T06:10:00Z"), 5),
        new Fixture("ffdbfc6a", Instant.parse("2026-12-30T02:09:35Z"), 6),
        new Fixture("a86e8e2e", Instant.parse("2027-01-02T03:10:58Z"), 7),
        new Fixture("428c4672", Instant.parse("2027-01-04T04:04:10Z"), 8),
        new Fixture("f0170776", Instant.parse("2027-01-05T19:12:58Z"), 9));
  }

  static List<Fixture> files() {
    return TestSettings.cases(fixtures(), List.of(fixtures().getLast()));
  }

  /** The first two fixtures cannot show a replay, so their builds have a second directory. */
  static Stream<Fixture> directories() {
    return Stream.concat(
        fixtures().stream(),
        Stream.of(
            new Fixture("5ab5262-unapplied", Instant.parse("2027-01-05T19:14:57Z"), 1),
            new Fixture("c4524c9c-unapplied", Instant.parse("2027-01-05T19:17:39Z"), 5)));
  }

  @ParameterizedTest
  @MethodSource("directories")
  void aDataDirectory(Fixture fixture) throws Exception {
    String commit = fixture.commit();
    Path password = Files.writeString(directory.resolve("password"), PASSWORD + "\n");
    String ada = " --user ada --password-file " + password;
    FormerFiles.unpack(commit + "/data.zip", directory.resolve("n1/data"));
    PORTS.forEach(FreePorts::awaitFree);
    ClusterSpec spec = oneNode(fixture).withDataGroups(2).with("auth.enabled", "true");
    spec = fixture.history() ? spec.with("history.retention", "24h") : spec;
    Path past = directory.resolve("past.backup");
    try (ProcessCluster cluster = ProcessCluster.open(spec, directory, PORTS)) {
      pid = cluster.process(0).pid();
      CommandsHere commands = new CommandsHere(cluster);
      String level = commands.run("admin level -o json" + ada).ok();
      assertThat(JSON.parseObject(level).getIntValue("level"))
          .isEqualTo(FeatureLevel.OLDEST_SERVED);
      assertThat(exported(commands, ada)).isEqualTo(lines(commit, UnaryOperator.identity()));
      assertResponsesStay(commit, new PlainHttp(cluster));
      assertRepliesStay(fixture, true);
      if (fixture.unapplied()) {
        assertLogsReplayed(new PlainHttp(cluster));
      }
      if (fixture.pins()) {
        assertGuardRemembers(commit, commands.run("admin guard" + ada).ok());
      }
      if (fixture.history()) {
        String moment = Files.readString(copy(commit + "/past.txt")).strip();
        commands.run("backup save " + past + " --at " + moment + ada).ok();
      }
      // Rows may change their form with each level, which nobody must see.
      commands.run("admin level raise" + ada).ok();
      assertResponsesStay(commit, new PlainHttp(cluster));
      assertRepliesStay(fixture, true);
      assertThat(exported(commands, ada)).isEqualTo(lines(commit, UnaryOperator.identity()));
      commands.run("admin grow --groups 3 --end-history --wait" + ada).ok();
      assertThat(commands.run("admin status" + ada).ok()).contains("data-2");
      assertResponsesStay(commit, new PlainHttp(cluster));
      assertRepliesStay(fixture, true);
      assertThat(exported(commands, ada)).isEqualTo(lines(commit, UnaryOperator.identity()));
      String again = "kv hash incr counts once 5 --idempotency-key once" + ada;
      assertThat(commands.run(again).ok().strip()).isEqualTo("5");
      assertThat(commands.run("kv hash get counts once" + ada).ok().strip()).isEqualTo("7");
      if (fixture.redis()) {
        try (RespClient client = connect(true)) {
          FormerObjects objects = new FormerObjects(client);
          if (fixture.pins()) {
            objects.outgrowOrder();
          }
          objects.assertChangeable();
          if (fixture.allTypes()) {
            objects.assertScriptStored();
          }
        }
      }
      assertTaggedChangeable(fixture, true);
      if (fixture.pins()) {
        assertPinned(commands, ada);
        assertConfined();
      }
      if (fixture.history()) {
        assertLevelEightStays(commands, ada);
        assertFlushCanBeUndone(commands, past, ada);
      }
    }
  }

  private void assertLevelEightStays(CommandsHere commands, String options) throws IOException {
    assertLimited(commands, options);
    assertThat(commands.run("backup status" + options).ok()).doesNotContain("never");
    try (RespClient shop = new RespClient(redisPort)) {
      assertThat(shop.ask("AUTH", "shop", "a newer secret")).isEqualTo("+OK\r\n");
      assertThat(shop.ask("PUBLISH", "shop.news", "v")).isEqualTo(":0\r\n");
      assertThat(shop.ask("PUBLISH", "news", "v")).startsWith("-NOPERM");
    }
  }

  private static void assertLimited(CommandsHere commands, String options) {
    assertThat(commands.run("admin databases" + options).ok())
        .containsPattern("(?m)^5 .* 1.0 MiB +volatile-lru");
  }

  private void assertFlushCanBeUndone(CommandsHere commands, Path past, String options)
      throws IOException {
    commands.run("import " + past + " --from-database 6" + options).ok();
    try (RespClient client = connect(true)) {
      client.ask("SELECT", "6");
      assertThat(client.ask("GET", "lost")).contains("by the flush");
    }
  }

  /** The replay of the logs and this test's requests may add to the counts. */
  private void assertGuardRemembers(String commit, String table) throws IOException {
    for (String line : Files.readAllLines(copy(commit + "/guard.txt"))) {
      String[] then = line.split(" +", 0);
      assertThat(table.lines().map(row -> row.split(" +", 0)))
          .anySatisfy(now -> {
            assertThat(now).startsWith(then[0], then[1]);
            assertThat(Long.parseLong(now[2])).isGreaterThanOrEqualTo(Long.parseLong(then[2]));
          });
    }
  }

  private static void assertPinned(CommandsHere commands, String options) {
    assertThat(commands.run("admin databases" + options).ok())
        .containsPattern("(?m)^7 .* slot 700 ");
  }

  private void assertConfined() throws IOException {
    try (RespClient shop = new RespClient(redisPort)) {
      assertThat(shop.ask("AUTH", "shop", PASSWORD)).isEqualTo("+OK\r\n");
      assertThat(shop.ask("GET", "counter")).startsWith("-NOPERM");
      assertThat(shop.ask("SELECT", "7")).isEqualTo("+OK\r\n");
      assertThat(shop.ask("GET", "late:lock")).isEqualTo("$5\r\nyours\r\n");
    }
  }

  /**
   * The first command after each group's snapshot creates a tree. If this process has applied it,
   * the tablet had none of the later scripts and transactions either.
   */
  private static void assertLogsReplayed(PlainHttp http) throws IOException {
    String metrics = http.ask(0, "GET", "/metrics", "ada:" + PASSWORD, "").text();
    String once =
        "raftwood_tree_commands_total{command=\"create\",group=\"%s\",result=\"created\"} 1.0";
    assertThat(metrics.lines().filter(line -> line.contains("{command=\"create\",")))
        .containsExactlyInAnyOrder(once.formatted("data-0"), once.formatted("data-1"));
  }

  private void assertTaggedChangeable(Fixture fixture, boolean logIn) throws IOException {
    if (fixture.allTypes()) {
      try (RespClient client = connect(logIn)) {
        new FormerObjects(client).assertTaggedChangeable();
        if (fixture.pins()) {
          new FormerObjects(client).assertFieldsChangeable();
        }
      }
    }
  }

  @AfterEach
  void cleanUpAfterTheClock() {
    FakeClocks.cleanUp(pid);
  }

  private ClusterSpec oneNode(Fixture fixture) {
    Map<String, String> environment = new HashMap<>();
    environment.put("RAFTWOOD_REDIS_PORT", Integer.toString(redisPort));
    assumeTrue(CLOCKS.isPresent(), "needs libfaketime");
    environment.putAll(CLOCKS.get().startingAt(fixture.made()));
    return ClusterSpec.calm().withNodes(1).withEnvironment(0, environment);
  }

  private void assertRepliesStay(Fixture fixture, boolean logIn) throws IOException {
    if (!fixture.redis()) {
      return;
    }
    Path requests = copy(fixture.commit() + "/redis-requests.txt");
    Path replies = copy(fixture.commit() + "/redis-replies.resp");
    try (RespClient client = connect(logIn)) {
      assertThat(client.send(Files.readString(requests) + "QUIT\n").rest())
          .isEqualTo(Files.readString(replies, StandardCharsets.ISO_8859_1));
    }
  }

  private RespClient connect(boolean logIn) throws IOException {
    RespClient client = new RespClient(redisPort);
    if (logIn) {
      assertThat(client.ask("AUTH", "ada", PASSWORD)).isEqualTo("+OK\r\n");
    }
    return client;
  }

  /** Old cursors go on where they were; new ones may look different. */
  private void assertResponsesStay(String commit, PlainHttp http) throws Exception {
    for (String line : Files.readAllLines(copy(commit + "/answers.tsv"))) {
      String[] asked = line.split("\t", 2);
      byte[] response = http.ask(0, "GET", asked[0], "ada:" + PASSWORD, "").body();
      assertThat(withoutCursor(new String(response, StandardCharsets.UTF_8).strip()))
          .as(asked[0])
          .isEqualTo(withoutCursor(asked[1]));
    }
  }

  private static String withoutCursor(String response) {
    return response.replaceAll("\"cursor\":\"[^\"]+\"", "\"cursor\":\"...\"");
  }

  @ParameterizedTest
  @MethodSource("files")
  void aBackup(Fixture fixture) throws Exception {
    String commit = fixture.commit();
    Path backup = copy(commit + "/cluster.backup");
    try (ProcessCluster cluster = ProcessCluster.start(oneNode(fixture), directory)) {
      pid = cluster.process(0).pid();
      CommandsHere commands = new CommandsHere(cluster);
      commands.run("backup restore " + backup).ok();
      assertThat(exported(commands, "")).isEqualTo(lines(commit, UnaryOperator.identity()));
      assertRepliesStay(fixture, false);
      assertThat(new PlainHttp(cluster).ask(0, "GET", "/admin/hash-tags", "", "").text())
          .contains("\"enabled\":" + fixture.allTypes());
      if (fixture.pins()) {
        assertPinned(commands, "");
      }
      if (fixture.history()) {
        assertLimited(commands, "");
      }
      commands.run("admin hash-tags on").ok();
      new Splits(cluster).at(512);
      assertThat(exported(commands, "")).isEqualTo(lines(commit, UnaryOperator.identity()));
      assertRepliesStay(fixture, false);
      assertTaggedChangeable(fixture, false);
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void anExport(Fixture fixture) throws Exception {
    String commit = fixture.commit();
    Path export = copy(commit + "/export.jsonl");
    try (ProcessCluster cluster = ProcessCluster.start(oneNode(fixture), directory)) {
      pid = cluster.process(0).pid();
      CommandsHere commands = new CommandsHere(cluster);
      commands.run("import " + export).ok();
      assertThat(exported(commands, "").stream().map(AS_IMPORTED).toList())
          .isEqualTo(lines(commit, AS_IMPORTED));
      assertRepliesStay(fixture, false);
      assertTaggedChangeable(fixture, false);
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void aBackupByDatabase(Fixture fixture) throws Exception {
    String importing = "import " + copy(fixture.commit() + "/cluster.backup");
    List<String> all = lines(fixture.commit(), AS_IMPORTED);
    Map<Integer, List<String>> keys =
        all.stream()
            .filter(line -> line.matches("(?s)\\{\"kind\":\"(key|element|stream).*"))
            .collect(Collectors.groupingBy(line -> JSON.parseObject(line).getIntValue("db")));
    try (ProcessCluster cluster = ProcessCluster.start(oneNode(fixture), directory)) {
      pid = cluster.process(0).pid();
      CommandsHere commands = new CommandsHere(cluster);
      Set<String> expected = new HashSet<>();
      for (int database : keys.keySet()) {
        commands.run(importing + " --from-database " + database).ok();
        expected.addAll(keys.get(database));
        assertThat(exported(commands, "").stream().map(AS_IMPORTED).toList())
            .isEqualTo(all.stream().filter(expected::contains).toList());
      }
      commands.run(importing + " --overwrite").ok();
      assertThat(exported(commands, "").stream().map(AS_IMPORTED).toList()).isEqualTo(all);
      assertRepliesStay(fixture, false);
    }
  }

  /** All lines of an export, sorted: groups and rows may come in another order. */
  private List<String> exported(CommandsHere commands, String options) throws IOException {
    Path file = directory.resolve("exported");
    Files.deleteIfExists(file);
    commands.run("export " + file + options).ok();
    return comparable(file);
  }

  private List<String> lines(String commit, UnaryOperator<String> seen) throws IOException {
    return comparable(copy(commit + "/export.jsonl")).stream().map(seen).toList();
  }

  private List<String> comparable(Path export) throws IOException {
    // The exports of earlier releases lack these kinds.
    return Files.readAllLines(export).stream()
        .filter(line -> !line.matches("(?s)\\{\"kind\":\"(export|limit|property)\".*"))
        .sorted()
        .toList();
  }

  private Path copy(String name) throws IOException {
    Path file = directory.resolve("former-" + name.replace('/', '-'));
    if (!Files.exists(file)) {
      try (InputStream stored = getClass().getResourceAsStream(name)) {
        Files.copy(stored, file);
      }
    }
    return file;
  }
}
