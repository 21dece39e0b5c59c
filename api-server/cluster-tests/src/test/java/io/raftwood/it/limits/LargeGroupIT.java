package io.raftwood.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes with one group of {@code -Draftwood.it.group-mib} MiB of random values, each of
 * {@code -Draftwood.it.group-value-kib} KiB. At the default size it is a model of a large group:
 * the copy is slowed down, files are small, and a snapshot is due every second. At any other size
 * the nodes have their default settings.
 */
@Timeout(value = 6, unit = TimeUnit.HOURS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class LargeGroupIT {
  private static final String NAME = "large-group";
  private static final String GROUP = "data-0";
  private static final int MODEL_MIB = 24;
  private static final int MIB = TestSettings.number("group-mib", MODEL_MIB);
  private static final boolean MODEL = MIB == MODEL_MIB;
  private static final int VALUE_BYTES =
      TestSettings.number("group-value-kib", MODEL ? 64 : 256) << 10;
  private static final long BYTES = (long) MIB << 20;
  private static final int KEYS = (int) (BYTES / VALUE_BYTES);
  private static final int LOADERS = 4;
  private static final int LEVEL_0_FILES_MAX = 4;
  private static final long WRITE_BYTES_PER_SECOND = MODEL ? 256 << 10 : 6 << 20;
  private static final Duration LIMIT = Duration.ofSeconds(120 + MIB / 2);

  @TempDir static Path directory;

  private static ProcessCluster cluster;
  private static long seed;

  private final AtomicLong written = new AtomicLong();
  private int follower;
  private int leader;

  @BeforeAll
  @Timeout(value = 6, unit = TimeUnit.HOURS)
  static void load() throws Exception {
    seed = TestSettings.seed(NAME);
    ClusterSpec spec = ClusterSpec.calm().with("raft.prefer-leader", "false");
    cluster =
        ProcessCluster.start(
            MODEL
                ? spec.with("raft.snapshot-rate", "4MiB")
                    .with("storage.memtable", "256KiB")
                    .with("raft.snapshot-interval", "1s")
                    .with("raft.snapshot-log-margin", "1")
                : spec.fullyOptimized(),
            directory);
    int node = cluster.awaitLeader(GROUP);
    long began = System.nanoTime();
    try (RunningClients loaders = new RunningClients(LOADERS)) {
      for (int i = 0; i < LOADERS; i++) {
        loaders.add(i, number -> load(node, number));
      }
      loaders.stop(LIMIT);
    }
    say("loaded %d MiB in %.1f s", MIB, secondsSince(began));
    compactLog();
  }

  private static void load(int node, int first) throws IOException {
    SplittableRandom random = new SplittableRandom(seed + first);
    try (HustdbClient client = cluster.client(node, LIMIT)) {
      for (int key = first; key < KEYS; key += LOADERS) {
        put(client, key, random);
      }
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  @Order(1)
  void aSnapshotAfterOneSmallPutReadsLessThanATwentiethOfTheGroup() throws Exception {
    leader = cluster.awaitLeader(GROUP);
    awaitCompactionsOfTheLoad();
    // The least of three, so that a compaction does not count.
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 3; i++) {
      long before = ioBytes(leader, "rchar");
      putSmall();
      long began = System.nanoTime();
      snapshot();
      long read = ioBytes(leader, "rchar") - before;
      say("snapshot after one put: %.2f s, %d KiB read", secondsSince(began), read >> 10);
      least = Math.min(least, read);
    }
    assertThat(least).isLessThan(BYTES / 20);
  }

  /**
   * They may outlast many snapshots, each of which hashes their output, and what the load has left
   * in level 0 waits for more flushes. Unlike a snapshot that reads too much, they write.
   */
  private void awaitCompactionsOfTheLoad() {
    Await.until(
        "the end of the load's compactions",
        LIMIT,
        () -> {
          long before = ioBytes(leader, "wchar");
          for (int i = 0; i < LEVEL_0_FILES_MAX; i++) {
            putSmall();
            snapshot();
          }
          long wrote = ioBytes(leader, "wchar") - before;
          say("%d snapshots: %d KiB written", LEVEL_0_FILES_MAX, wrote >> 10);
          return wrote < BYTES / 20;
        },
        cluster::logs);
  }

  private void putSmall() throws IOException {
    assertThat(new PlainHttp(cluster).status(leader, "POST", "/put?key=small", "", "v"))
        .isEqualTo(200);
  }

  @Test
  @Order(2)
  void anEmptiedNodeGetsItsVoteBackWithOneCopyUnderWrites() throws Exception {
    try (RunningClients writer = write()) {
      Copy copy = beginCopy();
      Await.until(
          "admin status shows the copy",
          LIMIT,
          () -> new CommandsHere(cluster).run("admin status").ok().contains("copies a snapshot"),
          cluster::logs);
      awaitVote(copy);
      writer.stop(LIMIT);
      assertThat(sentBytes() - copy.sentBefore).isLessThan(copy.totalBytes + copy.totalBytes / 20);
    }
  }

  @Test
  @Order(3)
  void aCopyThatIsKilledHalfwayResumes() throws Exception {
    try (RunningClients writer = write()) {
      Copy copy = beginCopy();
      Await.until(
          "half of the copy",
          LIMIT,
          () -> metric(follower, "received_bytes_total") >= copy.totalBytes / 2,
          cluster::logs);
      cluster.kill(follower);
      long sent = sentBytes();
      cluster.launch(follower);
      awaitVote(copy);
      writer.stop(LIMIT);
      long again = sentBytes() - sent;
      say("killed after %d MiB; %d MiB sent after it", (sent - copy.sentBefore) >> 20, again >> 20);
      assertThat(again).isLessThan(copy.totalBytes * 2 / 3);
    }
  }

  @Test
  @Order(4)
  void allReplicasAreEqualInTheEnd() throws Exception {
    if (!MODEL) {
      measureIdleCopyAndRestart();
    }
    cluster.awaitReady(0);
    long began = System.nanoTime();
    CommandsHere.Ending check = new CommandsHere(cluster).run("admin check");
    say("admin check: exit code %d after %.1f s", check.exitCode(), secondsSince(began));
    assertThat(check.exitCode()).as("%s", check).isZero();
    if (!MODEL) {
      measureBackupAndRestore();
    }
  }

  private void measureIdleCopyAndRestart() throws Exception {
    Copy copy = beginCopy();
    long left = metric(follower, "copy_left_bytes");
    double cpu = cpuSeconds(leader) + cpuSeconds(follower);
    Await.until("the copy", LIMIT, () -> installs(copy) > 0, cluster::logs);
    cpu = cpuSeconds(leader) + cpuSeconds(follower) - cpu;
    say("CPU of both nodes for %d MiB without writes: %.1f s", left >> 20, cpu);
    awaitVote(copy);
    // A running node may replace its snapshot while it is read.
    cluster.stop(follower);
    Path snapshots = cluster.node(follower).data().resolve("raft/" + GROUP + "/snapshot");
    String script = "TIMEFORMAT='%U s user, %S s system'; time sha256sum \"$0\"/snap*/tablet/*";
    Process sum =
        new ProcessBuilder("bash", "-c", script, snapshots.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    say("CPU of sha256sum, run once: %s", sum.errorReader().readLine());
    assertThat(sum.waitFor()).isZero();
    long began = System.nanoTime();
    cluster.start(follower);
    say("start of a stopped follower until it is ready: %.1f s", secondsSince(began));
  }

  /** Ends the cluster, and leaves a new one with the restored data in its place. */
  private static void measureBackupAndRestore() throws IOException {
    Path file = directory.resolve("large.backup");
    say("%s", new CommandsHere(cluster).run("backup save " + file).ok().strip());
    cluster.close();
    for (int node = 0; node < cluster.size(); node++) {
      DurableFiles.deleteTree(cluster.node(node).data());
    }
    Path fresh = Files.createDirectory(directory.resolve("restored"));
    cluster = ProcessCluster.start(ClusterSpec.calm().fullyOptimized(), fresh);
    String restored = new CommandsHere(cluster).run("backup restore " + file).ok().strip();
    say("%s", restored);
    assertThat(restored).contains((KEYS + 1) + " written");
  }

  /** What was so when a copy began. */
  private record Copy(
      long nanos, long totalBytes, long sentBefore, long writtenBefore, int logLines) {}

  /** Empties a follower, and waits until it copies. */
  private Copy beginCopy() throws Exception {
    leader = cluster.awaitLeader(GROUP);
    follower = (leader + 1) % cluster.size();
    cluster.kill(follower);
    cluster.wipe(follower);
    long sent = sentBytes();
    int lines = cluster.node(follower).logLines().size();
    cluster.launch(follower);
    AtomicLong total = new AtomicLong();
    Await.until(
        "the copy begins",
        LIMIT,
        () -> {
          List<String> metrics = metrics(follower);
          total.set(metric(metrics, "copy_done_bytes") + metric(metrics, "copy_left_bytes"));
          return total.get() > 0;
        },
        cluster::logs);
    return new Copy(System.nanoTime(), total.get(), sent, written.get(), lines);
  }

  private void awaitVote(Copy copy) throws IOException {
    Await.until("the copy", LIMIT, () -> installs(copy) > 0, cluster::logs);
    double copySeconds = secondsSince(copy.nanos);
    long during = written.get() - copy.writtenBefore;
    Await.until("its vote", LIMIT, this::settled, cluster::logs);
    cluster.awaitReady(follower);
    say(
        "snapshot of %d MiB: %d MiB sent in %.1f s, %d MiB written meanwhile, voter after %.1f s",
        copy.totalBytes >> 20,
        (sentBytes() - copy.sentBefore) >> 20,
        copySeconds,
        during >> 20,
        secondsSince(copy.nanos));
    assertThat(installs(copy)).as("copies").isOne();
  }

  private boolean settled() throws IOException {
    String groups = get(leader, "/admin/groups?group=" + GROUP);
    JSONObject group = JSON.parseArray(groups).getJSONObject(0);
    return group.getBooleanValue("settled");
  }

  private long installs(Copy copy) {
    return cluster.node(follower).logLines().stream()
        .skip(copy.logLines)
        .filter(line -> line.contains(GROUP + ": installed the snapshot"))
        .count();
  }

  /** Overwrites random keys at a steady rate. No write is repeated, and none may fail. */
  private RunningClients write() {
    int node = cluster.awaitLeader(GROUP);
    RunningClients writer = new RunningClients(1);
    writer.add(
        0,
        number -> {
          SplittableRandom random = new SplittableRandom(seed + LOADERS);
          long due = System.nanoTime();
          try (HustdbClient client = cluster.client(node, LIMIT)) {
            while (!writer.stopped()) {
              put(client, random.nextInt(KEYS), random);
              written.addAndGet(VALUE_BYTES);
              due += TimeUnit.SECONDS.toNanos(VALUE_BYTES) / WRITE_BYTES_PER_SECOND;
              Await.pause(Math.max(0, due - System.nanoTime()));
            }
          }
        });
    return writer;
  }

  private static void put(HustdbClient client, int key, SplittableRandom random)
      throws IOException {
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    var reply = client.request("POST", String.format("/put?key=k%09d", key), value);
    assertThat(reply.status()).as("%s", reply.headers()).isEqualTo(200);
  }

  /** After the second snapshot the leader has no log before the first. */
  private static void compactLog() {
    snapshot();
    snapshot();
  }

  /** Repeated if a replica is taking one already. */
  private static void snapshot() {
    Await.until(
        "a snapshot of all replicas",
        LIMIT,
        () -> new CommandsHere(cluster).run("admin snapshot --group " + GROUP).exitCode() == 0,
        cluster::logs);
  }

  private long sentBytes() throws IOException {
    long sent = 0;
    for (int node = 0; node < cluster.size(); node++) {
      sent += node == follower ? 0 : metric(node, "sent_bytes_total");
    }
    return sent;
  }

  private static long metric(int node, String name) throws IOException {
    return metric(metrics(node), name);
  }

  private static long metric(List<String> metrics, String name) {
    String full = "raftwood_snapshot_" + name;
    return metrics.stream()
        .filter(line -> line.startsWith(full + " ") || line.startsWith(full + "{group=\"" + GROUP))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' '))))
        .sum();
  }

  private static List<String> metrics(int node) throws IOException {
    return get(node, "/metrics").lines().toList();
  }

  private static String get(int node, String target) throws IOException {
    return new PlainHttp(cluster).ask(node, "GET", target, "", "").text();
  }

  /** Counts files and sockets, whether or not the page cache serves them. */
  private static long ioBytes(int node, String counter) throws IOException {
    Path counters = Path.of("/proc", Long.toString(cluster.process(node).pid()), "io");
    return Files.readAllLines(counters).stream()
        .filter(line -> line.startsWith(counter + ": "))
        .mapToLong(line -> Long.parseLong(line.substring(counter.length() + 2)))
        .findFirst()
        .orElseThrow();
  }

  private static double cpuSeconds(int node) {
    ProcessHandle process = ProcessHandle.of(cluster.process(node).pid()).orElseThrow();
    return process.info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private static void say(String format, Object... values) {
    TestSettings.say(NAME, String.format(Locale.ROOT, format, values));
  }
}
