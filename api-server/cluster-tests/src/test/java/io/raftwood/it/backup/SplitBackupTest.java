package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.Splits;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and exports of a cluster whose groups split under writes. */
@Tag("cluster")
@Tag("long")
class SplitBackupTest {
  @TempDir Path directory;

  @Test
  void aBackupTakenDuringASplitRestoresWholeIntoOneGroupAndIntoFour() throws Exception {
    Path lines = directory.resolve("lines.jsonl");
    long expires = System.currentTimeMillis() + Duration.ofDays(2).toMillis();
    new ImportedLines(TestSettings.seed("split-backup"), expires).write(lines, 4_000, 500);
    Path backup = directory.resolve("all.backup");
    Path ofOneGroup = directory.resolve("one.backup");
    List<String> before;
    long acknowledged;
    try (Cluster source = cluster("source", 3, 1)) {
      CommandsHere commands = new CommandsHere(source);
      commands.run("import " + lines).ok();
      commands.run("import -", taggedLines()).ok();
      commands.run("admin databases pin 11 --slot 600").ok();
      commands.run("admin databases limit 11 1MiB --policy volatile-lru").ok();
      commands.run("import -", "{\"kind\":\"key\",\"db\":12,\"key\":\"k\",\"value\":\"v\"}\n").ok();
      new Splits(source).spread(13);
      commands.run("backup save " + ofOneGroup).ok();
      before = exported(commands);
      try (BackupLoad load = new BackupLoad(source)) {
        load.awaitWrites(20);
        acknowledged = load.writes();
        Splits splits = new Splits(source);
        splits.begin(512);
        Await.until(
            "an export of both halves",
            Cluster.READY_LIMIT,
            () -> {
              boolean split = source.leader("data-1").isPresent();
              assertWhole(exported(commands), before, acknowledged);
              return split;
            });
        splits.await(512);
        splits.begin(768);
        // The one that is kept has begun before the groups were cloned, or right after that.
        Await.until(
            "a backup of three groups",
            Cluster.READY_LIMIT,
            () -> {
              Files.deleteIfExists(backup);
              commands.run("backup save " + backup).ok();
              return JSON.parseObject(commands.run("backup inspect " + backup).ok())
                      .getJSONArray("groups")
                      .size()
                  == 3;
            });
      }
    }
    List<String> one = restored(backup, 1);
    assertWhole(one, before, acknowledged);
    assertThat(restored(backup, 4)).isEqualTo(one);

    try (Cluster target = cluster("grown", 1, 2)) {
      CommandsHere commands = new CommandsHere(target);
      commands.run("admin databases pin 11 --slot 7").ok();
      commands.run("backup restore " + ofOneGroup).ok();
      assertThat(pins(commands)).hasSize(14).doesNotContainKey(12).containsEntry(11, 7);
      assertThat(exported(commands)).isEqualTo(before);
    }
  }

  @Test
  void splitsAndRestoresKeepWhetherDatabase0IsRedisAlone() throws Exception {
    int port = FreePorts.take(1).get(0);
    Path unmarked = directory.resolve("unmarked.backup");
    Path marked = directory.resolve("marked.backup");
    try (Cluster source = withRedis("source", port);
        RespClient redis = new RespClient(port)) {
      CommandsHere commands = new CommandsHere(source);
      redis.ask("MSET", "a", "1", "zz", "1");
      new Splits(source).at(512);
      commands.run("backup save " + unmarked).ok();
      assertThat(redis.ask("FLUSHDB")).isEqualTo("+OK\r\n");

      commands.run("kv put zz 1").ok();
      new Splits(source).at(768);
      commands.run("backup save " + marked).ok();
      assertThat(
              JSON.parseObject(commands.run("backup inspect " + marked).ok())
                  .getList("groups", JSONObject.class))
          .map(group -> group.getBoolean("redisAlone"))
          .containsExactly(true, false, false);
    }
    assertThat(flushAfterRestore(unmarked)).isEqualTo("+OK\r\n");
    assertThat(flushAfterRestore(marked)).contains("redis.allow-flush");
  }

  private String flushAfterRestore(Path backup) throws IOException {
    int port = FreePorts.take(1).get(0);
    try (Cluster target = withRedis("from-" + backup.getFileName(), port);
        RespClient redis = new RespClient(port)) {
      new CommandsHere(target).run("backup restore " + backup).ok();
      assertThat(redis.ask("EXISTS", "zz")).isEqualTo(":1\r\n");
      return redis.ask("FLUSHDB");
    }
  }

  private Cluster withRedis(String name, int port) throws IOException {
    return EmbeddedCluster.start(
        ClusterSpec.calm().withNodes(1).withDataGroups(1).with("redis.port", "" + port),
        Files.createDirectory(directory.resolve(name)));
  }

  private static String taggedLines() {
    String pair =
        """
        {"kind":"key","key":"{user%1$d}:name","value":"v"}
        {"kind":"element","type":"set","key":"{user%1$d}:roles","element":"m"}
        {"kind":"key","db":11,"key":"pinned%1$d00","value":"v"}
        {"kind":"element","db":11,"type":"set","key":"%1$d:pinned","element":"m"}
        """;
    return IntStream.range(0, 50).mapToObj(pair::formatted).collect(Collectors.joining());
  }

  /** The load writes a key, an entry and a member in turn, each once the last is acknowledged. */
  private static void assertWhole(List<String> lines, List<String> before, long acknowledged) {
    assertThat(lines.stream().filter(line -> !line.contains(BackupLoad.MARK)).toList())
        .isEqualTo(before);
    List<String> turns = List.of("key", "entry", "scored");
    List<Integer> writes =
        lines.stream()
            .filter(line -> line.contains(BackupLoad.MARK))
            .map(JSON::parseObject)
            .filter(line -> turns.contains(line.getString("kind")))
            .map(line -> {
              String name = line.getString(line.containsKey("key") ? "key" : "member");
              return turns.size() * Integer.parseInt(name.replaceAll("\\D", ""))
                  + turns.indexOf(line.getString("kind"));
            })
            .sorted()
            .toList();
    assertThat(writes)
        .hasSizeGreaterThanOrEqualTo((int) acknowledged * turns.size())
        .isEqualTo(IntStream.range(0, writes.size()).boxed().toList());
  }

  private List<String> restored(Path backup, int groups) throws IOException {
    try (Cluster target = cluster("into-" + groups, 1, groups)) {
      CommandsHere commands = new CommandsHere(target);
      commands.run("admin hash-tags off").ok();
      assertThat(commands.run("backup restore " + backup).ok()).contains(" 0 there already");
      assertThat(new PlainHttp(target).ask(0, "GET", "/admin/hash-tags", "", "").text())
          .contains("\"enabled\":true");
      JSONObject pinned =
          JSON
              .parseObject(commands.run("admin databases -o json").ok())
              .getList("databases", JSONObject.class)
              .stream()
              .filter(database -> database.getIntValue("database") == 11)
              .findFirst()
              .orElseThrow();
      assertThat(pinned).containsEntry("slot", 600).containsEntry("keys", 100);
      assertThat(pinned).containsEntry("limit", 1 << 20).containsEntry("policy", "volatile-lru");
      assertThat(pinned.getList("groups", JSONObject.class))
          .map(part -> part.getString("group"))
          .containsExactly(pinned.getString("group"));
      assertThat(pins(commands)).hasSize(13).doesNotContainKeys(12, 13);
      for (int i = 0; i < 50; i += 7) {
        commands.run("kv get {user" + i + "}:name").ok();
      }
      return exported(commands);
    }
  }

  private static Map<Integer, Integer> pins(CommandsHere commands) {
    return JSON
        .parseObject(commands.run("admin databases -o json").ok())
        .getList("databases", JSONObject.class)
        .stream()
        .filter(one -> one.getBooleanValue("pinned"))
        .collect(
            Collectors.toMap(one -> one.getInteger("database"), one -> one.getInteger("slot")));
  }

  private Cluster cluster(String name, int nodes, int groups) throws IOException {
    return EmbeddedCluster.start(
        ClusterSpec.calm().withNodes(nodes).withDataGroups(groups),
        Files.createDirectory(directory.resolve(name)));
  }

  private static List<String> exported(CommandsHere commands) {
    return commands.run("export - --structure").ok().lines().sorted().toList();
  }
}
