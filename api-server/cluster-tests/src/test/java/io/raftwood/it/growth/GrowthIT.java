package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.torture.check.SlotNames;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TableKey;
import io.raftwood.it.TestSettings;
import io.raftwood.it.growth.GrowthRecords.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One group on three nodes becomes four groups on six, while clients of all protocols work. */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class GrowthIT {
  private static final int OLD_NODES = 3;
  private static final int NODES = 6;
  private static final int GROUPS = 4;
  private static final int REPLICAS = 3;
  private static final int RECORDS = TestSettings.number("growth-records", 4400);
  private static final Duration LIMIT = Duration.ofSeconds(240).plusMillis(RECORDS);
  private static final long POLL_NANOS = 500_000_000;
  private static final Pattern CLONING =
      Pattern.compile("^(\\S+) .*split of \\S+ into (\\S+): (cloning|done)");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final Instant start = Instant.now();
  private ProcessCluster cluster;
  private GrowthRecords records;

  /**
   * The bytes of a node: of the tables and blobs of its tablets and snapshots, and of all files.
   */
  private record Usage(long data, long directory) {}

  /** The lines of an export, in any order. */
  private record Digest(long lines, long checksum) {}

  @Test
  void oneGroupOnThreeNodesBecomesFourOnSix() throws Exception {
    String method = TestSettings.text("growth-by", "grow");
    assertThat(method).isIn("grow", "table");
    TableKey key = new TableKey();
    List<Integer> redisPorts = FreePorts.take(NODES);
    ClusterSpec spec = spec(key, redisPorts);
    try (ProcessCluster started = ProcessCluster.start(spec, directory)) {
      cluster = started;
      records = new GrowthRecords(cluster, RECORDS);
      forEachKind(kind -> records.write(Kind.values()[kind]));
      new CommandsHere(cluster).run("admin snapshot").ok();
      List<Usage> before = usage();
      Digest exported = export();
      say(records.size() + " records are loaded and exported: " + exported);

      try (GrowthLoad load = new GrowthLoad(cluster, redisPorts, records)) {
        addNodes(spec);
        load.useAllNodes();
        say("six nodes are ready");
        if (method.equals("table")) {
          setTable(key);
        } else {
          say(grow());
        }
        awaitGrown();
        load.finish();
        report(load);
      }

      assertThat(export()).isEqualTo(exported);
      forEachKind(kind -> records.assertReadable(Kind.values()[kind]));
      assertCounts();
      new CommandsHere(cluster).run("admin check").ok();
      say("all records are there once, counts are exact and replicas equal");
      assertRelieved(before);
    }
  }

  private ClusterSpec spec(TableKey key, List<Integer> redisPorts) throws IOException {
    ClusterSpec spec =
        key.knownIn(ClusterSpec.calm(), directory)
            .with("http.request-timeout", "25s")
            .with("cache.enabled", "false")
            .with("dt.autocreate", "true");
    for (int node = 0; node < NODES; node++) {
      spec = spec.withEnvironment(node, Map.of("RAFTWOOD_REDIS_PORT", "" + redisPorts.get(node)));
    }
    return spec;
  }

  private static void forEachKind(RunningClients.Client work) throws InterruptedException {
    try (RunningClients clients = new RunningClients(3)) {
      IntStream.range(0, Kind.values().length).forEach(kind -> clients.add(kind, work));
      clients.finish(LIMIT);
    }
  }

  private void addNodes(ClusterSpec spec) throws IOException {
    PlacementAdmin admin = new PlacementAdmin(cluster);
    while (cluster.size() < NODES) {
      NodeFiles files = cluster.node(cluster.prepareNode(directory));
      admin.change(
          "nodes/add?node=%s&http=127.0.0.1:%d&raft=127.0.0.1:%d"
              .formatted(files.name(), files.httpPort(), files.raftPort()));
    }
    for (int node = OLD_NODES; node < NODES; node++) {
      // New nodes that start together must list the same nodes, or they refuse each other.
      cluster
          .node(node)
          .writeConfig(spec, IntStream.range(0, NODES).mapToObj(cluster::node).toList());
      cluster.launch(node);
    }
    IntStream.range(OLD_NODES, NODES).forEach(cluster::awaitReady);
    admin.awaitSettled("six nodes");
  }

  /** A table names two hosts of each group; the third stays one of the old nodes. */
  private void setTable(TableKey key) throws Exception {
    String table =
        "{\"table\":[%s,%s,%s,%s]}"
            .formatted(quarter(0, 0, 3), quarter(1, 4, 1), quarter(2, 3, 5), quarter(3, 5, 4));
    PlainHttp http = new PlainHttp(cluster);
    String id = key.id(http.ask(2, "POST", "/set_table", "", "").body());
    HttpReply reply = http.ask(0, "POST", "/set_table?id=" + id, "", table);
    assertThat(reply.status()).as("%s", reply.header("Error")).isEqualTo(200);
    await(
        "get_table shows " + table, () -> JSON.parse(get("/get_table")).equals(JSON.parse(table)));
  }

  private String quarter(int number, int master1, int master2) {
    int slots = SlotNames.SLOTS / GROUPS;
    return "{\"item\":{\"key\":[%d,%d],\"val\":[\"127.0.0.1:%d\",\"127.0.0.1:%d\"]}}"
        .formatted(
            number * slots,
            (number + 1) * slots,
            cluster.node(master1).httpPort(),
            cluster.node(master2).httpPort());
  }

  /** A node that has just started may be too busy for the survey. That refusal changes nothing. */
  private String grow() {
    AtomicReference<CommandsHere.Ending> grow = new AtomicReference<>();
    await(
        "all nodes respond",
        () -> {
          grow.set(new CommandsHere(cluster).run("admin grow --groups " + GROUPS));
          return !grow.get().err().contains("is not up");
        });
    return grow.get().ok();
  }

  private void awaitGrown() throws IOException {
    await(
        "the growth is done",
        () -> {
          JSONObject growth = JSON.parseObject(get("/admin/growth"));
          return growth.getBooleanValue("done") && growth.getJSONArray("groups").size() == GROUPS;
        });
    say("grown:\n" + new CommandsHere(cluster).run("admin groups list").ok());
  }

  private void report(GrowthLoad load) {
    say(load.writes().size() + " writes, all watched, none failed; retried: " + load.retried());
    Map<String, TreeSet<Instant>> splits = new TreeMap<>();
    IntStream.range(0, NODES)
        .boxed()
        .flatMap(node -> cluster.node(node).logLines().stream())
        .flatMap(line -> CLONING.matcher(line).results())
        .forEach(step ->
            splits
                .computeIfAbsent(step.group(2), child -> new TreeSet<>())
                .add(Instant.parse(step.group(1))));
    splits.forEach((child, steps) ->
        say(
            "the longest write while "
                + child
                + " split off: "
                + longest(load, steps.first(), steps.last())));
    say("the longest write of all: " + longest(load, start, Instant.now()));
  }

  private static String longest(GrowthLoad load, Instant from, Instant to) {
    return load.writes().stream()
        .filter(write -> write.end().isAfter(from) && write.start().isBefore(to))
        .max(Comparator.comparingLong(GrowthLoad.Write::millis))
        .map(write -> write.millis() + " ms, at " + write.start())
        .orElse("none");
  }

  /** With versions, revisions, expiry times and tree nodes; without the records of the load. */
  private Digest export() throws IOException {
    Path file = directory.resolve("export.jsonl");
    new CommandsHere(cluster).run("export --structure " + file).ok();
    try (Stream<String> lines = Files.lines(file)) {
      LongSummaryStatistics hashes =
          lines
              .filter(line -> !line.contains(GrowthLoad.PREFIX))
              .mapToLong(String::hashCode)
              .summaryStatistics();
      assertThat(hashes.getCount()).isGreaterThan(records.size());
      return new Digest(hashes.getCount(), hashes.getSum());
    } finally {
      Files.delete(file);
    }
  }

  private void assertCounts() throws IOException {
    String keys = get("/range?count=true&prefix=" + SlotNames.prefix("record"));
    assertThat(JSON.parseObject(keys).getIntValue("count")).isEqualTo(records.ofEachKind());
    Map<String, Integer> counts = new HashMap<>();
    for (int peer = 0; peer < NODES; peer++) {
      for (JSONObject table : JSON.parseArray(get("/stat_all?peer=" + peer), JSONObject.class)) {
        counts.merge(table.getString("table"), table.getIntValue("count"), Integer::sum);
      }
    }
    for (Kind kind : List.of(Kind.FIELD, Kind.MEMBER, Kind.SCORED)) {
      assertThat(records.collections(kind).stream().mapToInt(counts::get).sum())
          .as("%s on all nodes", kind)
          .isEqualTo(REPLICAS * records.ofEachKind());
    }
  }

  /** A node deletes a replica a moment after its group has let it go. */
  private void assertRelieved(List<Usage> before) throws IOException {
    long limit = before.stream().mapToLong(Usage::data).min().orElseThrow() * 2 / 3;
    say("bytes before: " + before);
    AtomicReference<List<Usage>> after = new AtomicReference<>();
    try {
      await(
          "no node has more than " + limit + " bytes of data",
          () -> {
            after.set(usage());
            return after.get().stream().allMatch(node -> node.data() <= limit);
          });
    } finally {
      say("bytes after: " + after);
    }
  }

  private List<Usage> usage() throws IOException {
    List<Usage> nodes = new ArrayList<>();
    for (int node = 0; node < cluster.size(); node++) {
      NodeFiles files = cluster.node(node);
      nodes.add(new Usage(files.bytes(".*\\.(sst|blob)"), files.bytes(".*")));
    }
    return nodes;
  }

  /** Asks seldom: the nodes need the processors. */
  private void await(String what, Await.Condition condition) {
    Await.until(
        what,
        LIMIT,
        () -> {
          Await.pause(POLL_NANOS);
          return condition.holds();
        },
        cluster::logs);
  }

  private String get(String target) throws IOException {
    HttpReply reply = new PlainHttp(cluster).ask(0, "GET", target, "", "");
    if (reply.status() != 200) {
      throw new IOException(target + ": " + reply.status() + " " + reply.header("Error"));
    }
    return reply.text();
  }

  private void say(String line) {
    TestSettings.say("growth", Duration.between(start, Instant.now()).toSeconds() + " s: " + line);
  }
}
