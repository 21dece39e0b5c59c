package io.raftwood.it.soak;

import io.raftwood.bench.process.ProcessUsage;
import io.raftwood.bench.process.ServerProcess;
import io.raftwood.it.Cluster;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PackagedProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Samples what one node uses, and judges its growth. */
final class SoakMonitor {
  private static final String HEAP = "live heap MiB";
  private static final String RESIDENT = "resident MiB";
  private static final String THREADS = "threads";
  private static final String FILES = "open files";
  private static final String DISK = "disk MiB";

  static final List<String> RESOURCES = List.of(HEAP, RESIDENT, THREADS, FILES, DISK);

  /**
   * What history keeps swings with the compactions, too slowly for a quarter's minimum. It is
   * judged by its reach instead.
   */
  private static final String WITHOUT_HISTORY = "(?!.*/history/|tablets/replay@).*";

  private static final String REACH = "raftwood_history_reach_seconds{group=\"data-";

  private static final double MIB = 1 << 20;
  private static final Duration COLLECTION_INTERVAL = SoakPlan.part(48, 45);

  /** A younger process has yet to start its pools and open its files. */
  private static final Duration AGE_MIN = SoakPlan.ROUND;

  /** Backlogs, and what explains a resource's growth. Each is summed over its labels. */
  private static final List<String> METRICS =
      List.of(
          "raftwood_raft_pending_commands",
          "raftwood_database_expiry_lag_seconds",
          "raftwood_storage_cold_reads_queued",
          "raftwood_redis_message_backlog_bytes",
          "raftwood_redis_blocked_clients",
          "raftwood_redis_tracking_keys",
          "raftwood_redis_connections",
          "raftwood_watchers",
          "raftwood_client_memory_bytes",
          "raftwood_database_keys",
          "raftwood_store_disk_bytes",
          "raftwood_history_bytes",
          "raftwood_storage_disk_read_seconds_count",
          "process_cpu_seconds_total");

  private final SoakCluster cluster;
  private final SoakJournal journal;
  private final int node;
  private final NodeFiles files;
  private long pid;
  private Duration matureAt = Duration.ZERO;
  private Duration collectionDue = Duration.ZERO;

  SoakMonitor(SoakCluster cluster, SoakJournal journal, int node) {
    this.cluster = cluster;
    this.journal = journal;
    this.node = node;
    this.files = cluster.nodes.node(node);
  }

  void sample() throws InterruptedException {
    Duration now = journal.elapsed();
    ServerProcess process = cluster.nodes.process(node);
    if (node >= cluster.members) {
      return;
    }
    if (process.pid() != pid) {
      pid = process.pid();
      matureAt = now.plus(AGE_MIN);
    }
    try {
      sampleMetrics();
      if (now.compareTo(matureAt) >= 0) {
        sampleProcess(now);
      }
      record(DISK, files.bytes(WITHOUT_HISTORY) / MIB);
    } catch (IOException | UncheckedIOException e) {
      // The node is down, or a file has moved. A partial count would be a false minimum.
    }
  }

  private void sampleMetrics() throws IOException {
    Map<String, Double> sums = new HashMap<>();
    for (String line : cluster.ask(node, "GET", "/metrics", SoakCluster.ADMIN).lines().toList()) {
      int labels = line.indexOf('{');
      int value = line.lastIndexOf(' ');
      if (line.startsWith(REACH)
          && Double.parseDouble(line.substring(value)) > SoakPlan.HISTORY_REACH_MAX.toSeconds()) {
        journal.find("history of " + files.name(), line);
      }
      if (!line.startsWith("#") && !line.endsWith("Inf") && value > 0) {
        sums.merge(
            line.substring(0, labels < 0 ? value : labels),
            Double.valueOf(line.substring(value)),
            Double::sum);
      }
    }
    METRICS.stream().filter(sums::containsKey).forEach(name -> record(name, sums.get(name)));
    record(
        "unapplied entries",
        sums.getOrDefault("raftwood_raft_last_log_index", 0.0)
            - sums.getOrDefault("raftwood_raft_applied_index", 0.0));
  }

  private void sampleProcess(Duration now) throws IOException, InterruptedException {
    long threads = countInProc("task");
    long open = countInProc("fd");
    long resident = ProcessUsage.of(pid).residentBytes();
    // A process that was being killed meanwhile has given some back.
    cluster.ask(node, "GET", "/livez", SoakCluster.ADMIN);
    record(THREADS, threads);
    record(FILES, open);
    record(RESIDENT, resident / MIB);
    if (now.compareTo(collectionDue) >= 0) {
      record(HEAP, liveHeapBytes(now) / MIB);
      collectionDue = journal.elapsed().plus(COLLECTION_INTERVAL);
    }
  }

  private long countInProc(String directory) throws IOException {
    try (Stream<Path> entries = Files.list(Path.of("/proc", "" + pid, directory))) {
      return entries.count();
    }
  }

  /** A class histogram forces a full collection. It is kept, to show what has grown. */
  private long liveHeapBytes(Duration now) throws IOException, InterruptedException {
    Path histogram = files.directory().resolve("heap-%05d.txt".formatted(now.toSeconds()));
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    List<String> command =
        List.of(jcmd, "-J" + PackagedProgram.QUICK_COMPILER, "" + pid, "GC.class_histogram");
    ServerProcess tool = ServerProcess.start(command, files.directory(), histogram, Map.of());
    if (!tool.awaitEnd(Cluster.READY_LIMIT)) {
      tool.kill();
    }
    return Files.readAllLines(histogram).stream()
        .filter(line -> line.startsWith("Total "))
        .map(line -> Long.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElseThrow(() -> new IOException("no total in " + histogram));
  }

  private void record(String measure, double value) {
    journal.sample(measure, files.name(), value);
  }

  /** Prints the growth of each resource, and records too much of it as a finding. */
  void judge() {
    for (String resource : RESOURCES) {
      SoakGrowth growth =
          SoakGrowth.of(
              journal.series(resource, files.name()).points(), SoakPlan.LENGTH.toMinutes());
      // After a restart, the least memory only tells how far the caches had refilled.
      boolean refilling =
          node != SoakCluster.SURVIVOR && List.of(HEAP, RESIDENT).contains(resource);
      // What a twin needs depends on whether it is the spare.
      boolean judged = SoakPlan.JUDGES_GROWTH && !refilling && !SoakCluster.TWINS.contains(node);
      String line = "%s %-14s %s".formatted(files.name(), resource, growth);
      journal.say(line + (judged ? "" : "  (not judged)"));
      if (judged && !growth.isSteady()) {
        journal.find("growth of " + files.name(), line);
      }
    }
  }
}
