package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.Splits;
import io.raftwood.recovery.RecoveryAccount;
import io.raftwood.recovery.RecoveryPlan;
import io.raftwood.server.recovery.UnsafeRecovery;
import io.raftwood.slot.Slot;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five nodes have split data-0 at 512, and its child at 768. Each test recovers some of their
 * disks, on which some groups may be from before the splits.
 */
@Tag("cluster")
@Tag("long")
class SplitRecoveryTest {
  private static final int KEYS = 64;

  private static EmbeddedCluster cluster;
  private static Path copies;
  private static String formerClusterId;
  private static long newestRevision;

  @BeforeAll
  static void split(@TempDir Path directory) throws Exception {
    copies = Files.createDirectory(directory.resolve("copies"));
    cluster = EmbeddedCluster.start(ClusterSpec.threeNodes().withNodes(5), directory);
    new CommandsHere(cluster)
        .run(
            "import -",
            IntStream.range(0, KEYS)
                .mapToObj(at ->
                    JSON.toJSONString(Map.of("kind", "key", "db", 3, "key", key(at), "value", "v"))
                        + "\n")
                .collect(Collectors.joining()))
        .ok();
    putAll("old");
    formerClusterId = cluster.status(2).clusterId();

    cluster.stop(2);
    cluster.node(2).copyData(copies.resolve("before"));
    cluster.start(2);
    new CommandsHere(cluster).run("admin databases pin 3 --slot 600").ok();
    new Splits(cluster).at(512);
    new Splits(cluster).at(768);
    PlacementAdmin admin = new PlacementAdmin(cluster);
    admin.change("groups/place?group=data-2&voters=n3,n5&force=true");
    admin.awaitSettled("data-2 on two nodes");
    putAll("new");
    newestRevision = revisions().max().orElseThrow();

    stopAll();
    for (int i = 0; i < cluster.size(); i++) {
      cluster.node(i).copyData(copies.resolve("after" + i));
    }
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  @BeforeEach
  void restoreDisks() throws Exception {
    stopAll();
    for (int i = 0; i < cluster.size(); i++) {
      cluster.node(i).restoreData(copies.resolve("after" + i));
    }
  }

  @Test
  void aSurvivorFromBeforeTheSplitsGoesOnWithOneGroup() throws Exception {
    cluster.node(2).restoreData(copies.resolve("before"));
    assertThat(recover()).noneMatch(line -> line.startsWith("data-1"));
    cluster.start(2);
    assertValues(slot -> "old");
    assertRevisionsRise();
    assertThat(cluster.status(2).clusterId()).isNotEqualTo(formerClusterId);
  }

  @Test
  void theMapLearnsOfSplitsFromTheGroups() throws Exception {
    rollBack("meta");
    recover();
    cluster.start(2);
    assertValues(slot -> "new");
    assertPinned();
  }

  @Test
  void aParentFromBeforeItsSplitGivesItsDataToAChildThatIsLost() throws Exception {
    rollBack("data-0");
    rollBack("data-1");
    assertThat(recover())
        .anyMatch(line -> line.startsWith("data-1: no log is left; starts from data-0 on n3"));
    cluster.start(2);
    assertValues(slot -> slot < 768 ? "old" : "new");
    assertRevisionsRise();
    assertPinned();
  }

  @Test
  void slotsOfWhichNothingIsLeftAreRefused() throws Exception {
    rollBack("meta");
    rollBack("data-2");
    assertThatThrownBy(SplitRecoveryTest::recover)
        .hasMessageContaining("no survivor has anything of slots 768 to 1023");
  }

  @Test
  void groupsThatHaveKeptTheirMajorityGetNoSecondLeader() throws Exception {
    assertThat(recover(0, 1, 3)).contains("data-0: has all its voters, and stays as it is");
    IntStream.range(0, 4).forEach(cluster::launch);
    IntStream.range(0, 4).forEach(cluster::awaitReady);
    assertValues(slot -> "new");
    Await.until(
        "one meta group on four nodes",
        Cluster.READY_LIMIT,
        () ->
            cluster.check().stream()
                .anyMatch(check -> check.group().equals("meta") && check.equalOn(4)),
        cluster::logs);
  }

  @Test
  void aRecoveryThatIsInterruptedMustAndCanBeRunAgain() throws Exception {
    cluster.node(2).restoreData(copies.resolve("before"));
    try (UnsafeRecovery recovery = open(2)) {
      RecoveryPlan plan = recovery.plan();
      assertThatThrownBy(() -> recovery.run(plan, SplitRecoveryTest::crashAtTheLastGroup))
          .hasMessage("crash");
    }

    assertThatThrownBy(() -> cluster.launch(2)).hasMessageContaining("was interrupted");
    recover();
    cluster.start(2);

    assertValues(slot -> "old");
    assertRevisionsRise();
  }

  private static void crashAtTheLastGroup(String line) {
    if (line.contains("data-0 is recovered")) {
      throw new IllegalStateException("crash");
    }
  }

  private static void assertRevisionsRise() {
    assertThat(revisions().min().orElseThrow()).isGreaterThan(newestRevision);
  }

  private static LongStream revisions() {
    return JSON
        .parseObject(ask("/range?consistency=linearizable"))
        .getList("records", JSONObject.class)
        .stream()
        .mapToLong(record -> record.getLongValue("rev"));
  }

  /** Database 3 was pinned after the copy of n3's disk, and before the splits. */
  private static void assertPinned() {
    assertThat(JSON.parseObject(ask("/admin/databases")).getList("databases", JSONObject.class))
        .filteredOn(database -> database.getIntValue("database") == 3)
        .singleElement()
        .satisfies(database -> {
          assertThat(database).containsEntry("slot", 600);
          assertThat(database.get("groups").toString())
              .startsWith("[{\"group\":\"data-1\",\"keys\":" + KEYS + ",");
        });
  }

  private static void stopAll() throws InterruptedException {
    for (int i = cluster.size() - 1; i >= 0; i--) {
      cluster.stop(i);
    }
  }

  /** Leaves n3 with what it had of {@code group} before the splits, if anything. */
  private static void rollBack(String group) throws IOException {
    for (String part : List.of("raft", "tablets")) {
      Path now = cluster.node(2).data().resolve(part);
      for (Path entry : entries(now, group)) {
        DurableFiles.deleteTree(entry);
      }
      for (Path entry : entries(copies.resolve("before").resolve(part), group)) {
        NodeFiles.copy(entry, now.resolve(entry.getFileName()));
      }
    }
  }

  private static List<Path> entries(Path directory, String group) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(entry -> entry.getFileName().toString().startsWith(group)).toList();
    }
  }

  /** Recovers on n3; the lines of the plan. */
  private static List<String> recover(int... assistants) {
    List<CompletableFuture<Void>> assisting =
        IntStream.of(assistants).mapToObj(SplitRecoveryTest::assist).toList();
    try (UnsafeRecovery recovery = open(2)) {
      RecoveryPlan plan = recovery.plan();
      recovery.run(plan, line -> {});
      assisting.forEach(CompletableFuture::join);
      return RecoveryAccount.lines(plan);
    }
  }

  private static CompletableFuture<Void> assist(int node) {
    UnsafeRecovery recovery = open(node);
    return CompletableFuture.runAsync(
        () -> {
          try (recovery) {
            recovery.assist(line -> {});
          }
        },
        task -> new Thread(task, "assistant").start());
  }

  private static UnsafeRecovery open(int node) {
    FreePorts.awaitFree(cluster.node(node).raftPort());
    return UnsafeRecovery.open(
        cluster.config(node).config(),
        fault -> {
          throw new AssertionError(fault);
        });
  }

  private static String key(int number) {
    return "k" + number * 7919;
  }

  /** Returns when n3 has applied the writes: it serves linearizable reads itself. */
  private static void putAll(String value) {
    IntStream.range(0, KEYS).forEach(at -> ask("/put?key=" + key(at) + "&val=" + value));
    assertThat(
            JSON.parseObject(ask("/range?count=true&consistency=linearizable"))
                .getIntValue("count"))
        .isEqualTo(KEYS);
  }

  private static void assertValues(IntFunction<String> bySlot) {
    for (int at = 0; at < KEYS; at++) {
      assertThat(ask("/get?consistency=linearizable&key=" + key(at)))
          .isEqualTo(bySlot.apply(Slot.of(Bytes.utf8(key(at)))));
    }
    putAll("later");

    assertThat(JSON.parseObject(ask("/scan")).getJSONArray("records")).hasSize(KEYS);
  }

  /** The body of the first response of n3 that is no failure. */
  private static String ask(String target) {
    AtomicReference<HttpReply> reply = new AtomicReference<>();
    Await.until(
        target,
        Cluster.READY_LIMIT,
        () -> {
          reply.set(new PlainHttp(cluster).ask(2, "GET", target, "", ""));
          // As in hustdb, these failures have the status 404.
          String error = reply.get().header("Error").orElse("");
          return reply.get().status() < 500
              && !List.of("outcome-unknown", "no-quorum").contains(error);
        },
        cluster::logs);
    assertThat(reply.get().status()).as(target).isEqualTo(200);
    return reply.get().text();
  }
}
