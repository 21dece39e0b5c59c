package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.SmallDisks;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A few keys are overwritten steadily, with more bytes than the disk has: history gives way. */
@Tag("release")
class HistorySpaceIT {
  private static final int DISK_MIB = 192;
  private static final int WRITTEN_MIB = TestSettings.number("history-mib", DISK_MIB);
  private static final long PACE_NANOS = 8_000_000;

  @TempDir Path directory;
  private final int port = FreePorts.take(1).get(0);
  private final ClusterSpec spec =
      ClusterSpec.calm().withNodes(1).with("redis.port", "" + port).with("history.retention", "1h");

  @Test
  void historyShrinksOnASmallDiskAndGoesWhenThatIsShort() throws Exception {
    try (SmallDisks disks = mount();
        Cluster cluster = EmbeddedCluster.start(spec, directory)) {
      overwrite(cluster);
      awaitAlarm(cluster, "history:n1");
      awaitHistory(cluster);

      awaitDroppedOnAShortDisk(cluster, disks);
      disks.empty(cluster.node(0).data());
      awaitHistory(cluster);
      assertOneReplayAtATime(cluster);
    }
  }

  @Test
  @Tag("release")
  @SuppressWarnings("try") // the disk only has to be mounted
  void theLoadFitsWithoutHistory() throws Exception {
    try (SmallDisks disks = mount();
        Cluster cluster = EmbeddedCluster.start(spec.with("history.retention", "0"), directory)) {
      overwrite(cluster);
      assertThat(new CommandsHere(cluster).run("backup history").err())
          .contains("no node keeps history");
    }
  }

  @ParameterizedTest
  @CsvSource({"disk.quota, 160MiB", "history.max-bytes, 40MiB"})
  @Tag("release")
  void historyStaysWithinALimit(String setting, String value) throws Exception {
    try (Cluster cluster = EmbeddedCluster.start(spec.with(setting, value), directory)) {
      overwrite(cluster);
      awaitAlarm(cluster, setting);
      awaitHistory(cluster);
      new CommandsHere(cluster).run("backup save " + directory.resolve("file") + " --at 0s").ok();
    }
  }

  private SmallDisks mount() throws IOException {
    Optional<String> objection = SmallDisks.objection(directory);
    assumeTrue(objection.isEmpty(), () -> objection.orElse(""));
    return SmallDisks.mount(List.of(directory.resolve("n1/data")), DISK_MIB);
  }

  /** Snapshots go by bytes, so that the space needed does not depend on the machine's speed. */
  private void overwrite(Cluster cluster) throws IOException {
    Random random = new Random(TestSettings.seed("history-space"));
    byte[] value = new byte[1 << 19];
    try (RespClient client = new RespClient(port)) {
      for (int i = 1; i <= 2 * WRITTEN_MIB; i++) {
        random.nextBytes(value);
        assertThat(client.ask("SET", "k" + i % 4, new String(value, StandardCharsets.ISO_8859_1)))
            .isEqualTo("+OK\r\n");
        if (i % 16 == 0) {
          ask(cluster, "POST", "/admin/snapshot");
        }
        Await.pause(PACE_NANOS);
      }
    }
  }

  private static void assertOneReplayAtATime(Cluster cluster) throws IOException {
    String replay = "/admin/backup/replay?group=data-0&time=9999999999999&backup=";
    String first = "1".repeat(32);
    Await.until(
        "a view",
        Cluster.READY_LIMIT,
        () -> ask(cluster, "POST", replay + first).contains("ready"),
        cluster::logs);
    Path scratch = cluster.node(0).data().resolve("tablets/replay@0");
    assertThat(scratch).exists();
    assertThat(ask(cluster, "POST", replay + "2".repeat(32))).contains("another replay");
    ask(cluster, "POST", "/admin/backup/end?view=" + first);
    assertThat(ask(cluster, "POST", replay + first)).contains("cancelled");
    Await.until("no scratch tablet", Cluster.READY_LIMIT, () -> Files.notExists(scratch));
  }

  /** The ballast takes what history frees, or shrinking alone could end the shortage unnoticed. */
  private static void awaitDroppedOnAShortDisk(Cluster cluster, SmallDisks disks) {
    Await.until(
        "history is dropped, with an alarm",
        Cluster.READY_LIMIT,
        () -> {
          disks.fill(cluster.node(0).data(), 60 << 20);
          return hasAlarm(cluster, "was dropped, because disk space was short")
              && !keepsHistory(cluster);
        },
        cluster::logs);
  }

  private static void awaitAlarm(Cluster cluster, String text) {
    Await.until(text, Cluster.READY_LIMIT, () -> hasAlarm(cluster, text), cluster::logs);
  }

  private static boolean hasAlarm(Cluster cluster, String text) throws IOException {
    return ask(cluster, "GET", "/readyz?verbose").contains(text);
  }

  private static void awaitHistory(Cluster cluster) {
    Await.until("history is kept", Cluster.READY_LIMIT, () -> keepsHistory(cluster), cluster::logs);
  }

  private static boolean keepsHistory(Cluster cluster) throws IOException {
    return ask(cluster, "GET", "/admin/backup/history").contains("fromIndex");
  }

  private static String ask(Cluster cluster, String method, String target) throws IOException {
    return new PlainHttp(cluster).ask(0, method, target, "", "").text();
  }
}
