package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere.Ending;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.transfer.Sample.Clients;
import io.raftwood.it.transfer.Sample.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every type of data goes through every pair of export and import, with each selecting option. It
 * arrives equal, or a command fails and names it.
 */
@Tag("cluster")
@Tag("long")
class EveryTransferTest {
  private static final List<Sample> SAMPLES = Sample.all();
  private static final String BACKUP = "backup save";
  private static final String EXPORT = "export";
  private static final List<String> FORMATS =
      List.of(
          BACKUP,
          EXPORT,
          "export --structure",
          "export --format rdb",
          "export --format rdb --rdb-json");

  /** The only sample that no import can bring: an imported tree has other nodes. */
  private static final String BELOW_THE_ROOT = "deep";

  private static final Map<Sample, String> STORED = new HashMap<>();
  private static final Map<Sample, String> ABSENT = new HashMap<>();
  private static final Map<String, Ending> SAVES = new HashMap<>();

  @TempDir static Path home;
  private static Clients source;
  private static Clients target;

  /** Options, what they select, and the database that gets the keys of database 3. */
  record Selection(String options, Predicate<Sample> selects, int third) {
    int databaseOf(Sample sample) {
      return sample.database() == 3 ? third : sample.database();
    }

    @Override
    public String toString() {
      return options;
    }
  }

  private static Clients start(String name, int groups) throws IOException {
    int port = FreePorts.take(1).get(0);
    ClusterSpec spec =
        ClusterSpec.calm().withNodes(1).withDataGroups(groups).with("redis.port", "" + port);
    return new Clients(EmbeddedCluster.start(spec, home.resolve(name)), port, new RespClient(port));
  }

  private static void stop(Clients clients) throws IOException {
    clients.connection().close();
    clients.cluster().close();
  }

  private static Path fileOf(String format) {
    return home.resolve(format.replace(" ", ""));
  }

  @BeforeAll
  static void saveInEachFormat() throws IOException {
    source = start("source", 2);
    target = start("target", 1);
    for (Sample sample : SAMPLES) {
      ABSENT.put(sample, sample.read().on(source, sample.database()));
      assertThat(sample.write().on(source, sample.database()))
          .as(sample.name())
          .doesNotContain("-ERR");
      STORED.put(sample, sample.read().on(source, sample.database()));
      assertThat(STORED.get(sample)).as(sample.name()).isNotEqualTo(ABSENT.get(sample));
    }
    FORMATS.forEach(format -> SAVES.put(format, source.run(format + " " + fileOf(format))));
  }

  @AfterAll
  static void stopBoth() throws IOException {
    stop(source);
    stop(target);
  }

  @BeforeEach
  void emptyTheTarget() throws IOException {
    for (Sample sample : SAMPLES) {
      sample.remove().on(target, sample.database());
      if (sample.database() == 3) {
        sample.remove().on(target, 5);
      }
    }
  }

  private static Ending importing(Path file, String options) {
    return target.run("import " + file + " --state " + home.resolve("state") + " " + options);
  }

  static Stream<Arguments> pairs() {
    List<Selection> ofKeys =
        List.of(
            new Selection("", sample -> true, 3),
            new Selection(
                "--all-databases",
                sample -> sample.scope() != Scope.TABLE && sample.scope() != Scope.TREE,
                3),
            new Selection("--from-database 3", sample -> sample.database() == 3, 3),
            new Selection("--from-database 3 --to-database 5", sample -> sample.database() == 3, 5),
            new Selection("--match key-*", sample -> sample.name().startsWith("key-"), 3));
    List<Selection> named = List.of(byName("--table", Scope.TABLE), byName("--tree", Scope.TREE));
    return FORMATS.stream()
        .flatMap(format ->
            Stream.concat(ofKeys.stream(), format.contains("rdb") ? Stream.of() : named.stream())
                .map(selection -> Arguments.of(format, selection)));
  }

  private static Selection byName(String option, Scope scope) {
    Predicate<Sample> selects =
        sample -> sample.scope() == scope && !sample.name().equals(BELOW_THE_ROOT);
    return new Selection(
        SAMPLES.stream()
            .filter(selects)
            .map(sample -> option + " " + sample.name())
            .collect(Collectors.joining(" ")),
        selects,
        3);
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void whatIsSelectedArrivesEqualOrIsNamed(String format, Selection selection) throws IOException {
    Ending imported = importing(fileOf(format), selection.options());

    String failures =
        Stream.of(SAVES.get(format), imported)
            .filter(ending -> ending.exitCode() != 0)
            .map(Ending::err)
            .collect(Collectors.joining());
    List<String> lacking = new ArrayList<>();
    for (Sample sample : SAMPLES) {
      String arrived = sample.read().on(target, selection.databaseOf(sample));
      if (!selection.selects().test(sample)) {
        assertThat(arrived).as(sample.name()).isEqualTo(ABSENT.get(sample));
      } else if (!arrived.equals(STORED.get(sample))) {
        lacking.add(sample.name());
        // An RDB export does not read the trees.
        boolean unread = format.contains("rdb") && sample.scope() == Scope.TREE;
        assertThat(failures)
            .as("%s is %s", sample.name(), arrived)
            .contains(unread ? "the trees" : sample.name());
      }
    }
    if (format.contains("rdb")) {
      assertThat(lacking)
          .filteredOn(name -> name.startsWith("key-"))
          .isSubsetOf("key-json", "key-bloom");
    } else {
      assertThat(lacking).isSubsetOf(BELOW_THE_ROOT);
      assertThat(failures.isEmpty()).as(failures).isEqualTo(lacking.isEmpty());
    }
  }

  @Test
  void aRestoreBringsEverything() throws IOException {
    Clients restored = start("restored", 1);
    try {
      restored.run("backup restore " + fileOf(BACKUP)).ok();
      for (Sample sample : SAMPLES) {
        assertThat(sample.read().on(restored, sample.database()))
            .as(sample.name())
            .isEqualTo(STORED.get(sample));
      }
    } finally {
      stop(restored);
    }
  }

  @Test
  void redisCliGetsNoFileThatLacksKeys() throws IOException {
    try (RespClient client = new RespClient(source.redisPort())) {
      assertThat(client.send("SYNC\r\n").rest())
          .contains("no RDB file was made", "key-json", "key-bloom");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {BACKUP, EXPORT, "export --format rdb --rdb-json"})
  void onlyOverwriteReplacesAndThenAKeyIsReplacedWhole(String format) throws IOException {
    target.redis(
        3,
        "SET key-string newer",
        "HSET key-hash other 1",
        "RPUSH key-list" + " x".repeat(1300),
        "XADD key-stream 9-9 f v",
        "SET key-set other",
        "SADD key-json other");
    String oak = "'prop_name':'owner','node_id':'" + target.tree("create", "'tree_id':'oak'") + "'";
    target.tree("casmetaprop", oak + ",'value':'newer'");
    target.tree("create", "'tree_id':'fruit'");
    target.tree("insert", "'tree_id':'fruit','key':2,'value':'newer'");
    target.post("/hset?tb=fields&key=a", "newer");
    Map<Sample, String> existing = new HashMap<>();
    for (Sample sample : SAMPLES) {
      existing.put(sample, sample.read().on(target, sample.database()));
    }
    existing.entrySet().removeIf(one -> one.getValue().equals(ABSENT.get(one.getKey())));
    assertThat(existing).hasSize(9);

    importing(fileOf(format), "");
    for (Sample sample : existing.keySet()) {
      assertThat(sample.read().on(target, sample.database()))
          .as(sample.name())
          .isEqualTo(existing.get(sample));
    }
    assertThat(target.run("admin databases").ok())
        .as("a database in use gets no limit")
        .doesNotContain("allkeys-lru");

    importing(fileOf(format), "--overwrite");
    for (Sample sample : existing.keySet()) {
      boolean inFile = sample.scope() == Scope.KEY || !format.contains("rdb");
      assertThat(sample.read().on(target, sample.database()))
          .as(sample.name())
          .isEqualTo((inFile ? STORED : existing).get(sample));
    }
  }

  @Test
  void aTableOfAnotherKindIsNamed() throws IOException {
    target.post("/sadd?tb=fields", "a");
    Ending imported = importing(fileOf(EXPORT), "--table fields --table scores");
    target.post("/srem?tb=fields", "a");
    assertThat(imported.exitCode()).isOne();
    assertThat(imported.err())
        .contains("table fields: it is of another kind")
        .doesNotContain("scores");
  }

  @Test
  void anExportThatIsCutAtALineEndImportsNothing(@TempDir Path directory) throws IOException {
    List<String> lines = Files.readAllLines(fileOf(EXPORT));
    for (int count : List.of(0, 1, lines.size() / 2, lines.size() - 1)) {
      Ending refused =
          importing(Files.write(directory.resolve("cut"), lines.subList(0, count)), "");
      assertThat(refused.exitCode()).isOne();
      assertThat(refused.err())
          .contains(
              count == 0 ? "is empty" : "cut short after line " + count, "nothing was imported");
    }
    assertThat(target.redis(3, "DBSIZE")).startsWith(":0");
  }

  @Test
  void theLimitOfAnInterruptedImportComesWithTheRunThatFinishes(@TempDir Path directory)
      throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(fileOf(EXPORT)));
    lines.add(lines.size() - 1, "oops");
    assertThat(
            importing(Files.write(directory.resolve("bad"), lines), "--from-database 3").exitCode())
        .isOne();
    assertThat(target.run("admin databases").ok()).doesNotContain("allkeys-lru");

    importing(fileOf(EXPORT), "--from-database 3").ok();
    assertThat(target.run("admin databases").ok()).contains("allkeys-lru");
  }

  @Test
  void aLongTextIsExportedAndImported(@TempDir Path directory) throws IOException {
    String last = String.valueOf(12 << 20);
    target.redis(3, "SETRANGE key-string " + last + " end");
    target.run("export " + directory.resolve("file")).ok();
    target.redis(3, "DEL key-string");
    importing(directory.resolve("file"), "").ok();
    assertThat(target.redis(3, "GETRANGE key-string " + last + " -1")).isEqualTo("$3\r\nend\r\n");
  }
}
