package io.raftwood.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.process.ServerProcess;
import io.raftwood.it.PackagedProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code bench} that start nodes; what they measure is not judged. */
@Tag("release")
class BenchCommandsIT {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String RATE = "--rate=100";

  @TempDir Path directory;

  @Test
  void eachSecondAfterAStartHasARow() throws Exception {
    assertThat(run("--cold", RATE, "--without-etcd", "--duration=2s"))
        .containsPattern("raftwood +1 +\\d+ +\\d+ +\\d+  ready after \\d+ s")
        .containsPattern("raftwood +all +[1-9]");
  }

  @Test
  void aFootprintHasTheMemoryAndTheCpuTimeOfEachPhase() throws Exception {
    assertThat(run("footprint", RATE, "--without-etcd", "--duration=3s"))
        .containsPattern("memory when idle again, MiB +[1-9]\\d\\d")
        .containsPattern("ms a second +[1-9]")
        .containsPattern("failed puts +0\\.0");
  }

  @Test
  void eachNodeIsRestartedInItsTurn() throws Exception {
    assertThat(run("cold", RATE, "--restart", "--duration=1s", "-o", "json"))
        .containsSubsequence("seconds_us", "n1 stops", "n1 is ready", "n2 stops", "n3 is ready");
  }

  @Test
  void raftwoodIsComparedWithItsLeaderAloneAndWithTls() throws Exception {
    String table =
        run(
            "compare",
            RATE,
            "--also-leader",
            "--tls",
            "--workloads=get-linearizable",
            "--keys=10",
            "--connections=3",
            "--rounds=1",
            "--warmup=2s",
            "--duration=1s");
    for (String server : List.of("raftwood", "raftwood-leader", "raftwood-tls", "raftwood-https")) {
      assertThat(table).containsPattern("get-linearizable +" + server + " +3 +[1-9]");
    }
  }

  /** A key that was not loaded would be an error of a read. */
  @Test
  void raftwoodIsComparedWithKvrocksOnASlowDisk() throws Exception {
    String options =
        "compare --redis --single-node --slow-disk=1ms --workloads=get-plain,mget,mset --keys=20001"
            + " --connections=3 --rounds=1 --warmup=0s --duration=1s --value-bytes=3500";
    Map<String, String> littleMemory =
        Map.of("RAFTWOOD_STORAGE_BLOCK_CACHE", "1MiB", "RAFTWOOD_STORAGE_MEMTABLE", "1MiB");
    String table = run(littleMemory, options.split(" "));

    Assumptions.assumeFalse(table.contains("kvrocks: absent"), "no kvrocks on the PATH");
    for (String workload : List.of("get-plain", "mget", "mset")) {
      for (String server : List.of("raftwood-redis", "kvrocks")) {
        assertThat(table).containsPattern("(?m)^" + workload + " +" + server + " +3 +[1-9].* 0$");
      }
    }
    assertThat(table).containsPattern("slow disk: [1-9]\\d* reads delayed by 1 ms");
  }

  @Test
  void busyGroupsHaveConnectionsForEachGroup() throws Exception {
    assertThat(run("scale", "busy-groups=2", "--warmup=0s", "--duration=1s", "-o", "json"))
        .contains("\"dimension\":\"busy-groups\"", "\"connections\":128");
  }

  @Test
  void theCostOfAJobIsFollowedFromTheStart() throws Exception {
    assertThat(run("settle", "--workload=jobs-list", "--duration=5s"))
        .containsPattern("jobs-list: .* the final [1-9]\\d* us");
  }

  @Test
  void aSweepHasTheCpuTimeOfEachLineAtBothSizes() throws Exception {
    assertThat(run("sweep", "--nodes=3", "^http dt/node@", "^LPOS@"))
        .containsPattern("http dt/node +1,000 +[1-9][0-9.,]* +-\\n")
        .containsPattern("LPOS +20,000 +[1-9][0-9.,]* +[1-9]");
  }

  private String run(String... options) throws Exception {
    return run(Map.of(), options);
  }

  private String run(Map<String, String> settings, String... options) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("bench"));
    arguments.addAll(List.of(options));
    arguments.add("--directory=" + directory);
    Map<String, String> quickNodes = new HashMap<>(settings);
    quickNodes.put(PackagedProgram.WARM_UP, "0s");
    quickNodes.put("RAFTWOOD_SERVER_FLAGS", PackagedProgram.QUICK_COMPILER);
    Path out = directory.resolve("out");
    ServerProcess bench =
        PackagedProgram.start(List.of(PackagedProgram.QUICK_COMPILER), out, quickNodes, arguments);
    try {
      int exitCode = bench.awaitExit(LIMIT);
      assertThat(exitCode).as(Files.readString(out)).isZero();
      return Files.readString(out);
    } finally {
      bench.terminate();
    }
  }
}
