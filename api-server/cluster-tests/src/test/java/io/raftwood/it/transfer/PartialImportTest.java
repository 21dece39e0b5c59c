package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.CommandsHere.Ending;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.Splits;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.slot.Slot;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Parts of backups and exports go into a cluster in use. It is not the shared one, since each test
 * needs whole databases.
 */
@Tag("cluster")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PartialImportTest {
  @TempDir static Path data;
  private static Cluster cluster;
  private static CommandsHere commands;
  private static RespClient redis;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws IOException {
    int port = FreePorts.take(1).get(0);
    cluster =
        EmbeddedCluster.start(
            ClusterSpec.calm()
                .withNodes(1)
                .withDataGroups(2)
                .with("redis.port", String.valueOf(port)),
            data);
    commands = new CommandsHere(cluster);
    new Splits(cluster).spread(2);
    redis = new RespClient(port);
  }

  @AfterAll
  static void stop() throws IOException {
    redis.close();
    cluster.close();
  }

  /** The last reply, without its framing. */
  private static String in(int database, String... calls) throws IOException {
    String reply = redis.ask("SELECT", String.valueOf(database));
    for (String call : calls) {
      reply = redis.ask(call.split(" "));
      assertThat(reply).doesNotStartWith("-");
    }
    return reply.lines().filter(line -> !line.matches("[$*].*")).collect(Collectors.joining(" "));
  }

  private static String numbers(int count) {
    return IntStream.range(0, count).mapToObj(String::valueOf).collect(Collectors.joining(" "));
  }

  private Path saved(String command) throws IOException {
    Path file = Files.createTempDirectory(directory, "").resolve("saved");
    commands.run(command + " " + file).ok();
    return file;
  }

  private static Ending importing(Path file, String options) {
    return commands.run("import " + file + " " + options);
  }

  private boolean isRedisAlone() throws IOException {
    return !Files.readString(saved("backup save"), StandardCharsets.ISO_8859_1)
        .contains("\"redisAlone\":false");
  }

  /** First, since nothing removes the mark. */
  @Test
  @Order(1)
  void databaseZeroIsMarkedUnlessTheSourceIsKnownToBeRedisAlone() throws IOException {
    in(0, "SET zero 0");
    in(1, "SET one 1");
    Path export = saved("export");
    importing(saved("backup save"), "--overwrite").ok();
    importing(export, "--from-database 1 --to-database 0").ok();
    importing(export, "--dry-run").ok();
    assertThat(in(0, "DEL zero one")).isEqualTo(":2");
    assertThat(isRedisAlone()).isTrue();
    importing(export, "").ok();
    assertThat(isRedisAlone()).isFalse();
  }

  @Test
  void aKeyOfABackupIsKeptOrReplacedWholeAndOtherDatabasesStay() throws IOException {
    in(
        2,
        "SET text 1",
        "SET text old",
        "HSET hash a 1",
        "SADD set a",
        "RPUSH long " + numbers(2500),
        "SET lost 1 EX 9000");
    in(3, "RPUSH jobs finished");
    Path backup = saved("backup save");
    in(
        2,
        "FLUSHDB",
        "SET text new",
        "HSET hash b 2",
        "SET set string",
        "RPUSH long new",
        "SET later 1");
    in(3, "LPOP jobs");

    assertThat(importing(backup, "--from-database 2 --overwrite --dry-run").ok().lines())
        .containsExactlyInAnyOrder(
            "exists: database 2, key text",
            "exists: database 2, key hash",
            "exists: database 2, key set",
            "exists: database 2, key long",
            "dry run: 1 new, 4 existing that would be replaced, 0 expired");
    assertThat(importing(backup, "--from-database 2").ok())
        .contains("1 written, 4 kept")
        .doesNotContain("replaced");
    assertThat(in(2, "MGET text set lost")).isEqualTo("new string 1");
    assertThat(in(2, "HGETALL hash")).isEqualTo("b 2");
    assertThat(in(2, "LRANGE long 0 -1")).isEqualTo("new");

    assertThat(importing(backup, "--from-database 2 --overwrite").ok())
        .contains("5 written, 0 kept", "replaced: 5 ");
    assertThat(in(2, "MGET text later")).isEqualTo("old 1");
    assertThat(in(2, "HGETALL hash")).isEqualTo("a 1");
    assertThat(in(2, "SMEMBERS set")).isEqualTo("a");
    assertThat(in(2, "LRANGE long 0 -1")).isEqualTo(numbers(2500));
    assertThat(in(3, "DBSIZE")).isEqualTo(":0");

    assertThat(importing(backup, "--from-database 2 --to-database 3 --match lo*").ok())
        .contains(" 2 written");
    assertThat(in(3, "LRANGE long 0 -1")).isEqualTo(numbers(2500));
    assertThat(in(3, "PEXPIRETIME lost")).isEqualTo(in(2, "PEXPIRETIME lost")).doesNotContain("-");
    assertThat(backup.getParent().toFile().list()).containsExactly("saved");
  }

  private static void runAll(String... lines) {
    Stream.of(lines).forEach(line -> commands.run(line).ok());
  }

  private static String tree(String call, String fields) throws IOException {
    return new PlainHttp(cluster)
        .ask(
            0,
            "POST",
            "/batch",
            "",
            "{'call':'dt/%s','tree_id':'fruit'%s}".formatted(call, fields).replace('\'', '"'))
        .text();
  }

  @Test
  void aTableAndATreeComeBackKeyByKey() throws IOException {
    runAll(
        "kv hash set stock a 1",
        "kv hash set stock a old",
        "kv hash set stock b 1",
        "kv hash set other a 1");
    tree("create", "");
    // More than the results of one batch may have.
    String old = "o".repeat(900_000);
    for (int key = 0; key < 7; key++) {
      tree("insert", ",'key':" + key + ",'value':'" + old + "'");
    }
    Path backup = saved("backup save");
    runAll(
        "kv hash del stock a",
        "kv hash set stock a new",
        "kv hash del stock b",
        "kv hash del other a");
    tree("delete", ",'key':0");
    tree("delete", ",'key':6");
    tree("insert", ",'key':6,'value':''");

    String part = "--table stock --tree fruit";
    Ending dry = importing(backup, part + " --dry-run");
    assertThat(dry.ok())
        .contains(
            "exists: table stock, field a\n",
            "exists: tree fruit, key 6\n",
            "2 new, 7 existing that would be kept");
    for (String wrong : List.of("--tree friut", "--table stok --dry-run", "--from-database 14")) {
      Ending missing = importing(backup, wrong);
      assertThat(missing.exitCode()).isOne();
      assertThat(missing.err()).contains("has no ", wrong.split(" ", -1)[1]);
    }
    assertThat(importing(backup, part).ok()).contains(" 2 written, 7 kept");
    assertThat(commands.run("kv hash get stock a").ok()).startsWith("new");
    assertThat(tree("get", ",'key':6")).contains("\"data\":\"\"");
    assertThat(importing(backup, part + " --overwrite").ok()).contains("replaced: 9 ");
    assertThat(commands.run("kv hash get stock a").ok()).startsWith("old");
    assertThat(tree("get", ",'key':6")).contains(old);
    tree("drop", "");
    assertThat(importing(backup, "--table other --tree fruit --dry-run").ok())
        .contains("8 new, 0 existing");
  }

  @Test
  void anExportKeepsWhatExistsOrSaysWhatItReplaced() throws IOException {
    in(4, "SET text 1", "SET text old", "SADD set old");
    Path export = saved("export");
    in(4, "FLUSHDB", "SET text new", "SADD set new");
    assertThat(importing(export, "--from-database 4 --keep-existing").ok())
        .contains(" 0 written, 2 kept");
    assertThat(in(4, "GET text")).isEqualTo(in(4, "SMEMBERS set")).isEqualTo("new");
    assertThat(importing(export, "--from-database 4 --overwrite").ok())
        .contains(" 2 written", "replaced: 2 ");
    assertThat(in(4, "GET text")).isEqualTo("old");
  }

  @Test
  void aDamagedBackupChangesNothingAndAGzippedOneIsRead() throws IOException {
    in(5, "SET key value");
    Path backup = saved("backup save");
    in(5, "FLUSHDB");
    byte[] whole = Files.readAllBytes(backup);
    byte[] flipped = whole.clone();
    flipped[30] ^= 1;
    for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, whole.length - 1))) {
      Ending refused = importing(Files.write(backup, damaged), "--from-database 5");
      assertThat(refused.exitCode()).isEqualTo(1);
      assertThat(refused.err()).contains("is not a complete backup", "nothing was changed");
    }
    try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(backup))) {
      packed.write(whole);
    }
    assertThat(importing(backup, "--from-database 5").ok()).contains(" 1 written");
  }

  private static String members(String key, int count) {
    String line =
        "{\"kind\":\"element\",\"db\":6,\"type\":\"set\",\"key\":\"%s\",\"element\":%d}\n";
    return IntStream.range(0, count)
        .mapToObj(i -> line.formatted(key, i))
        .collect(Collectors.joining());
  }

  @Test
  void aResumedImportDoesNotTakeItsOwnHalfKeyForAClients() throws IOException {
    Path file = directory.resolve("lines");
    String small = members("a", 900) + members("b", 900) + members("c", 900);
    Files.writeString(file, small + members("large", 1500) + "oops\n");
    assertThat(importing(file, "").exitCode()).isEqualTo(1);
    assertThat(in(6, "SCARD large")).isEqualTo(":1000");
    Files.writeString(file, small + members("large", 2500));
    Ending rest = importing(file, "");
    assertThat(rest.ok()).contains(" 1 written, 0 kept");
    assertThat(rest.err())
        .contains("database 6, key large is incomplete", "lines 1 to 2700 are already");
    assertThat(in(6, "SCARD large")).isEqualTo(":2500");
  }

  @Test
  void aHalfKeyIsDeletedOnlyByARunThatImportsItAgain() throws IOException {
    Path file = Files.writeString(directory.resolve("lines"), members("half", 1500) + "oops\n");
    assertThat(importing(file, "").exitCode()).isEqualTo(1);
    in(6, "SADD half new");
    Files.writeString(file, members("half", 1500) + members("other", 1500));

    commands.run("admin databases limit 12 1KiB --policy noeviction").ok();
    Ending refused = importing(file, "--from-database 6 --to-database 12");
    commands.run("admin databases limit 12 none").ok();
    assertThat(refused.err()).contains("nothing was imported");
    Ending other = importing(file, "--match other");
    assertThat(other.ok()).contains(" 1 written");
    assertThat(in(6, "SCARD half")).isEqualTo(":1001");
    assertThat(other.err()).contains("database 6, key half is incomplete");

    Ending dry = importing(file, "--dry-run");
    assertThat(dry.ok()).contains("1 new, 1 existing that would be kept");
    assertThat(dry.err()).contains("database 6, key half is incomplete");
    assertThat(importing(file, "").ok()).contains(" 1 written, 1 kept");
    assertThat(in(6, "SCARD half")).isEqualTo(":1500");
    assertThat(directory.toFile().list()).containsExactly("lines");
  }

  @Test
  void anInterruptedImportOfABackupResumes() throws IOException {
    String line = "{\"kind\":\"key\",\"db\":7,\"key\":%d,\"value\":1}\n";
    commands
        .run(
            "import -",
            IntStream.range(0, 8000).mapToObj(line::formatted).collect(Collectors.joining()))
        .ok();
    // Its slot is among the last.
    String large =
        IntStream.range(0, 100_000)
            .mapToObj(i -> "large" + i)
            .filter(name -> Slot.of(Bytes.utf8(name)) > 1000)
            .findFirst()
            .orElseThrow();
    in(7, "RPUSH " + large + " " + numbers(1500));
    Path backup = saved("backup save");
    in(7, "FLUSHDB");
    // The import stops where it has to note the large key.
    Path obstacle = Files.createDirectory(Path.of(backup + ".imported.key.next"));
    assertThat(importing(backup, "--from-database 7").err()).contains("cannot write");
    Files.delete(obstacle);
    Ending rest = importing(backup, "--from-database 7");
    rest.ok();
    assertThat(rest.err()).containsPattern("items 1 to [0-9]+ are already imported");
    assertThat(in(7, "DBSIZE")).isEqualTo(":8001");
    assertThat(in(7, "LLEN " + large)).isEqualTo(":1500");
    in(7, "FLUSHDB");
  }

  /** Early, since an RDB file cannot have tables and trees. */
  @Test
  @Order(2)
  void anImportThatWouldCauseEvictionIsRefused() throws IOException {
    String value = "v".repeat(40_000);
    in(10, "SET a " + value, "HSET b field " + value);
    in(11, "SET cached " + value);
    Path backup = saved("backup save");
    Path export = saved("export");
    Path rdb = saved("export --format rdb");
    String into = "--from-database 10 --to-database 11";
    commands.run("admin databases limit 11 100KiB --policy allkeys-lru").ok();
    for (Ending refused :
        List.of(
            importing(backup, into),
            importing(backup, into + " --dry-run"),
            importing(export, into),
            commands.run("import - " + into, Files.readString(export)),
            importing(rdb, into + " --state " + directory.resolve("state")))) {
      assertThat(refused.exitCode()).isEqualTo(1);
      assertThat(refused.err()).contains("database 11 has about 40", "would cause eviction");
    }
    assertThat(in(11, "KEYS *")).isEqualTo("cached");
    assertThat(commands.run("import - --match b " + into, Files.readString(export)).ok())
        .contains(" 1 written");
    assertThat(importing(backup, into + " --match b").ok()).contains(" 0 written, 1 kept");
    commands.run("admin databases limit 11 none").ok();
    assertThat(importing(backup, into).ok()).contains(" 1 written, 1 kept");
  }

  @Test
  @Order(2)
  void aKeyThatIsReplacedCountsOnlyByItsGrowth() throws IOException {
    String value = "v".repeat(40_000);
    in(10, "FLUSHDB", "SET a " + value, "HSET b field " + value);
    Path backup = saved("backup save");
    Path export = saved("export");
    Path rdb = saved("export --format rdb");
    String over = "--from-database 10 --overwrite";
    commands.run("admin databases limit 10 100KiB --policy noeviction").ok();
    assertThat(importing(backup, over + " --dry-run").ok()).contains("0 new, 2 existing");
    assertThat(importing(backup, over).ok()).contains(" 2 written");
    assertThat(importing(export, over).ok()).contains(" 2 written");
    assertThat(importing(rdb, over + " --state " + directory.resolve("state")).out())
        .contains(" 2 keys written");

    commands.run("admin databases limit 10 none").ok();
    in(10, "SET a " + value.substring(30_000), "SET c " + value);
    commands.run("admin databases limit 10 100KiB --policy noeviction").ok();
    assertThat(importing(backup, over).err()).contains("30000 more would stop its writes");
    commands.run("admin databases limit 10 none").ok();
    in(10, "FLUSHDB");
  }

  @Test
  void theRetryOfAFirstPieceLearnsThatItWasWritten() throws IOException {
    Bytes element =
        new ElementItem(ObjectType.SET, Bytes.utf8("set"), 0, 0, 0, Bytes.utf8("a"), Bytes.EMPTY)
            .encode();
    Bytes body = ArchivePage.encodeItems(List.of(new DatabaseItem(9, element).encode()));
    List<String> outcomes = new ArrayList<>();
    for (String key : List.of("first", "first", "other")) {
      HttpURLConnection call =
          (HttpURLConnection)
              URI.create(
                      "http://127.0.0.1:"
                          + cluster.node(0).httpPort()
                          + "/admin/import?family=1&rule=keep")
                  .toURL()
                  .openConnection();
      call.setRequestProperty("Idempotency-Key", key);
      call.setDoOutput(true);
      call.getOutputStream().write(body.unsafeArray());
      outcomes.add(JSON.parseObject(call.getInputStream().readAllBytes()).getString("written"));
      call.disconnect();
    }
    assertThat(outcomes).containsExactly("1", "1", "0");
  }
}
