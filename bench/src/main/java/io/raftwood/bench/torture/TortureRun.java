package io.raftwood.bench.torture;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.ColdReadsCheck;
import io.raftwood.bench.torture.check.FailoverCheck;
import io.raftwood.bench.torture.check.LeadersCheck;
import io.raftwood.bench.torture.cluster.ClusterShape;
import io.raftwood.bench.torture.cluster.NodeWatch;
import io.raftwood.bench.torture.cluster.Pins;
import io.raftwood.bench.torture.cluster.ProgramCommand;
import io.raftwood.bench.torture.cluster.ReplicaComparison;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.disk.CacheDirectories;
import io.raftwood.bench.torture.disk.DiskLayer;
import io.raftwood.bench.torture.disk.Disks;
import io.raftwood.bench.torture.fault.FaultCoverage;
import io.raftwood.bench.torture.fault.FaultKind;
import io.raftwood.bench.torture.fault.FaultSchedule;
import io.raftwood.bench.torture.fault.PowerCuts;
import io.raftwood.bench.torture.lasting.LastingSchedule;
import io.raftwood.bench.torture.machine.Preloads;
import io.raftwood.bench.torture.machine.SlowReads;
import io.raftwood.bench.torture.network.Links;
import io.raftwood.bench.torture.network.Network;
import io.raftwood.bench.torture.network.Networks;
import io.raftwood.bench.torture.report.RunReport;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.timeline.Waits;
import io.raftwood.bench.torture.workload.BackupWorkload;
import io.raftwood.bench.torture.workload.CachesWorkload;
import io.raftwood.bench.torture.workload.Endpoints;
import io.raftwood.bench.torture.workload.PinsWorkload;
import io.raftwood.bench.torture.workload.SteadyWorkload;
import io.raftwood.bench.torture.workload.Workload;
import io.raftwood.bench.torture.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One torture run: a new cluster, load, faults, healing, final reads and checks. It always cleans
 * up, also when the program is terminated.
 */
final class TortureRun {
  private static final int CLIENTS = 2;
  private static final Duration QUIET_END = Duration.ofSeconds(2);

  /** Well above the latency from which a node hands its misses to the read pool. */
  private static final Duration READ_DELAY = Duration.ofNanos(200_000);

  private final TorturePlan plan;
  private final long seed;
  private final SeededSettings settings;
  private final ProgramCommand command;
  private final Path directory;
  private final Consumer<String> progress;
  private final Timeline timeline = new Timeline();
  private final LeadersCheck leaders = new LeadersCheck();
  private final SteadyWorkload steady = new SteadyWorkload();
  private final FailoverCheck failovers;
  private final List<CheckResult> results = new ArrayList<>();
  private final List<String> facts = new ArrayList<>();

  /**
   * A run below {@code directory}, which is empty.
   *
   * @param progress receives progress messages
   */
  TortureRun(
      TorturePlan plan,
      long seed,
      ProgramCommand command,
      Path directory,
      Consumer<String> progress) {
    this.plan = plan;
    this.seed = seed;
    this.settings =
        plan.lasting()
            ? SeededSettings.lasting(seed)
            : SeededSettings.of(seed).forLoad(plan.workloads().size(), plan.coldReads());
    this.failovers = new FailoverCheck(settings.electionTimeout());
    this.command = command;
    this.directory = directory;
    this.progress = progress;
  }

  /**
   * Executes the run.
   *
   * @throws IOException if it could not be executed, which says nothing about the servers
   */
  RunReport run() throws IOException, InterruptedException {
    Files.createDirectories(directory);
    Preloads preloads = preloads();
    Network network = Networks.open(plan.network(), plan.nodes(), plan.firstPort());
    Disks disks = DiskLayer.open(plan.disks(), plan.needsDisks(), plan.nodes(), directory);
    CacheDirectories memory = CacheDirectories.open();
    TortureCluster cluster = newCluster(network, disks, memory, preloads);
    Thread lastResort =
        new Thread(
            () -> {
              cluster.close();
              memory.close();
              disks.close();
              network.close();
            },
            "take-torture-away");
    Runtime.getRuntime().addShutdownHook(lastResort);
    try {
      facts.add("network: " + network.description());
      facts.add("disks: " + disks.description());
      facts.add("settings: " + servers(memory) + ", client time-out " + settings.timeout());
      if (!plan.testFaults().isEmpty()) {
        facts.add("the servers are DEFECTIVE ON PURPOSE: " + plan.testFaults());
      }
      progress.accept("starting " + plan.nodes() + " nodes");
      cluster.start();
      torture(cluster, new Links(network), coverage(network, disks, preloads));
    } finally {
      cluster.close();
      memory.close();
      disks.close();
      network.close();
      removeHook(lastResort);
    }
    String title = String.format("seed %d, %s", seed, plan.workloads());
    return new RunReport(title, plan.command(seed), facts, results, timeline);
  }

  private Preloads preloads() throws IOException {
    Preloads preloads = Preloads.open(plan.needsClocks(), plan.needsCalls(), directory);
    if (!plan.coldReads()) {
      return preloads;
    }
    SlowReads disk = SlowReads.compile(directory);
    disk.delayBy(READ_DELAY);
    return preloads.with(disk);
  }

  private Map<String, String> servers(CacheDirectories memory) {
    Map<String, String> servers = new TreeMap<>(settings.servers());
    if (plan.calm()) {
      // Any change of leader is then a bug.
      servers.put("raft.prefer-leader", "false");
    }
    if (plan.needsCache()) {
      servers.put("cache.enabled", "true");
      servers.put("cache.directory", memory.directory().toString());
      servers.put("cache.max-bytes", "16MiB");
    }
    if (plan.needsRedis()) {
      // Each node puts its own port there.
      servers.put("redis.port", "0");
    }
    return servers;
  }

  private TortureCluster newCluster(
      Network network, Disks disks, CacheDirectories memory, Preloads preloads) {
    Map<String, String> servers = servers(memory);
    boolean names =
        preloads.noCalls().isEmpty() && plan.faults().stream().anyMatch(FaultKind::needsHostNames);
    // Our namespaces' addresses and our names are not loopback, but no other host can reach them.
    servers.put("insecure", Boolean.toString(names || network.limitation().isEmpty()));
    ClusterShape shape =
        new ClusterShape(plan.nodes(), plan.groups(), servers, plan.jvmFlags(), plan.tls(), names);
    return new TortureCluster(command, network, disks, preloads, shape, directory);
  }

  private void torture(TortureCluster cluster, Links links, FaultCoverage coverage)
      throws IOException, InterruptedException {
    List<Workload> workloads =
        plan.workloads().stream().map(name -> workload(name, cluster)).toList();
    Endpoints endpoints =
        new Endpoints(
            cluster.addresses(), cluster.redisAddresses(), settings.timeout(), timeline, seed);
    int clients = workloads.size() == 1 ? workloads.get(0).clientsAlone() : CLIENTS;
    for (Workload workload : workloads) {
      for (int database : workload.spreadDatabases(clients)) {
        cluster.placements().pins().spread(database);
      }
      workload.prepare(endpoints);
    }
    boolean whole;
    Optional<ColdReadsCheck> misses =
        plan.coldReads() ? Optional.of(new ColdReadsCheck()) : Optional.empty();
    try (NodeWatch watch = NodeWatch.start(cluster, timeline, leaders, misses);
        ClientThreads threads = ClientThreads.start(workloads, clients, endpoints)) {
      strike(cluster, links, coverage);
      whole = awaitWhole(cluster);
      threads.stop();
    }
    timeline.faults().stream()
        .filter(fault -> fault.detail().contains("which "))
        .forEach(fault -> facts.add(fault.name() + " of " + fault.detail()));
    judge(cluster, workloads, endpoints, whole);
    misses.map(ColdReadsCheck::result).ifPresent(results::add);
    facts.addAll(coverage.misses());
    results.addAll(coverage.results());
    if (!results.stream().allMatch(CheckResult::green)) {
      for (Workload workload : workloads) {
        workload.keep(directory);
      }
    }
  }

  private Workload workload(String name, TortureCluster cluster) {
    return switch (name) {
      case Workloads.STEADY -> steady;
      case Workloads.BACKUP -> new BackupWorkload(cluster::backup);
      case Workloads.CACHES -> new CachesWorkload(cluster::evictAbove);
      case Workloads.PINS ->
          new PinsWorkload(cluster.placements().pins()::establish, Pins.CHANGING_DATABASE);
      default -> Workloads.named(name, settings.servers(), plan.cacheForgets());
    };
  }

  private void strike(TortureCluster cluster, Links links, FaultCoverage coverage)
      throws IOException, InterruptedException {
    if (plan.lasting()) {
      new LastingSchedule(cluster, links, timeline, steady, results::add, progress)
          .run(plan.schedule().lasting(), coverage);
      return;
    }
    if (plan.cuts() > 0 && !coverage.possible().isEmpty()) {
      progress.accept(plan.cuts() + " power cuts of all nodes, " + plan.writes() + " writes");
      int between = (plan.writes() + plan.cuts() - 1) / plan.cuts();
      new PowerCuts(cluster, timeline, seed, progress).run(plan.cuts(), between);
      if (!timeline.faults().isEmpty()) {
        coverage.struck(FaultKind.POWER_CUT);
      }
      return;
    }
    progress.accept(plan.schedule().duration().toSeconds() + " s of load and faults");
    new FaultSchedule(cluster, links, timeline, failovers, coverage, seed)
        .run(plan.schedule().duration(), plan.schedule().rest());
  }

  /** After the last healing all nodes must get ready by themselves. */
  private boolean awaitWhole(TortureCluster cluster) {
    progress.accept("healed, waiting until all nodes are ready");
    long start = timeline.now();
    boolean whole = cluster.awaitReady(TortureCluster.READY_LIMIT);
    String time = String.format(Locale.ROOT, "%.1f s", (timeline.now() - start) / 1e9);
    results.add(
        whole
            ? CheckResult.passed("recovery", "all nodes ready " + time + " after the last healing")
            : CheckResult.failed("recovery", "not all nodes are ready after " + time));
    placed(cluster, whole);
    Waits.pause(QUIET_END);
    return whole;
  }

  /** Checks that every group has its original voters again. */
  private void placed(TortureCluster cluster, boolean whole) {
    String name = "placement";
    if (!whole) {
      results.add(CheckResult.unknown(name, "not all nodes are ready"));
      return;
    }
    boolean placed = Waits.until(TortureCluster.READY_LIMIT, cluster::whole);
    results.add(
        placed
            ? CheckResult.passed(name, "every group has the voters that it had at first")
            : CheckResult.failed(name, "not settled: " + cluster.placements().text()));
  }

  private void judge(
      TortureCluster cluster, List<Workload> workloads, Endpoints endpoints, boolean whole) {
    progress.accept("last looks");
    results.addAll(cluster.splits().results());
    cluster.placements().pins().result().ifPresent(results::add);
    List<String> surprises = cluster.processes().surprises();
    results.add(
        surprises.isEmpty()
            ? CheckResult.passed("processes", "none exited unexpectedly")
            : CheckResult.failed("processes", String.join("\n", surprises)));
    results.add(leaders.result());
    if (plan.calm()) {
      results.add(leaders.unchanged());
    }
    if (plan.faults().contains(FaultKind.FAILOVER)) {
      results.add(failovers.result());
    }
    for (Workload workload : workloads) {
      finish(workload, endpoints).ifPresent(results::add);
    }
    results.add(
        whole
            ? ReplicaComparison.check(cluster)
            : CheckResult.unknown("replicas: equal state hashes", "not all nodes are ready"));
    progress.accept("checking");
    workloads.forEach(workload -> results.addAll(workload.check()));
  }

  private static Optional<CheckResult> finish(Workload workload, Endpoints endpoints) {
    try {
      workload.finish(endpoints);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(CheckResult.failed(workload.name() + ": final reads", e.getMessage()));
    }
  }

  private FaultCoverage coverage(Network network, Disks disks, Preloads preloads) {
    FaultCoverage coverage = new FaultCoverage(plan.faults(), plan.schedule().everyFault());
    for (FaultKind kind : plan.faults()) {
      Optional<String> few =
          plan.nodes() < kind.nodes()
              ? Optional.of("needs " + kind.nodes() + " nodes")
              : Optional.empty();
      Optional<String> reason =
          switch (kind.means()) {
            case PROCESSES, REQUESTS, SEQUENCE, FILES -> few;
            case NETWORK -> network.limitation().or(() -> few);
            case DISKS -> disks.limitation();
            case CALLS -> preloads.noCalls().or(() -> few);
            case CLOCKS -> preloads.noClocks().or(() -> few);
          };
      reason.ifPresent(why -> coverage.impossible(kind, why));
    }
    return coverage;
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is shutting down, and the hook repeats this cleanup.
    }
  }
}
