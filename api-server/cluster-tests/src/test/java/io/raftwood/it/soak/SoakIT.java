package io.raftwood.it.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.fixtures.Checkout;
import io.raftwood.it.FormerBuild;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.TestSettings;
import io.raftwood.it.applications.Application;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * All features together on a cluster that grows old: nothing acknowledged is lost, replicas stay
 * equal, and with constant live data no resource grows. A finding does not end the run.
 */
@Tag("release")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class SoakIT {
  private static final List<String> ALARMING =
      List.of("FAULT,", "DIVERGENCE", "CONTAINED EXCEPTION", "OutOfMemoryError", "LEAK:");

  private final long seed = TestSettings.seed("soak");
  private Path directory;
  private SoakJournal journal;

  @Test
  void nothingIsLostAndNothingGrows() throws Exception {
    Application.assumeInstalled();
    directory = Files.createTempDirectory(Checkout.path("api-server/target"), "soak-");
    Optional<List<String>> former = FormerBuild.previous().javaOptions(directory);
    assumeTrue(former.isPresent(), "the history has no release to upgrade from");
    SoakCluster cluster = new SoakCluster(directory, former.get());
    try (cluster) {
      journal = new SoakJournal(directory);
      journal.say(SoakPlan.LENGTH.toMinutes() + " minutes, in " + directory);
      journal.attempt("the run", () -> observe(cluster));
    }
    journal.writeCharts();
    assertThat(journal.findings()).isEmpty();
    for (int node = 0; node < SoakCluster.NODES; node++) {
      cluster.nodes.wipe(node);
    }
  }

  private void observe(SoakCluster cluster) throws Exception {
    List<SoakMonitor> monitors =
        IntStream.range(0, SoakCluster.NODES)
            .mapToObj(node -> new SoakMonitor(cluster, journal, node))
            .toList();
    ScheduledExecutorService timer = Executors.newScheduledThreadPool(monitors.size() + 1);
    try (SoakLoads loads = new SoakLoads(journal)) {
      monitors.forEach(monitor -> repeat(timer, SoakPlan.part(720, 10), monitor::sample));
      repeat(timer, Duration.ofMinutes(1), () -> reportProgress(loads));
      operate(cluster, loads);
    } finally {
      timer.shutdown();
    }
    journal.say("minima of the second, third and last quarter; the last against the second:");
    monitors.forEach(SoakMonitor::judge);
    for (int node = 0; node < cluster.members; node++) {
      NodeFiles files = cluster.nodes.node(node);
      files.logLines().stream()
          .filter(line -> ALARMING.stream().anyMatch(line::contains))
          .forEach(line -> journal.find("log of " + files.name(), line));
    }
  }

  private void operate(SoakCluster cluster, SoakLoads loads) throws Exception {
    SoakOperator operator = new SoakOperator(cluster, journal, directory, seed);
    operator.setUp();
    startLoads(cluster, loads);
    operator.upgrade(loads);
    startLargeLoads(cluster, loads);
    // A late round begins at once, so a short run has fewer of them.
    for (int round = 0; round < SoakFaults.KINDS || hasTimeFor(round); round++) {
      journal.pauseUntil(SoakPlan.ROUND.multipliedBy(round + 1L));
      operator.round(round);
    }
    journal.pauseUntil(SoakPlan.LENGTH);
    journal.attempt("restart", operator::restartExitedNodes);
    journal.attempt("the loads", loads::stopAndVerify);
    journal.attempt("replicas", operator::compareReplicas);
  }

  private boolean hasTimeFor(int round) {
    return SoakPlan.ROUND.multipliedBy(round + 1L).compareTo(SoakPlan.LENGTH) < 0
        && journal.elapsed().compareTo(SoakPlan.LENGTH) < 0;
  }

  private void startLoads(SoakCluster cluster, SoakLoads loads) throws Exception {
    double rate = SoakPlan.rate(1);
    int keys = (int) (rate * SoakPlan.ROUND.toSeconds());
    loads.start(
        "HTTP", "records", rate, new SoakRegisters.Records(new SoakClient(cluster, 0), keys, seed));
    loads.start(
        "HTTP",
        "tree",
        rate,
        journal.retry(() -> new SoakRegisters.Tree(new SoakClient(cluster, 0), keys, seed)));
    for (int node = 0; node < SoakCluster.FOUNDERS; node++) {
      loads.start("HTTP", "watcher-" + (node + 1), rate / 3, new SoakWatcher(cluster, node));
    }
    loads.start("Redis", "sessions", rate, new SoakSessions(cluster));
    loads.start("Redis", "visitors", rate / 3, new SoakVisitors(cluster));
    loads.start("Redis", "jobs", 0.1, new SoakJobs(cluster, directory));
  }

  /**
   * After the upgrade: JSON and the cluster port need it, and the catalog is to fill the new
   * processes' caches.
   */
  private void startLargeLoads(SoakCluster cluster, SoakLoads loads) throws Exception {
    loads.start("Redis", "cache", SoakCache.RATE, new SoakCache(cluster));
    double rate = SoakPlan.rate(1);
    int keys = (int) (rate * SoakPlan.ROUND.toSeconds());
    loads.start(
        "Redis",
        "cluster-port",
        rate,
        journal.retry(() -> SoakClusterKeys.connect(cluster, keys, seed)));
    SoakRegisters catalog =
        new SoakRegisters.RedisKeys(
            new SoakClient(cluster, SoakPlan.CATALOG_DATABASE), SoakPlan.CATALOG_KEYS, seed);
    journal.attempt(
        "catalog", () -> journal.say("loaded " + journal.retry(catalog::fill) + " keys"));
    loads.start("Redis", "catalog", rate, catalog);
    if (SoakPlan.JUDGES_GROWTH && journal.elapsed().compareTo(SoakPlan.LENGTH.dividedBy(4)) > 0) {
      journal.find("catalog", "not loaded in the first quarter: this machine needs a longer run");
    }
  }

  private void repeat(ScheduledExecutorService timer, Duration interval, SoakJournal.Step step) {
    long millis = interval.toMillis();
    var unused =
        timer.scheduleWithFixedDelay(
            () -> journal.attempt("monitoring", step), millis, millis, TimeUnit.MILLISECONDS);
  }

  private void reportProgress(SoakLoads loads) {
    String resources =
        SoakMonitor.RESOURCES.stream().map(journal::latest).collect(Collectors.joining(", "));
    journal.say(
        "%d findings; %s; steps: %s"
            .formatted(journal.findings().size(), resources, loads.progress()));
  }
}
