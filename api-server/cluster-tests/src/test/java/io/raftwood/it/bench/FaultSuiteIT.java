package io.raftwood.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.fault.FaultKind;
import io.raftwood.bench.torture.workload.Workloads;
import io.raftwood.it.TestSettings;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All workloads and all faults of {@code torture}, from its own lists, so that none is left out.
 */
@Tag("release")
class FaultSuiteIT {
  private static final long SEED = Long.parseLong(TestSettings.text("torture-seed", "1"));

  /**
   * A run has one of so many shares of the workloads: all at once starve the nodes on two cores.
   */
  private static final int SHARES = 3;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /** Consecutive seeds: the shares take turns, and every other cluster has four I/O threads. */
  @ParameterizedTest
  @EnumSource
  void everyFaultStrikes(FaultKind.Means means) throws Exception {
    long seed = SEED + means.ordinal();
    List<FaultKind> faults =
        Arrays.stream(FaultKind.values())
            .filter(kind -> kind.means() == means && kind != FaultKind.FAILOVER)
            .toList();

    assertGreen(seed, workloads(seed, faults), faults);
  }

  private static List<String> workloads(long seed, List<FaultKind> faults) {
    Set<String> names = new LinkedHashSet<>();
    for (int i = Math.floorMod(seed, SHARES); i < Workloads.COMBINABLE.size(); i += SHARES) {
      names.add(Workloads.COMBINABLE.get(i));
    }
    if (faults.stream().anyMatch(FaultKind::splits)) {
      names.addAll(List.of(Workloads.CENSUS, Workloads.PINS));
    }
    if (faults.contains(FaultKind.POWER_CUT)) {
      // The cache may forget then, so nothing of it could be checked.
      names.remove(Workloads.APPEND);
    }
    return List.copyOf(names);
  }

  @ParameterizedTest
  @MethodSource("loneWorkloads")
  void aLoneWorkloadLosesLeaders(String workload) throws Exception {
    assertGreen(SEED, List.of(workload), List.of(FaultKind.KILL_LEADER));
  }

  /** Those that share no run, and two that have all their kinds of clients only when alone. */
  static Stream<String> loneWorkloads() {
    return Stream.concat(
        Workloads.NAMES.stream().filter(name -> !Workloads.COMBINABLE.contains(name)),
        Stream.of(Workloads.REDIS, Workloads.WATCH));
  }

  /** Only a run without faults is red if a term changes. */
  @Test
  void largeValuesDeposeNoLeader() throws Exception {
    assertGreen(SEED + 1, List.of(Workloads.LARGE), List.of());
  }

  /** This fault measures a time, for which the nodes need an idle CPU. */
  @Test
  void aFailoverIsJudged() throws Exception {
    assertThat(assertGreen(SEED, List.of("register"), List.of(FaultKind.FAILOVER)))
        .contains("PASSED failover: ");
  }

  private String assertGreen(long seed, List<String> workloads, List<FaultKind> faults)
      throws Exception {
    String tokens = faults.stream().map(FaultKind::token).collect(Collectors.joining(","));
    String options =
        "--seed %d --workload %s --fault %s --every-fault --duration 30 --rest 2"
            .formatted(seed, String.join(",", workloads), faults.isEmpty() ? "none" : tokens);

    TortureProcess.Ending ending = TortureProcess.run(directory, options.split(" "));

    TestSettings.say("torture", ending.text());
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    workloads.forEach(name -> assertThat(ending.text()).contains("PASSED " + name + ": "));
    faults.forEach(kind -> assertThat(ending.text()).containsPattern("[{ ]" + kind.token() + "="));
    return ending.text();
  }
}
