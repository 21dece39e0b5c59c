package io.raftwood.it.workload;

import static io.raftwood.it.workload.FaultSchedule.Fault.KILL_ANY;
import static io.raftwood.it.workload.FaultSchedule.Fault.KILL_LEADER;
import static io.raftwood.it.workload.FaultSchedule.Fault.PAUSE_ANY;
import static io.raftwood.it.workload.FaultSchedule.Fault.PAUSE_LEADER;
import static io.raftwood.it.workload.FaultSchedule.Fault.STOP_ANY;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Several workloads, each with its own checks, go through the same faults of three processes. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class WorkloadsUnderFaultsIT {
  private static final String NAME = "workloads";
  private static final int OPERATIONS = TestSettings.number("operations", 2_000);

  private final long seed = TestSettings.seed(NAME);

  @TempDir Path directory;

  @BeforeAll
  static void needsPython() throws Exception {
    assumeTrue(PythonFailover.isInstalled(), "no Python with requests");
  }

  @Test
  void oneGroupSurvivesKillsPausesAndRestarts() throws Exception {
    ClusterSpec spec = ClusterSpec.threeNodes().withFourIoThreads();
    boolean optimized = Boolean.parseBoolean(TestSettings.text("optimized", "false"));
    try (Cluster cluster =
        ProcessCluster.start(optimized ? spec.fullyOptimized() : spec, directory)) {
      loadWhileLeadersAreKilled(cluster, 1);
      // Not beside the load: the registers need the CPU to meet rare races, and a history of
      // minutes would be too long for the checker.
      raceUnderAllFaults(cluster);
    }
  }

  @Test
  @Tag("release")
  void threeGroupsSurviveKillsOfTheirLeaders() throws Exception {
    try (Cluster cluster =
        ProcessCluster.start(
            ClusterSpec.threeNodes().withFourIoThreads().withDataGroups(3), directory)) {
      loadWhileLeadersAreKilled(cluster, 3);
    }
  }

  private void loadWhileLeadersAreKilled(Cluster cluster, int groups) throws Exception {
    try (Workloads workloads =
        new Workloads(
            cluster,
            new PackageWorkload(cluster, seed),
            new PythonFailover(cluster, directory),
            new ModelWorkload(cluster, groups, OPERATIONS, seed))) {
      workloads.startAndInjectTwice(new FaultSchedule(cluster, groups, seed), KILL_LEADER);
      workloads.stopAndVerify();
    }
  }

  private void raceUnderAllFaults(Cluster cluster) throws Exception {
    try (Workloads workloads =
        new Workloads(cluster, new TreeWorkload(cluster), new TortureRegisters(cluster, seed))) {
      FaultSchedule faults = new FaultSchedule(cluster, 1, seed);
      workloads.start();
      Duration least = Duration.ofSeconds(TestSettings.number("seconds", 0));
      long end = System.nanoTime() + least.toNanos();
      faults.injectEach(KILL_LEADER, PAUSE_LEADER, STOP_ANY);
      if (TestSettings.allCases()) {
        faults.injectEach(KILL_LEADER, PAUSE_ANY, KILL_LEADER, KILL_ANY);
      }
      while (System.nanoTime() - end < 0) {
        faults.injectAny();
      }
      TestSettings.say(NAME, "faults " + faults.done());
      workloads.stopAndVerify();
    }
  }
}
