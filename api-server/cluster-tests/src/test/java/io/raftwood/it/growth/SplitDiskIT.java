package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.SmallDisks;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Splits and reclaims with little free disk: no write fails for them. The thresholds and the flush
 * interval are scaled down with the data.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Tag("release")
class SplitDiskIT {
  private static final String NAME = "split-disk";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final long MIB = 1 << 20;
  private static final int GROUP_MIB = TestSettings.number("split-mib", 48);
  private static final int NODES = TestSettings.number("split-nodes", 1);
  private static final int VALUE_BYTES = 32 << 10;
  private static final int RECORDS = (int) (GROUP_MIB * MIB / VALUE_BYTES);
  private static final int MIN_FREE_MIB = 16;

  /** Holds the group, its log and the most that is left free. */
  private static final int SIZE_MIB = 4 * GROUP_MIB + 256;

  @TempDir Path directory;

  private SmallDisks disks;
  private ProcessCluster cluster;
  private List<Path> data;
  private int clusters;
  private int writes;

  /** What bounds the data directory. */
  enum Bound {
    FILE_SYSTEM(0),
    QUOTA(SIZE_MIB);

    /** Of the file system, beyond the bound. */
    private final int beyondMib;

    Bound(int beyondMib) {
      this.beyondMib = beyondMib;
    }
  }

  @BeforeEach
  void demandMounts() throws IOException {
    Optional<String> objection = SmallDisks.objection(directory);
    assumeTrue(objection.isEmpty(), () -> objection.orElse(""));
  }

  @AfterEach
  void stop() {
    Optional.ofNullable(cluster).ifPresent(ProcessCluster::close);
    Optional.ofNullable(disks).ifPresent(SmallDisks::close);
    cluster = null;
    disks = null;
  }

  @ParameterizedTest
  @EnumSource(Bound.class)
  void aSplitIsRefusedOrEndsWithoutAFailedWrite(Bound bound) throws IOException {
    for (String percent : TestSettings.text("split-free-percents", "105,250").split(",", -1)) {
      if (cluster == null) {
        startLoaded(bound);
      }
      long group = groupBytes();
      leaveFree(bound, group * Integer.parseInt(percent) / 100);
      String title = bound + ", " + percent + " % of " + group / MIB + " MiB free: ";
      HttpReply reply = ask("POST", "/admin/grow?groups=2");
      if (reply.status() == 200) {
        TestSettings.say(NAME, title + split());
        stop();
      } else {
        assertThat(reply.header("Error").orElse("")).contains("too little free disk to split");
        assertThat(Integer.parseInt(percent)).as("refused at").isLessThan(250);
        TestSettings.say(NAME, title + "refused");
      }
    }
  }

  @Test
  void aReclaimWithoutRoomWaitsWithAnAlarm() throws IOException {
    startLoaded(Bound.FILE_SYSTEM);
    long group = groupBytes();
    leaveFree(Bound.FILE_SYSTEM, MIN_FREE_MIB * MIB + group / 2);
    try (HustdbClient client = cluster.client(0, TIMEOUT)) {
      for (int record : IntStream.range(0, RECORDS).filter(one -> one % 5 < 2).toArray()) {
        assertThat(client.request("GET", "/del?key=k" + record, new byte[0]).status())
            .isEqualTo(200);
      }
    }
    writeUntil(
        "the alarm", () -> ask("GET", "/readyz?verbose").text().contains("compaction:data-0"));

    for (Path node : data) {
      disks.empty(node);
    }
    writeUntil("the space is reclaimed", () -> groupBytes() < group * 3 / 4);
  }

  private String split() throws IOException {
    long before = usedBytes();
    long[] peak = {before};
    writes = 0;
    writeUntil(
        "the split ends",
        () -> {
          peak[0] = Math.max(peak[0], usedBytes());
          return growth().getBooleanValue("done");
        });
    assertThat(growth().getJSONArray("groups")).hasSize(2);
    for (int node = 0; node < NODES; node++) {
      assertFreed(node, before);
    }
    return String.format(
        Locale.ROOT, "done, %d writes, none failed, peak %d MiB", writes, (peak[0] - before) / MIB);
  }

  /**
   * No snapshot has more than its half, and nothing else has grown. The sum would not tell: once an
   * ordinary compaction has rewritten a half, its snapshot keeps the old files.
   */
  private void assertFreed(int node, long usedBefore) throws IOException {
    NodeFiles files = cluster.node(node);
    for (String snapshots : List.of("raft/data-0/snapshot/", "raft/data-1/snapshot/")) {
      String[] names = files.data().resolve(snapshots).toFile().list();
      assertThat(names).as("the last snapshot, and one in progress").hasSizeBetween(1, 2);
      for (String name : names) {
        assertThat(files.bytes(snapshots + name + "/.*"))
            .as(snapshots + name)
            .isLessThan(GROUP_MIB * MIB * 3 / 4);
      }
    }
    long halves = files.bytes("(raft/data-./snapshot|tablets/data-.@0)/.*\\.sst");
    assertThat((usedBytes(node) - halves) - (usedBefore - GROUP_MIB * MIB))
        .as("what the split has left")
        .isLessThan(GROUP_MIB * MIB / 2);
  }

  private void writeUntil(String what, Await.Condition condition) {
    List<String> failures = new ArrayList<>();
    Await.until(
        what,
        LIMIT,
        () -> {
          try (HustdbClient client = cluster.client(0, TIMEOUT)) {
            for (int put = 0; put < 10; put++) {
              HttpReply reply = client.request("POST", "/put?key=w" + writes++, new byte[] {1});
              if (reply.status() != 200) {
                failures.add(reply.status() + " " + reply.header("Error").orElse(""));
              }
            }
          } catch (IOException e) {
            failures.add(e.toString());
          }
          return !failures.isEmpty() || condition.holds();
        },
        cluster::logs);
    assertThat(failures).as(() -> "failed writes\n" + cluster.logs()).isEmpty();
  }

  private void startLoaded(Bound bound) throws IOException {
    Path root = directory.resolve("cluster-" + clusters++);
    data = IntStream.rangeClosed(1, NODES).mapToObj(n -> root.resolve("n" + n + "/data")).toList();
    disks = SmallDisks.mount(data, SIZE_MIB + bound.beyondMib);
    ClusterSpec spec =
        ClusterSpec.calm()
            .withNodes(NODES)
            .with("disk.alarm-free", MIN_FREE_MIB + "MiB")
            .with("disk.min-free", MIN_FREE_MIB + "MiB")
            .with("disk.quota", bound.beyondMib + "MiB")
            .with("storage.flush-interval", "1s");
    cluster = ProcessCluster.start(spec, root);
    SplittableRandom random = new SplittableRandom(1);
    byte[] value = new byte[VALUE_BYTES];
    try (HustdbClient client = cluster.client(0, TIMEOUT)) {
      for (int record = 0; record < RECORDS; record++) {
        random.nextBytes(value);
        assertThat(client.request("POST", "/put?key=k" + record, value).status()).isEqualTo(200);
      }
    }
    int[] snapshots = {0};
    Await.until(
        "no snapshot keeps replaced files, which would make room later",
        LIMIT,
        () -> {
          long before = usedBytes();
          boolean taken = ask("POST", "/admin/snapshot").status() == 200;
          return taken && ++snapshots[0] > 2 && Math.abs(usedBytes() - before) < MIB;
        },
        cluster::logs);
  }

  /** Returns when the nodes have measured it. */
  private void leaveFree(Bound bound, long bytes) throws IOException {
    for (Path node : data) {
      disks.empty(node);
      disks.fill(node, bytes + bound.beyondMib * MIB);
    }
    String metric = bound == Bound.QUOTA ? "raftwood_disk_used_bytes" : "raftwood_disk_free_bytes";
    for (int node = 0; node < NODES; node++) {
      int asked = node;
      Await.until(
          "the disk is measured",
          LIMIT,
          () -> {
            long actual =
                bound == Bound.QUOTA ? usedBytes(asked) : data.get(asked).toFile().getUsableSpace();
            return Math.abs(metric(asked, metric) - actual) < 2 * MIB;
          },
          cluster::logs);
    }
  }

  private double metric(int node, String name) throws IOException {
    return new PlainHttp(cluster)
        .ask(node, "GET", "/metrics", "", "")
        .text()
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
        .sum();
  }

  /** On the fullest disk. */
  private long usedBytes() {
    return IntStream.range(0, NODES).mapToLong(this::usedBytes).max().orElseThrow();
  }

  private long usedBytes(int node) {
    return data.get(node).toFile().getTotalSpace() - data.get(node).toFile().getUsableSpace();
  }

  private long groupBytes() throws IOException {
    return growth().getJSONArray("groups").getJSONObject(0).getLongValue("bytes");
  }

  private JSONObject growth() throws IOException {
    return JSON.parseObject(ask("GET", "/admin/growth").text());
  }

  private HttpReply ask(String method, String target) throws IOException {
    return new PlainHttp(cluster).ask(0, method, target, "", "");
  }
}
