package io.raftwood.bench.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.disk.DiskLayer;
import io.raftwood.bench.torture.fault.FaultKind;
import io.raftwood.bench.torture.network.Networks;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What is asked for on the command line, and what the seed adds. */
class TorturePlanTest {
  @Test
  void theCommandRepeatsEverythingThatWasAskedFor() {
    TorturePlan plan =
        new TorturePlan(
            List.of("register", "bank"),
            List.of(FaultKind.KILL_ONE, FaultKind.DEAF),
            new TorturePlan.Schedule(
                true, Duration.ofSeconds(60), Duration.ofSeconds(9), List.of()),
            0,
            1,
            5,
            3,
            Networks.Choice.LOOPBACK,
            true,
            DiskLayer.Choice.DIRECTORIES,
            true,
            24_000,
            List.of("stale-reads"));
    assertThat(plan.command(7))
        .isEqualTo(
            "./raftwood torture --seed 7 --workload register,bank --fault kill-one,deaf"
                + " --every-fault --duration 60 --rest 9 --nodes 5 --groups 3 --network loopback"
                + " --tls --disks directories --cold-reads --test-fault stale-reads");
    assertThat(plan.jvmFlags()).containsExactly("-Draftwood.test-faults=stale-reads,tiny-caches");
  }

  @Test
  void aSeedAlwaysChoosesTheSameAndManySeedsChooseEverything() {
    assertThat(SeededSettings.of(5)).isEqualTo(SeededSettings.of(5));
    Map<String, Set<String>> chosen = new TreeMap<>();
    Set<Duration> timeouts = new HashSet<>();
    for (long seed = 1; seed <= 40; seed++) {
      SeededSettings settings = SeededSettings.of(seed);
      timeouts.add(settings.timeout());
      settings
          .servers()
          .forEach((key, value) -> chosen.computeIfAbsent(key, any -> new HashSet<>()).add(value));
    }
    assertThat(timeouts).hasSize(3);
    assertThat(chosen.get("raft.prefer-leader")).hasSize(2);
    assertThat(chosen.get("raft.snapshot-log-margin")).hasSize(3);
    assertThat(chosen.get("dt.leaf-max")).hasSize(3);
  }

  @Test
  void everyOtherSeedHasFourIoThreads() {
    assertThat(List.of(-1, 0, 1, 2))
        .extracting(seed -> SeededSettings.of(seed).servers().get("http.io-threads"))
        .containsExactly("4", "1", "4", "1");
  }

  /** Killed processes leave their memory behind, machines without power do not. */
  @Test
  void theCacheMayForgetWhenThePowerOfAllFails() {
    assertThat(plan("append", FaultKind.KILL_ALL).cacheForgets()).isEmpty();
    assertThat(plan("append", FaultKind.KILL_ONE, FaultKind.POWER_CUT).cacheForgets())
        .hasValueSatisfying(why -> assertThat(why).contains("power-cut"));
    assertThat(plan("append", FaultKind.KILL_ALL).needsCache()).isTrue();
    assertThat(plan("bank", FaultKind.KILL_ALL).needsCache()).isFalse();
    assertThat(plan("bank", FaultKind.CLOCK_JUMP).needsClocks()).isTrue();
    assertThat(plan("bank", FaultKind.FLIP_LOG).needsDisks()).isFalse();
    assertThat(plan("bank", FaultKind.SYNC_FAILS).needsCalls()).isTrue();
  }

  @Test
  void onlyWithoutFaultsMayNoLeaderChange() {
    assertThat(plan("large").calm()).isTrue();
    assertThat(plan("large", FaultKind.KILL_ONE).calm()).isFalse();
    assertThat(SeededSettings.of(1).electionTimeout()).isEqualTo(Duration.ofSeconds(1));
    assertThat(SeededSettings.of(2).electionTimeout()).isEqualTo(Duration.ofMillis(800));
  }

  private static TorturePlan plan(String workload, FaultKind... faults) {
    return new TorturePlan(
        List.of(workload),
        List.of(faults),
        new TorturePlan.Schedule(false, Duration.ofSeconds(8), Duration.ZERO, List.of()),
        0,
        1,
        3,
        2,
        Networks.Choice.AUTO,
        false,
        DiskLayer.Choice.AUTO,
        false,
        24_000,
        List.of());
  }

  @Test
  void wrongOptionsAreRefusedBeforeAnythingStarts() {
    assertThat(refusal("--fault", "flood")).contains("'flood'", "swizzle-clog");
    assertThat(refusal("--workload", "queue")).contains("'queue'", "sorted-set");
    assertThat(refusal("--seeds", "4")).contains("A..B");
    assertThat(refusal("--nodes", "10")).contains("out of range");
  }

  @Test
  void aLastingRunNeedsFaultsThatCanLast() {
    assertThat(refusal("--lasting", "--fault", "kill-all")).contains("'kill-all' has no lasting");
    assertThat(refusal("--lasting", "--fault", "mute", "--target", "all")).contains("at 'all'");
    assertThat(refusal("--lasting", "--fault", "none")).contains("no lasting fault");
    assertThat(refusal("--lasting", "--target", "nobody")).contains("no lasting fault");
    assertThat(refusal("--lasting", "--nodes", "5")).contains("three nodes");
    assertThat(refusal("--lasting", "--workload", "bank")).contains("--workload");
    assertThat(refusal("--target", "leader")).contains("needs --lasting");
  }

  private static String refusal(String... args) {
    StringWriter err = new StringWriter();
    CommandLine line =
        new CommandLine(
            new TortureCommand((flags, arguments) -> {
              throw new AssertionError("nothing may start");
            }));
    line.setErr(new PrintWriter(err, true));
    assertThat(line.execute(args)).isEqualTo(CommandLine.ExitCode.USAGE);
    return err.toString();
  }
}
