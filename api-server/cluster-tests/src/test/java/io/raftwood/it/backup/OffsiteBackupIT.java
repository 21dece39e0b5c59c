package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.CliRun;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.CliProcess;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Scheduled backups by the manual's recipe, to an S3 server that is killed during one of them. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Tag("release")
class OffsiteBackupIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String MARK = ".sha256";

  @TempDir Path home;
  private final List<Process> started = new ArrayList<>();
  private int port;
  private BackupRecipe recipe;
  private Path bucket;
  private Process server;

  @AfterEach
  void stop() {
    for (Process process : started) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }

  @Test
  void aBrokenUploadIsNoBackupAndCostsNone() throws Exception {
    port = FreePorts.take(1).get(0);
    recipe = new BackupRecipe(home, port);
    bucket = Files.createDirectories(home.resolve("s3/backups/production"));
    startServer();
    try (Cluster source = cluster("source", TestSettings.number("offsite-nodes", 1))) {
      fill(source);
      String timer = recipe.timerJob(CliProcess.endpoints(source));
      assertThat(cli(source, "backup", "expect", "1ms")).contains("last complete: never");
      Await.until(
          "overdue",
          LIMIT,
          () -> attempt(source, "backup", "status").out().contains("overdue since"));
      assertThat(attempt(source, "backup", "status").exitCode()).isEqualTo(1);

      succeed(source, timer);
      assertThat(cli(source, "backup", "status")).doesNotContain("never", "none");
      List<String> first = objects();
      assertThat(first).containsExactly(first.get(0), first.get(0) + MARK);

      List<Double> before = List.of(metric(source, "completed"), metric(source, "due"));
      killServerDuring(timer);
      source.stop(0);
      source.launch(0);
      source.awaitReady(0);
      assertThat(List.of(metric(source, "completed"), metric(source, "due"))).isEqualTo(before);
      assertThat(marks()).containsExactly(first.get(1));

      startServer();
      try (Cluster target = cluster("target", 1)) {
        assertThat(recipe.run(recipe.wayBack(CliProcess.endpoints(target))))
            .contains(first.get(0) + ": OK");
        assertThat(export(target, "restored")).hasSameBinaryContentAs(export(source, "saved"));
      }

      String chart = recipe.chartJob(CliProcess.endpoints(source));
      succeed(source, chart);
      assertThat(objects()).as("the fragment does not count as one of two").containsAll(first);
      Files.writeString(bucket.resolve("monday.backup"), "not of the schedule");
      succeed(source, chart);
      assertThat(objects()).hasSize(5).contains("monday.backup").doesNotContainAnyElementsOf(first);
      assertThat(recipe.run("cd s3/backups/production; sha256sum -c *.sha256")).hasLineCount(2);
    }
  }

  private void fill(Cluster cluster) throws IOException {
    Path lines = home.resolve("lines.jsonl");
    int records = TestSettings.number("offsite-records", 2_000);
    long expires = System.currentTimeMillis() + Duration.ofDays(2).toMillis();
    new ImportedLines(TestSettings.seed("OffsiteBackupIT"), expires)
        .write(lines, records, records / 10);
    cli(cluster, "import", lines.toString());
  }

  private void succeed(Cluster cluster, String job) throws Exception {
    double before = metric(cluster, "completed");
    assertThat(recipe.run(job)).contains("uploaded s3:").doesNotContain("warning");
    long second = Instant.now().getEpochSecond();
    Await.until("the metric moves", LIMIT, () -> metric(cluster, "completed") > before);
    Await.until(
        "the next backup has another name", LIMIT, () -> Instant.now().getEpochSecond() > second);
  }

  private void killServerDuring(String script) throws Exception {
    List<String> before = objects();
    long slow = Files.size(bucket.resolve(before.get(0))) / 30;
    Process job =
        recipe.start(
            "RCLONE_BWLIMIT=%dB RCLONE_RETRIES=1 RCLONE_LOW_LEVEL_RETRIES=1 %s"
                .formatted(slow, script),
            "job.log");
    started.add(job);
    Await.until("the upload has begun", LIMIT, () -> !objects().equals(before) || !job.isAlive());
    server.destroyForcibly().waitFor();
    assertThat(job.waitFor()).isEqualTo(1);
    assertThat(home.resolve("job.log")).content().contains("is saved, but the upload failed");
    assertThat(objects()).hasSize(before.size() + 1);
  }

  private void startServer() throws IOException {
    server =
        recipe.start(
            "exec rclone serve s3 ./s3 --auth-key KEY,SECRET --dir-cache-time 0 --addr 127.0.0.1:"
                + port,
            "s3.log");
    started.add(server);
    Path log = home.resolve("s3.log");
    Await.until(
        "S3 listens",
        LIMIT,
        () -> !server.isAlive() || Files.readString(log).contains("Starting s3 server"));
    assertThat(server.isAlive()).as(Files.readString(log)).isTrue();
  }

  private List<String> objects() {
    return Stream.of(bucket.toFile().listFiles()).map(File::getName).sorted().toList();
  }

  private List<String> marks() {
    return objects().stream().filter(name -> name.endsWith(MARK)).toList();
  }

  private Cluster cluster(String name, int nodes) throws IOException {
    return ProcessCluster.start(
        ClusterSpec.calm().withNodes(nodes), Files.createDirectory(home.resolve(name)));
  }

  private Path export(Cluster cluster, String name) {
    Path file = home.resolve(name);
    cli(cluster, "export", file.toString());
    return file;
  }

  private static double metric(Cluster cluster, String which) throws IOException {
    String name = "raftwood_backup_" + which + "_timestamp_seconds ";
    return new PlainHttp(cluster)
        .ask(0, "GET", "/metrics", "", "")
        .text()
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow();
  }

  private static String cli(Cluster cluster, String... arguments) {
    CliRun run = attempt(cluster, arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }

  private static CliRun attempt(Cluster cluster, String... arguments) {
    return CliRun.of(
        Stream.concat(
                Stream.of(arguments),
                Stream.of("--timeout=120", "-e", CliProcess.endpoints(cluster)))
            .toArray(String[]::new));
  }
}
