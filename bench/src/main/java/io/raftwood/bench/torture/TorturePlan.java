package io.raftwood.bench.torture;

import io.raftwood.bench.torture.disk.DiskLayer;
import io.raftwood.bench.torture.fault.FaultKind;
import io.raftwood.bench.torture.fault.LastingFault;
import io.raftwood.bench.torture.network.Networks;
import io.raftwood.bench.torture.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The parameters of a run, apart from its seed.
 *
 * @param workloads by name
 * @param faults that may be injected
 * @param schedule when they are injected
 * @param cuts how often the power of all nodes fails instead of {@code faults}; 0 = never
 * @param writes how many operations must complete before the last cut
 * @param nodes number of nodes
 * @param groups number of data groups
 * @param network where the nodes live
 * @param tls whether nodes speak TLS with each other
 * @param disks the kind of disks
 * @param coldReads whether caches are tiny and reads of the disk slow
 * @param firstPort where free ports are looked for on loopback
 * @param testFaults bugs to inject into the servers
 */
record TorturePlan(
    List<String> workloads,
    List<FaultKind> faults,
    Schedule schedule,
    int cuts,
    int writes,
    int nodes,
    int groups,
    Networks.Choice network,
    boolean tls,
    DiskLayer.Choice disks,
    boolean coldReads,
    int firstPort,
    List<String> testFaults) {
  TorturePlan {
    workloads = List.copyOf(workloads);
    faults = List.copyOf(faults);
    testFaults = List.copyOf(testFaults);
  }

  /**
   * When faults are injected.
   *
   * @param everyFault whether all faults must strike, however long that takes
   * @param duration of the load under faults, unless it ends with the last power cut
   * @param rest more time without a fault before each one
   * @param lasting the faults to hold instead of the random schedule, if any
   */
  record Schedule(
      boolean everyFault, Duration duration, Duration rest, List<LastingFault> lasting) {}

  boolean lasting() {
    return !schedule.lasting().isEmpty();
  }

  /** Whether any fault needs disks that can fail. */
  boolean needsDisks() {
    return cuts > 0 || anyFault(FaultKind.Means.DISKS);
  }

  /** Whether any fault needs clocks that can be wrong. */
  boolean needsClocks() {
    return anyFault(FaultKind.Means.CLOCKS);
  }

  /** Whether any fault needs to intercept calls of the C library. */
  boolean needsCalls() {
    return anyFault(FaultKind.Means.CALLS);
  }

  /** Whether nothing happens that could depose a leader. */
  boolean calm() {
    return cuts == 0 && faults.isEmpty();
  }

  /** Whether any workload needs the cache. */
  boolean needsCache() {
    return lasting() || workloads.contains(Workloads.APPEND);
  }

  /** Whether any workload has Redis clients. */
  boolean needsRedis() {
    return lasting() || workloads.stream().anyMatch(Workloads.OF_REDIS::contains);
  }

  /**
   * Why the cache may lose all data. It survives kills, because it is in a memory file system, but
   * not a power cut, which hits all nodes at once.
   */
  Optional<String> cacheForgets() {
    return cuts > 0 || faults.contains(FaultKind.POWER_CUT)
        ? Optional.of("power-cut would erase the memory of all machines at once")
        : Optional.empty();
  }

  private boolean anyFault(FaultKind.Means means) {
    return faults.stream().anyMatch(kind -> kind.means() == means);
  }

  /** The JVM flags that inject bugs into the servers. */
  List<String> jvmFlags() {
    List<String> names = new ArrayList<>(testFaults);
    if (faults.stream().anyMatch(FaultKind::splits)) {
      names.add("slow-splits");
    }
    if (faults.contains(FaultKind.PIN)) {
      names.add("slow-pins");
    }
    if (workloads.contains(Workloads.CACHES)) {
      names.add("range-flushes");
    }
    if (coldReads) {
      names.add("tiny-caches");
    }
    return names.isEmpty()
        ? List.of()
        : List.of("-Draftwood.test-faults=" + String.join(",", names));
  }

  /** The command line that repeats a run. */
  String command(long seed) {
    return "./raftwood torture --seed "
        + seed
        + (lasting() ? held() : " --workload " + String.join(",", workloads) + untilTheEnd())
        + " --nodes "
        + nodes
        + " --groups "
        + groups
        + word(network, Networks.Choice.AUTO, " --network ")
        + (tls ? " --tls" : "")
        + word(disks, DiskLayer.Choice.AUTO, " --disks ")
        + (coldReads ? " --cold-reads" : "")
        + (testFaults.isEmpty() ? "" : " --test-fault " + String.join(",", testFaults));
  }

  private static String word(Enum<?> choice, Enum<?> usual, String option) {
    return choice == usual ? "" : option + choice.name().toLowerCase(Locale.ROOT);
  }

  private String held() {
    List<LastingFault> chosen = schedule.lasting();
    boolean allTargets = chosen.equals(lastingOf(faults));
    boolean all = chosen.equals(lastingOf(List.of(FaultKind.values())));
    return " --lasting"
        + (all ? "" : " --fault " + kinds())
        + (allTargets ? "" : " --target " + chosen.get(0).target().token());
  }

  private static List<LastingFault> lastingOf(List<FaultKind> kinds) {
    return kinds.stream().flatMap(kind -> LastingFault.of(kind).stream()).toList();
  }

  private String kinds() {
    return faults.stream().map(FaultKind::token).collect(Collectors.joining(","));
  }

  private String untilTheEnd() {
    if (cuts > 0) {
      return " --power-cuts " + cuts + " --writes " + writes;
    }
    boolean all = faults.size() == FaultKind.values().length;
    return (all ? "" : " --fault " + (faults.isEmpty() ? "none" : kinds()))
        + (schedule.everyFault() ? " --every-fault" : "")
        + " --duration "
        + schedule.duration().toSeconds()
        + (schedule.rest().isZero() ? "" : " --rest " + schedule.rest().toSeconds());
  }
}
