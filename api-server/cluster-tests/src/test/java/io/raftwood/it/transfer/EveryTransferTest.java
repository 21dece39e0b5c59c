package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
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
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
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

  /** Exports that select, and so need no selection to be imported. */
  private static final List<String> OF_DATABASE_3 =
      List.of("export --database 3", "export --database 3 --format rdb --rdb-json");

  /** The only samples that no import can bring: an imported tree has other nodes. */
  private static final List<String> BELOW_THE_ROOT = List.of("deep0", "deep3");

  /** Each sample is looked for in all of them, so that none arrives in a wrong one unnoticed. */
  private static final List<Integer> DATABASES = List.of(0, 3, 5);

  private static final Map<Sample, String> STORED = new HashMap<>();
  private static final Map<Sample, String> ABSENT = new HashMap<>();
  private static final Map<String, Ending> SAVES = new HashMap<>();

  @TempDir static Path home;
  private static Clients source;
  private static Clients target;

  /** What the target holds, if the last test has found that out. */
  private static Optional<Map<Place, String>> known = Optional.empty();

  private record Place(Sample sample, int database) {}

  /** Options, what they select, and the database that gets that of each of the source's. */
  record Selection(String options, Predicate<Sample> selects, IntUnaryOperator target) {

    Selection(String options, Predicate<Sample> selects) {
      this(options, selects, IntUnaryOperator.identity());
    }

    Selection to(int database) {
      return new Selection(options + " --to-database " + database, selects, _ -> database);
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
    if (name.equals("target")) {
      spec = spec.with("history.retention", "1h");
    }
    Cluster cluster = EmbeddedCluster.start(spec, home.resolve(name));
    return new Clients(cluster, port, new RespClient(port), cluster.client(0, Cluster.READY_LIMIT));
  }

  private static void stop(Clients clients) throws IOException {
    clients.connection().close();
    clients.http().close();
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
    Stream.concat(FORMATS.stream(), OF_DATABASE_3.stream())
        .forEach(format -> SAVES.put(format, source.run(format + " " + fileOf(format))));
  }

  @AfterAll
  static void stopBoth() throws IOException {
    stop(source);
    stop(target);
  }

  @BeforeEach
  void emptyTheTarget() throws IOException {
    for (Place place : (known.isPresent() ? known.get() : contents()).keySet()) {
      place.sample().remove().on(target, place.database());
    }
    known = Optional.empty();
  }

  /** The samples that the target has, as they read. */
  private static Map<Place, String> contents() throws IOException {
    Map<Place, String> contents = new HashMap<>();
    for (Sample sample : SAMPLES) {
      for (int database : sample.scope() == Scope.LIBRARY ? List.of(0) : DATABASES) {
        contents.put(new Place(sample, database), sample.read().on(target, database));
      }
    }
    contents.entrySet().removeIf(one -> one.getValue().equals(ABSENT.get(one.getKey().sample())));
    return contents;
  }

  private static Ending importing(Path file, String options) {
    return target.run("import " + file + " --state " + home.resolve("state") + " " + options);
  }

  static Stream<Arguments> pairs() {
    Predicate<Sample> ofRedis =
        sample -> sample.scope() != Scope.TABLE && sample.scope() != Scope.TREE;
    Selection third = new Selection("--from-database 3", ofRedis.and(in(3)));
    List<Selection> ofKeys =
        List.of(
            new Selection("", _ -> true),
            new Selection("--all-databases", ofRedis),
            third,
            third.to(5),
            new Selection("--match key-*", sample -> sample.name().startsWith("key-")));
    List<Selection> named = List.of(byName("", 0, Scope.TABLE), byName("", 0, Scope.TREE));
    Selection whole = new Selection("--database 3", in(3));
    Selection part = byName("--database 3 --match key-s* ", 3, Scope.TABLE);
    List<Selection> ofDatabase =
        List.of(
            whole,
            new Selection(whole.options(), in(3).and(sample -> sample.scope() != Scope.LIMIT))
                .to(0),
            new Selection("--database 0", in(0)).to(3),
            new Selection(
                part.options(), part.selects().or(sample -> sample.name().startsWith("key-s"))),
            byName("--database 3 ", 3, Scope.TREE).to(5));
    return Stream.of(
            each(FORMATS, ofKeys),
            each(FORMATS.stream().filter(format -> !format.contains("rdb")).toList(), named),
            each(List.of(BACKUP, EXPORT), ofDatabase),
            each(OF_DATABASE_3, List.of(new Selection("", in(3)))))
        .flatMap(pairs -> pairs);
  }

  private static Stream<Arguments> each(List<String> formats, List<Selection> selections) {
    return formats.stream()
        .flatMap(format -> selections.stream().map(selection -> Arguments.of(format, selection)));
  }

  private static Predicate<Sample> in(int database) {
    return sample -> sample.database() == database && sample.scope() != Scope.LIBRARY;
  }

  private static Selection byName(String options, int database, Scope scope) {
    Predicate<Sample> selects =
        in(database)
            .and(sample -> sample.scope() == scope && !BELOW_THE_ROOT.contains(sample.name()));
    return new Selection(
        SAMPLES.stream()
            .filter(selects)
            .map(sample -> (scope == Scope.TABLE ? "--table " : "--tree ") + sample.name())
            .collect(Collectors.joining(" ", options, "")),
        selects);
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
    known = Optional.of(contents());
    Map<Place, String> unexpected = new HashMap<>(known.get());
    List<String> lacking = new ArrayList<>();
    for (Sample sample : SAMPLES.stream().filter(selection.selects()).toList()) {
      String arrived =
          unexpected.remove(new Place(sample, selection.target().applyAsInt(sample.database())));
      if (!STORED.get(sample).equals(arrived)) {
        lacking.add(sample.name());
        // An RDB export does not name each tree.
        boolean unnamed = format.contains("rdb") && sample.scope() == Scope.TREE;
        assertThat(failures)
            .as("%s is %s", sample.name(), arrived)
            .contains(unnamed ? "the trees" : sample.name());
      }
    }
    assertThat(unexpected).isEmpty();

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
    for (int database : List.of(0, 3)) {
      String root = target.tree(database, "create", "'tree_id':'oak" + database + "'");
      target.tree(
          database, "casmetaprop", "'prop_name':'owner','value':'newer','node_id':'" + root + "'");
      String fruit = "'tree_id':'{t}fruit" + database + "'";
      target.tree(database, "create", fruit);
      target.tree(database, "insert", fruit + ",'key':2,'value':'newer'");
      target.post(database, "/hset?key=a&tb=fields" + database, "newer");
    }

    Map<Sample, String> existing = new HashMap<>();
    for (Sample sample : SAMPLES) {
      existing.put(sample, sample.read().on(target, sample.database()));
    }
    existing.entrySet().removeIf(one -> one.getValue().equals(ABSENT.get(one.getKey())));
    assertThat(existing).hasSize(12);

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

  @ParameterizedTest
  @CsvSource({"0,table fields0", "3,'database 3, table fields3'"})
  void aTableOfAnotherKindIsNamed(int database, String name) throws IOException {
    target.post(database, "/sadd?tb=fields" + database, "a");
    Ending imported =
        importing(
            fileOf(EXPORT),
            "--database %1$d --table fields%1$d --table scores%1$d".formatted(database));
    target.post(database, "/srem?tb=fields" + database, "a");
    assertThat(imported.exitCode()).isOne();
    assertThat(imported.err()).contains(name + ": it is of another kind").doesNotContain("scores");
  }

  @Test
  void aComparisonOfKeysPassesOverTablesAndTrees() {
    Ending compared =
        source.run(
            "import %s --verify --state %s"
                .formatted(fileOf("export --format rdb --rdb-json"), home.resolve("state")));
    assertThat(compared.out()).contains("equal, 1 not");
    assertThat(compared.err()).contains("key-bloom");
  }

  @Test
  void whatStaysBehindByDesignIsMentioned() {
    assertThat(importing(fileOf(EXPORT), "--from-database 3 --dry-run").err())
        .contains("database 3 also has tables or trees");
    assertThat(importing(fileOf(EXPORT), "--database 3 --to-database 0 --dry-run").err())
        .contains("the limit of database 3", "stays behind");
  }

  @Test
  void anApplicationMovesOutOfDatabase0AndADropIsUndone(@TempDir Path directory) throws Exception {
    List<Sample> own =
        SAMPLES.stream().filter(in(0)).filter(one -> !BELOW_THE_ROOT.contains(one.name())).toList();
    for (Sample sample : own) {
      sample.write().on(target, 0);
    }
    Path file = directory.resolve("move.jsonl");
    target.run("export " + file + " --database 0").ok();
    target.run("import " + file + " --database 0 --to-database 3 --dry-run").ok();
    target.run("import " + file + " --database 0 --to-database 3").ok();
    for (Sample sample : own) {
      sample.remove().on(target, 0);
    }

    Map<Place, String> moved =
        own.stream().collect(Collectors.toMap(sample -> new Place(sample, 3), STORED::get));
    assertThat(contents()).isEqualTo(moved);

    Await.until(
        "history",
        Cluster.READY_LIMIT,
        () -> target.run("backup history -o json").out().contains("\"now\""),
        target.cluster()::logs);
    long before = target.cluster().status(0).replicas("data-0").getFirst().indexes().applied();
    target.tree(3, "drop", "'tree_id':'oak0'");
    target.post(3, "/srem?tb=members0", "a");
    Path past = directory.resolve("before.backup");
    target.run("backup save " + past + " --at data-0=" + before).ok();
    target.run("import " + past + " --database 3").ok();
    assertThat(contents()).isEqualTo(moved);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"'kind':'field','table':'t','field':'f'", "'kind':'entry','tree':'t','key':'k'"})
  void tablesAndTreesMustFitIntoTheLimit(String members, @TempDir Path directory)
      throws IOException {
    String line = "{" + members.replace('\'', '"') + ",\"value\":\"" + "v".repeat(30_000) + "\"}\n";
    Path file = Files.writeString(directory.resolve("large"), line.repeat(40));
    target.run("admin databases limit 5 1MiB --policy allkeys-lru").ok();
    Ending refused = importing(file, "--database 0 --to-database 5");
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.err()).contains("nothing was imported", "cause eviction");
  }

  @Test
  void anImportOfATreeResumesInItsDatabase(@TempDir Path directory) throws IOException {
    String lines =
        IntStream.range(0, 2100)
            .mapToObj(
                key -> "{'kind':'entry','db':3,'tree':'long','key':" + key + ",'value':'v'}\n")
            .collect(Collectors.joining("", "{'kind':'tree','db':3,'tree':'long'}\n", ""))
            .replace('\'', '"');
    Path file = directory.resolve("file");
    String options = "--database 3 --to-database 5";
    assertThat(importing(Files.writeString(file, lines + "oops"), options).exitCode()).isOne();
    Ending rest = importing(Files.writeString(file, lines), options);
    assertThat(target.tree(5, "drop", "'tree_id':'long'")).isNotEqualTo("null");
    assertThat(rest.ok()).contains("0 written, 101 kept");
    assertThat(rest.err()).contains("lines 1 to 2000 are already imported");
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
