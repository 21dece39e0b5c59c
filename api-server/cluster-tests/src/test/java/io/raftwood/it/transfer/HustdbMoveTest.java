package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.CommandsHere.Ending;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves from a {@link FakeHustdb} and back. Each test leaves the cluster without records. */
@Tag("cluster")
@Tag("long")
class HustdbMoveTest {
  private static final String RULES = "--ttl s:=1h --table-ttl t*=1h";
  private static final List<String> READS = List.of("/get", "/hget", "/sismember", "/zscore");
  private static final List<String> WRITES = List.of("/put", "/hset", "/sadd", "/zadd");
  private static final List<String> DELETES = List.of("/del", "/hdel", "/srem", "/zrem");

  private static EmbeddedCluster cluster;

  @TempDir private Path directory;
  private final Random random = new Random(TestSettings.seed("HustdbMoveTest"));
  private final FakeHustdb hustdb = new FakeHustdb(3);
  private final HustdbClient client = cluster.client(0, Duration.ofSeconds(30));

  /** Where the move goes. */
  private int database;

  /** A record as a client names it: {@code kind} indexes the lists of calls. */
  private record Named(int kind, String query, String member, boolean mayExpire) {}

  /** Sends a request, and returns the body of a success. */
  private interface Store {
    Optional<String> ask(String uri, String body);
  }

  HustdbMoveTest() throws IOException {}

  @BeforeAll
  static void start(@TempDir Path files) throws IOException {
    cluster = EmbeddedCluster.start(ClusterSpec.calm().withNodes(1).withDataGroups(2), files);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /** The import deletes what it has written once hustdb is empty. */
  @AfterEach
  void empty() throws IOException {
    try (hustdb;
        client) {
      hustdb.onRequest = _ -> {};
      hustdb.down.clear();
      hustdb.nodes.forEach(node -> node.records.clear());
      move("--no-ttl --final").ok();
      assertThat(new CommandsHere(cluster).run("export -").ok()).doesNotContain("\"version\"");
    }
  }

  private Ending move(String options) throws IOException {
    return new CommandsHere(cluster)
        .run(
            ("import --from-hustdb %s --from-user huststore --from-password-file %s"
                    + " --from-node-user node --from-node-password-file %s --state %s %s")
                .formatted(
                    hustdb.address(FakeHustdb.FRONT),
                    password("huststore"),
                    password("nodepw"),
                    state(),
                    (database == 0 ? "" : "--to-database " + database + " ") + options));
  }

  private Ending back(String options) throws IOException {
    return new CommandsHere(cluster)
        .run(
            "export --to-hustdb %s --to-user huststore --to-password-file %s --state %s %s"
                .formatted(
                    hustdb.address(FakeHustdb.FRONT),
                    password("huststore"),
                    state(),
                    (database == 0 ? "" : "--database " + database + " ") + options));
  }

  private Path state() {
    return directory.resolve("state");
  }

  private Path password(String text) throws IOException {
    return Files.writeString(directory.resolve(text), text);
  }

  private static String failure(Ending run, int exitCode) {
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    return run.err();
  }

  private Optional<String> inHustdb(String uri, String body) {
    return Optional.of(hustdb.serve(FakeHustdb.FRONT, uri, body))
        .filter(reply -> reply.status() == 200)
        .map(FakeNode.Reply::body);
  }

  private Optional<String> inRaftwood(String uri, String body) {
    return Optional.of(ask(uri, body))
        .filter(reply -> reply.status() == 200)
        .map(reply -> new String(reply.body(), StandardCharsets.ISO_8859_1));
  }

  private HttpReply ask(String uri, String body) {
    try {
      return client.request(
          "POST", "/db/" + database + uri, body.getBytes(StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Named> names(int count) {
    List<Named> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String key = List.of("k", "user%3A", "%00%FF", "a%20%26%25b", "%E4%BD%A0").get(i % 5) + i;
      all.add(new Named(0, "?key=" + key, "", false));
      all.add(new Named(0, "?key=s%3A" + i, "", true));
      all.add(
          new Named(1, "?tb=" + (i % 2 == 0 ? "hash" : "tokens") + "&key=" + key, "", i % 2 == 1));
      all.add(new Named(2, "?tb=set", "\u00ff%?\0" + i, false));
      all.add(new Named(3, "?tb=" + (i % 2 == 0 ? "rank" : "top"), "m" + i, i % 2 == 1));
    }
    return all;
  }

  private void change(Store store, List<Named> names, int times, List<Integer> ttls) {
    for (int i = 0; i < times; i++) {
      Named name = names.get(random.nextInt(names.size()));
      if (random.nextInt(4) == 0) {
        store.ask(DELETES.get(name.kind) + name.query, name.member);
      } else {
        String ttl = name.mayExpire ? "&ttl=" + ttls.get(random.nextInt(ttls.size())) : "";
        String score = name.kind == 3 ? "&score=" + random.nextInt(-50, 50) : "";
        store.ask(
            WRITES.get(name.kind) + name.query + ttl + score,
            name.kind < 2 ? "\0\u00fe" + random.nextInt() : name.member);
      }
    }
  }

  private void assertEqualReads(List<Named> names) {
    int found = 0;
    for (Named name : names) {
      String uri = READS.get(name.kind) + name.query;
      Optional<String> there = inHustdb(uri, name.member);
      assertThat(inRaftwood(uri, name.member)).as("%s", name).isEqualTo(there);
      found += there.isPresent() ? 1 : 0;
    }
    assertThat(found).isBetween(names.size() / 4, names.size() - 1);
  }

  @Test
  void aClientReadsTheSameAfterTheMoveAndAfterTheWayBack() throws IOException {
    List<Named> all = names(TestSettings.number("hustdb-records", 500) / 5);
    List<Named> early = all.subList(0, all.size() * 4 / 5);
    change(this::inHustdb, early, 2 * all.size(), List.of(1, 10, 3000));
    hustdb.seconds.addAndGet(5);
    hustdb.onRequest =
        uri -> {
          synchronized (hustdb) {
            change(this::inHustdb, early, uri.contains("/keys") ? 1 : 0, List.of(10, 3000));
          }
        };
    move(RULES).ok();
    assertThat(failure(move(RULES + " --final"), 1)).contains("stop the writers");
    hustdb.down.add(1);
    assertThat(failure(move(RULES), 1)).contains("what only this node has", hustdb.address(1));
    hustdb.onRequest = _ -> {};
    hustdb.down.clear();
    hustdb.seconds.addAndGet(100);
    assertThat(move(RULES + " --final").ok()).contains("both sides are equal");
    assertEqualReads(all);
    assertThat(move(RULES).ok()).contains("0 written, 0 deleted");

    change(this::inRaftwood, all, all.size(), List.of(3000));
    assertThat(failure(move(RULES), 1)).contains("changes that this import has not made");
    List<Map<FakeNode.Name, FakeNode.Stored>> before =
        hustdb.nodes.stream().map(node -> Map.copyOf(node.records)).toList();
    assertThat(back("--dry-run").ok()).contains("\nwrite ", "delete ");
    assertThat(hustdb.nodes).map(node -> node.records).isEqualTo(before);
    back("").ok();
    assertEqualReads(all);
    assertThat(back("").ok()).contains("0 written, 0 deleted");
  }

  @Test
  void aMoveIntoAnotherDatabaseLeavesTheOthersAlone() throws IOException {
    List<Named> all = names(10);
    change(this::inRaftwood, all, all.size(), List.of(3000));
    String others = new CommandsHere(cluster).run("export - --database 0").ok();

    database = 3;
    change(this::inHustdb, all, 2 * all.size(), List.of(3000));
    move(RULES).ok();
    change(this::inHustdb, all, all.size(), List.of(3000));
    assertThat(move(RULES + " --final").ok()).contains("both sides are equal");
    assertEqualReads(all);
    change(this::inRaftwood, all, all.size(), List.of(3000));
    assertThat(failure(move(RULES), 1)).contains("database 3 has changes");
    back("").ok();
    assertEqualReads(all);
    assertThat(new CommandsHere(cluster).run("export - --database 0").ok()).isEqualTo(others);

    // Against another database, every record would count as deleted.
    database = 0;
    assertThat(failure(back(""), 1)).contains("a move into database 3, not 0");
    assertThat(failure(move(RULES), 1)).contains("a move into database 3, not 0");
    all.forEach(name -> inRaftwood(DELETES.get(name.kind) + name.query, name.member));
    database = 3;
  }

  @Test
  void aMoveCausesNoEviction() throws IOException {
    database = 4;
    CommandsHere commands = new CommandsHere(cluster);
    commands.run("admin databases limit 4 1MiB --policy allkeys-lru").ok();
    inHustdb("/hset?tb=large&key=a", "v".repeat(2 << 20));
    assertThat(failure(move("--no-ttl"), 1)).contains("cause eviction");
    commands.run("admin databases limit 4 none").ok();
  }

  @Test
  void whatAClientWouldGetArrivesWithItsVersion() throws IOException {
    for (int i = 0; i < 5; i++) {
      inHustdb("/put?key=a", "old");
    }
    hustdb.down.add(1);
    inHustdb("/del?key=a", "");
    inHustdb("/put?key=a", "new");
    hustdb.down.clear();
    inHustdb("/put?key=b", "x".repeat(8192));
    // A repair has stored the compressed bytes as the value on master1.
    hustdb
        .nodes
        .getFirst()
        .records
        .computeIfPresent(
            new FakeNode.Name('K', "", "b"),
            (_, gz) -> new FakeNode.Stored(gz.value(), 3, 0, false));
    inHustdb("/put?key=s:1&ttl=9", "session");
    inHustdb("/put?key=plain:%7C|{1}", "raw");
    move(RULES).ok();
    assertThat(inRaftwood("/get?key=a", "")).contains("new");
    assertThat(inRaftwood("/get?key=b", "")).contains("x".repeat(8192));
    assertThat(inRaftwood("/get?key=plain:%7C%7C%7B1%7D", "")).contains("raw");
    assertThat(ask("/get?key=b", "").header("Version")).contains("3");
    assertThat(ask("/get?key=b", "").header("Ttl")).isEmpty();
    assertThat(ask("/get?key=s:1", "").header("Ttl").map(Long::valueOf).orElseThrow())
        .isBetween(3000L, 3601L);
    assertThat(move("--ttl s:=never").ok()).contains("1 written, 0 deleted, 3 unchanged");
    assertThat(ask("/get?key=s:1", "").header("Ttl")).isEmpty();
  }

  @Test
  void whatIsInDoubtIsNamed() throws IOException {
    assertThat(failure(move(""), 2)).contains("--no-ttl");
    inHustdb("/put?key=two:130", "first");
    inHustdb("/put?key=two%3A130", "second");
    inHustdb("/put?key=brief&ttl=1", "x");
    hustdb.serve(2, "/hustdb/put?key=a", "stray");
    hustdb.seconds.addAndGet(5);
    assertThat(failure(move("--no-ttl"), 1))
        .contains(
            "('two:130'): different spellings",
            "('brief'): expired, but no rule",
            "('a'): only nodes other");
    assertThat(inRaftwood("/get?key=brief", "")).isEmpty();
    assertThat(inRaftwood("/get?key=a", "")).isEmpty();
    inHustdb("/del?key=two:130", "");
    move("--no-ttl --any-node").ok();
    assertThat(inRaftwood("/get?key=a", "")).contains("stray");
    inRaftwood("/del?key=a", "");
    assertThat(failure(back(""), 1)).contains("('a'): it was taken with --any-node");
    Files.delete(state().resolve("ledger"));
    inRaftwood("/del?key=two:130", "");
    hustdb.nodes.get(2).exportsFail = true;
    assertThat(failure(move("--no-ttl"), 1)).contains("counts 2 records, but has exported 0");
  }

  @Test
  void aCopyThatOnlyMaster2HasAliveIsMovedAndDeletedAgain() throws IOException {
    inHustdb("/zadd?tb=top&score=1", "m");
    // A repair loses the TTL.
    hustdb.serve(FakeHustdb.masterOf("top"), "/hustdb/zadd?tb=top&score=2&ttl=1", "m");
    hustdb.seconds.addAndGet(5);
    move(RULES).ok();
    assertThat(inRaftwood("/zscore?tb=top", "m")).contains("1");
    inRaftwood("/zrem?tb=top", "m");
    back("").ok();
    assertThat(inHustdb("/zscore?tb=top", "m")).isEmpty();
  }

  @Test
  void aTableMayChangeItsTypeBetweenRuns() throws IOException {
    inHustdb("/hset?tb=x&key=a", "v");
    move("--no-ttl").ok();
    inHustdb("/hdel?tb=x&key=a", "");
    inHustdb("/sadd?tb=x", "a");
    assertThat(move("--no-ttl").ok()).contains("1 written, 1 deleted");
    assertThat(inRaftwood("/sismember?tb=x", "a")).isPresent();
  }

  @Test
  void nothingOfAClientIsReplacedOrDeleted() throws IOException {
    inHustdb("/put?key=a", "copy");
    inRaftwood("/put?key=mine", "v");
    assertThat(failure(move("--no-ttl"), 1)).contains("1 record, such as 'mine'");
    assertThat(failure(back(""), 1)).contains("is not the state of an import");
    inRaftwood("/del?key=mine", "");
    // These clients write after the import has read the cluster.
    hustdb.onRequest =
        uri ->
            Optional.of(uri)
                .filter(one -> one.contains("/get?"))
                .ifPresent(_ -> inRaftwood("/put?key=a", "mine"));
    assertThat(failure(move("--no-ttl"), 1)).contains("appeared during this run");
    assertThat(inRaftwood("/get?key=a", "")).contains("mine");
    inRaftwood("/del?key=a", "");
    hustdb.onRequest = _ -> {};
    move("--no-ttl").ok();
    inHustdb("/del?key=a", "");
    hustdb.onRequest =
        uri ->
            Optional.of(uri)
                .filter(one -> one.contains("/export?file=0"))
                .ifPresent(_ -> writeAlone("a"));
    assertThat(failure(move("--no-ttl"), 1)).contains("has not made: a");
    assertThat(inRaftwood("/get?key=a", "")).contains("mine");
    inRaftwood("/del?key=a", "");
  }

  private synchronized void writeAlone(String key) {
    inRaftwood("/put?key=" + key, "mine");
  }

  @Test
  void anInterruptedRunKeepsItsProgress() throws IOException {
    int count = 2500;
    IntStream.range(0, count).forEach(i -> inHustdb("/put?key=k" + i, "v"));
    AtomicInteger reads = new AtomicInteger();
    hustdb.onRequest =
        uri -> {
          if (uri.contains("/get?") && reads.incrementAndGet() > 2100) {
            hustdb.down.addAll(List.of(0, 1, 2));
          }
        };
    assertThat(failure(move("--no-ttl"), 3)).contains("both masters of a range are down");
    // A crash tears the ledger's end, where the stored records are confirmed.
    try (FileChannel ledger =
        FileChannel.open(state().resolve("ledger"), StandardOpenOption.WRITE)) {
      ledger.truncate(ledger.size() - 1001);
    }
    hustdb.onRequest = _ -> {};
    hustdb.down.clear();
    hustdb.nodes.forEach(node -> node.pages = 0);
    assertThat(move("--no-ttl --final").ok()).contains("500 written, 0 deleted, 2000 unchanged");
    assertThat(hustdb.nodes).allSatisfy(node -> assertThat(node.pages).isLessThan(15));
  }

  @Test
  void theWayBackNamesWhatHustdbCannotHoldOrHasChanged() throws IOException {
    assertThat(failure(back(""), 1)).contains("is not the state of an import");
    inHustdb("/put?key=a", "copied");
    move("--no-ttl").ok();
    inHustdb("/put?key=a", "newer");
    inHustdb("/put?key=other", "never copied");
    inRaftwood("/del?key=a", "");
    List<String> unfit = List.of("x%3Fy", "l".repeat(5000), "year&ttl=31536000");
    unfit.forEach(key -> inRaftwood("/put?key=" + key, "v"));
    inRaftwood("/redis", "SET empty \"\"\nRPUSH list a");
    hustdb.down.add(2);
    assertThat(failure(back(""), 3)).contains("only 2 of hustdb's nodes respond");
    hustdb.down.clear();
    assertThat(failure(back(""), 1))
        .contains(
            "written in hustdb since",
            "question mark",
            "too long",
            "30 days",
            "is empty or",
            "no Redis objects");
    assertThat(inHustdb("/get?key=a", "")).contains("newer");
    assertThat(inHustdb("/get?key=other", "")).isPresent();
    assertThat(inHustdb("/get?key=year", "")).isPresent();
    inRaftwood("/del?key=year", "");
    assertThat(back("").out()).contains("0 written, 1 deleted");
    assertThat(inHustdb("/get?key=year", "")).isEmpty();
    try (FakeHustdb another = new FakeHustdb(1)) {
      String line = "export --to-hustdb %s --to-user huststore --to-password-file %s --state %s";
      Ending run =
          new CommandsHere(cluster)
              .run(
                  line.formatted(
                      another.address(FakeHustdb.FRONT), password("huststore"), state()));
      assertThat(failure(run, 1)).contains("a move between other clusters");
    }
    unfit.forEach(key -> inRaftwood("/del?key=" + key.split("&", 2)[0], ""));
    inRaftwood("/redis", "DEL empty list");
    Files.delete(state().resolve("ledger"));
  }
}
