package io.raftwood.bench.compare;

import io.raftwood.bench.load.DurationConverter;
import io.raftwood.bench.load.LoadPlan;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.load.ProgressLine;
import io.raftwood.bench.process.FailureMessage;
import io.raftwood.bench.servers.ComparedWorkload;
import io.raftwood.bench.servers.Distance;
import io.raftwood.bench.servers.FloorPeer;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.servers.ReportOptions;
import io.raftwood.bench.servers.ScratchDirectory;
import io.raftwood.bench.servers.Software;
import io.raftwood.bench.servers.TlsServers;
import io.raftwood.bench.torture.machine.SlowReads;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/**
 * {@code raftwood bench compare}: Raftwood beside every peer that is installed. Exit code 0 when
 * all turns were measured, 1 when one failed, 2 for wrong options.
 */
@Command(
    name = "compare",
    mixinStandardHelpOptions = true,
    description = {
      "Compare Raftwood with other stores under the same load, one after another.",
      "Starts three fresh nodes of each store (one of Kvrocks) on loopback and removes them"
          + " afterwards. Stores that are not installed are listed with the package to install."
    },
    sortOptions = false)
public final class CompareCommand implements Callable<Integer> {
  /** With more, an election's round trips come close to etcd's election timeout of a second. */
  private static final Duration ROUND_TRIP_MAX = Duration.ofMillis(300);

  private final TlsServers tlsServers;

  @Spec private CommandSpec spec;

  @Option(
      names = "--workloads",
      split = ",",
      defaultValue = "put,get-linearizable,get-plain,range",
      converter = WorkloadConverter.class,
      description = {
        "any of put, get-linearizable, get-plain, range (default: these four);",
        "range-plain: the consistency of get-plain; put-range: nine puts per range-plain;",
        "put-16, get-16: each operation is a pipeline of 16 Redis commands;",
        "mget, mset, hset, hgetall, zadd, zrange, set-get, zset-queue, list-queue, script:"
            + " what applications send to Redis;",
        "jobs-list, jobs-backlog, jobs-move, jobs-stream, jobs-script: each operation is a job"
            + " from a producer to a worker;",
        "jobs-lone: one job at a time, from one producer to one waiting worker"
      })
  private List<ComparedWorkload> workloads;

  @Option(
      names = "--peers",
      split = ",",
      description = {
        "any of etcd, zookeeper, redis (or Valkey), kvrocks, nats",
        "(default: all; with --slow-disk kvrocks; with --distance etcd and redis;"
            + " with --other-build, --tls or --also-leader none)"
      })
  private List<Software> software = new ArrayList<>();

  @Mixin private RaftwoodOptions raftwood;

  @Option(
      names = "--connections",
      split = ",",
      defaultValue = "64",
      description = "number of connections; a list such as 1,8,64 gives a curve (64)")
  private List<Integer> connections;

  @Mixin private DataOptions data;

  @Option(names = "--rounds", defaultValue = "3", description = "number of runs for each store (3)")
  private int rounds;

  @Option(
      names = "--alternate",
      description = "run all workloads in each round (default: one workload after the other)")
  private boolean alternate;

  @Option(
      names = "--warmup",
      defaultValue = "30s",
      converter = DurationConverter.class,
      description = "warm-up load before a workload's first run, for servers in Java (30s)")
  private Duration warmUp;

  @Option(
      names = "--duration",
      defaultValue = "8s",
      converter = DurationConverter.class,
      description = "duration of each run (8s)")
  private Duration duration;

  @Option(
      names = "--rate",
      defaultValue = "0",
      description = "constant requests per second to each store (open loop; default: closed loop)")
  private long rate;

  @Option(
      names = "--to-leader",
      description = "connect only to the leader, if there is one (default: to all nodes)")
  private boolean toLeader;

  @Option(
      names = "--distance",
      paramLabel = "ROUND_TRIP",
      defaultValue = "0ms",
      converter = DurationConverter.class,
      description =
          "round-trip time between the servers of a store, such as 30ms; clients stay near."
              + " For Raftwood, etcd and Redis, needs a C compiler")
  private Duration roundTrip;

  @Mixin private ReportOptions output;

  /** Starts nodes with TLS by {@code tlsServers}. */
  public CompareCommand(TlsServers tlsServers) {
    this.tlsServers = tlsServers;
  }

  @Override
  public Integer call() throws InterruptedException {
    checkOptions();
    if (!roundTrip.isZero()) {
      checkDistance();
    }
    PrintWriter err = spec.commandLine().getErr();
    try {
      try (ScratchDirectory directory = output.scratch();
          Distance distance = Distance.of(roundTrip, directory.path())) {
        CompareReport report = measure(directory.path(), distance);
        PrintWriter out = spec.commandLine().getOut();
        out.println(output.json() ? report.toJson() : report.toTable());
        out.flush();
        if (output.html().isPresent()) {
          new ComparePage(report).page().write(output.html().get());
        }
        return 0;
      }
    } catch (IOException e) {
      err.println("bench compare: " + FailureMessage.of(e));
      err.flush();
      return 1;
    }
  }

  private CompareReport measure(Path directory, Distance distance)
      throws IOException, InterruptedException {
    List<Peer> peers = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    List<String> absent = new ArrayList<>();
    Consumer<String> progress = ProgressLine.on(spec.commandLine().getErr());
    Optional<SlowReads> disk =
        data.hasSlowDisk() ? Optional.of(SlowReads.compile(directory)) : Optional.empty();
    Map<String, String> environment = disk.map(SlowReads::environment).orElse(Map.of());
    try {
      raftwood.start(directory, environment, distance, tlsServers, peers);
      for (Software one : chosenSoftware()) {
        Optional<Path> program = one.installed();
        if (program.isPresent()) {
          progress.accept("starting " + one);
          peers.addAll(one.start(program.get(), directory, environment, distance));
        } else {
          absent.add(one.absence());
        }
      }
      if (raftwood.hasFloors() && roundTrip.isZero()) {
        addFloors(peers);
      }
      peers.forEach(peer -> notes.add(peer.name() + ": " + peer.durability()));
      notes.addAll(absent);
      if (hasJobs()) {
        notes.add("jobs-*: no WAIT, as in job libraries, so Redis and Valkey wait for no replica");
      }
      progress.accept("measuring the disk");
      Floors floors = Floors.measure(directory, data.valueBytes);
      notes.add(loadNote());
      CompareRun.Settings settings =
          new CompareRun.Settings(
              connections, data.keys, data.valueBytes, rounds, warmUp, duration, rate, toLeader);
      CompareRun run = new CompareRun(settings, progress);
      if (disk.isPresent()) {
        run.preload(workloads, peers);
        disk.get().delayBy(data.readDelay);
      }
      Map<CompareRun.Cell, List<LoadReport>> reports =
          alternate ? run.alternate(workloads, peers) : run.run(workloads, peers);
      disk.map(this::diskNote).ifPresent(notes::add);
      notes.addAll(CpuRatios.of(reports).notes(alternate));
      return new CompareReport(reports, floors, roundTrip, notes);
    } finally {
      for (Peer peer : peers) {
        peer.close();
      }
    }
  }

  private String loadNote() {
    return (toLeader ? "connections to the leader, " : "connections over all nodes, ")
        + (roundTrip.isZero() ? "" : roundTrip.toMillis() + " ms round trip between servers, ")
        + (rate == 0 ? "closed loop, " : "open loop at " + rate + "/s, ")
        + data.keys
        + " keys, "
        + data.valueBytes
        + " byte values; median (lowest..highest) of "
        + rounds
        + " rounds of "
        + duration.toSeconds()
        + " s";
  }

  private String diskNote(SlowReads disk) {
    return "slow disk: "
        + disk.delayedReads()
        + " reads delayed by "
        + data.readDelay.toMillis()
        + " ms";
  }

  private void addFloors(List<Peer> peers) throws IOException {
    // Without plain gets they stand beside the other ones.
    ComparedWorkload reads =
        workloads.contains(ComparedWorkload.GET_PLAIN)
            ? ComparedWorkload.GET_PLAIN
            : ComparedWorkload.GET_LINEARIZABLE;
    peers.add(FloorPeer.start(1, reads));
    if (!toLeader) {
      peers.add(FloorPeer.start(3, reads));
    }
  }

  private List<Software> chosenSoftware() {
    if (!software.isEmpty() || raftwood.isBesideItself()) {
      return software;
    }
    if (!roundTrip.isZero()) {
      return Stream.of(Software.values()).filter(Software::canBeDistant).toList();
    }
    return data.hasSlowDisk() ? List.of(Software.kvrocks) : List.of(Software.values());
  }

  private boolean hasJobs() {
    return workloads.stream().anyMatch(workload -> workload.jobLoad().isPresent());
  }

  private void checkOptions() {
    if (hasJobs() && rate != 0) {
      throw new ParameterException(
          spec.commandLine(), "jobs run in a closed loop: leave out --rate");
    }
    if (duration.compareTo(LoadPlan.Timing.DURATION_MIN) < 0) {
      throw new ParameterException(spec.commandLine(), "--duration: at least 10ms");
    }
    if (data.hasSlowDisk() && software.stream().anyMatch(one -> one != Software.kvrocks)) {
      throw new ParameterException(spec.commandLine(), "--slow-disk slows no peer but kvrocks");
    }
    Optional<String> objection = raftwood.objection(workloads, toLeader, data.hasSlowDisk());
    if (objection.isPresent()) {
      throw new ParameterException(spec.commandLine(), objection.get());
    }
  }

  private void checkDistance() {
    if (roundTrip.compareTo(ROUND_TRIP_MAX) > 0) {
      throw new ParameterException(
          spec.commandLine(), "--distance: at most " + ROUND_TRIP_MAX.toMillis() + "ms");
    }
    if (!software.stream().allMatch(Software::canBeDistant)) {
      throw new ParameterException(
          spec.commandLine(), "--distance delays no peer but etcd and redis");
    }
    if (!raftwood.canBeDistant() || data.hasSlowDisk()) {
      throw new ParameterException(
          spec.commandLine(),
          "--distance cannot be combined with --single-node, --tls or --slow-disk");
    }
  }

  /** Parses a workload's name, such as {@code get-plain}. */
  static final class WorkloadConverter implements ITypeConverter<ComparedWorkload> {
    @Override
    public ComparedWorkload convert(String text) {
      return Stream.of(ComparedWorkload.values())
          .filter(workload -> workload.token().equals(text))
          .findFirst()
          .orElseThrow(() ->
              new TypeConversionException(
                  "'"
                      + text
                      + "' is not put, get-linearizable, get-plain or range,"
                      + " nor range-plain, put-range, put-16 or get-16,"
                      + " nor another workload that --help lists"));
    }
  }
}
