package io.raftwood.bench.torture;

import io.raftwood.bench.process.FailureMessage;
import io.raftwood.bench.torture.cluster.ProgramCommand;
import io.raftwood.bench.torture.disk.DiskLayer;
import io.raftwood.bench.torture.fault.FaultKind;
import io.raftwood.bench.torture.fault.LastingFault;
import io.raftwood.bench.torture.network.Networks;
import io.raftwood.bench.torture.report.HtmlReport;
import io.raftwood.bench.torture.report.RunReport;
import io.raftwood.bench.torture.workload.Workloads;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code raftwood torture}. Exit code 0 if every run is green, 1 if one is red or undecided, 2 for
 * wrong options, 3 if a run could not be done.
 */
@Command(
    name = "torture",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Starts a cluster, injects faults under load, and checks the histories that its clients"
          + " recorded.",
      "For developers. As root each node gets a network namespace of its own; otherwise all are"
          + " on loopback and network faults are skipped."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood torture                                  usual workloads, all faults, a new seed",
      "  raftwood torture --seed 7 --duration 60",
      "  raftwood torture --seeds 1..40 --report torture.html",
      "  raftwood torture --workload register --fault pause-leader,isolate-leader",
      "  raftwood torture --power-cuts 20 --writes 100000",
      "  raftwood torture --lasting --fault hung-sync,large-packets --groups 1"
    })
public final class TortureCommand implements Callable<Integer> {
  private static final int EXIT_RED = 1;
  private static final int EXIT_NOT_DONE = 3;
  private static final int NEW_SEEDS = 1_000_000;
  private static final int NODES = 3;
  private static final int WITH_SPARE = 4;
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,9})\\.\\.([0-9]{1,9})");

  private final ProgramCommand command;

  @Spec private CommandSpec spec;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "random seed of the run (default: a new one)")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      description = "one run for each seed in the range")
  private Optional<String> seeds = Optional.empty();

  @Option(
      names = "--workload",
      split = ",",
      paramLabel = "NAME",
      description =
          "register, counter, set, sorted-set, tree, bank (default: all these); range; transfer;"
              + " txn; redis; objects; scripts; queues; pubsub; groups; tracking; pins;"
              + " pipelines; caches; watch; append; large;"
              + " census, backup (default with splits);"
              + " writes (default with --power-cuts); or 'all' but large")
  private List<String> workloads = new ArrayList<>();

  @Mixin private FaultOptions faults = new FaultOptions();

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "duration of load and faults in each run (default: 30)")
  private int seconds;

  @Option(
      names = "--rest",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description = "extra fault-free time before each fault (default: 0)")
  private int restSeconds;

  @Mixin private DiskOptions diskOptions = new DiskOptions();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "number of nodes, 1..9 (default: 3; 4 if a named fault needs them, or for each"
              + " fourth seed)")
  private Optional<Integer> nodes = Optional.empty();

  @Option(
      names = "--groups",
      paramLabel = "G",
      defaultValue = "2",
      description = "data groups, 1..64 (default: 2)")
  private int groups;

  @Mixin private NetworkOptions networkOptions = new NetworkOptions();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "directory for the clusters; kept if a run is not green (default: the temp directory)")
  private Optional<Path> data = Optional.empty();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "write an HTML report with timelines")
  private Optional<Path> report = Optional.empty();

  @Option(
      names = "--test-fault",
      split = ",",
      paramLabel = "NAME",
      description =
          "a deliberate defect in the servers, as a negative control: the run must be red."
              + " See docs/internals/torture.md")
  private List<String> testFaults = new ArrayList<>();

  /** A command that starts servers by {@code command}. */
  public TortureCommand(ProgramCommand command) {
    this.command = command;
  }

  @Override
  public Integer call() throws InterruptedException {
    List<Long> wanted = seeds();
    plan(wanted.get(0));
    List<RunReport> reports = new ArrayList<>();
    List<Long> notDone = new ArrayList<>();
    try {
      Path base = base();
      for (long one : wanted) {
        // A run may fail for a transient reason, such as an overloaded machine.
        if (!run(plan(one), one, base.resolve("seed-" + one), reports)) {
          notDone.add(one);
        }
        writeReport(reports);
      }
      deleteIfEmpty(base);
    } catch (IOException e) {
      say("torture: " + FailureMessage.of(e));
      return EXIT_NOT_DONE;
    }
    if (wanted.size() > 1) {
      summary(reports, notDone);
    }
    if (!reports.stream().allMatch(RunReport::green)) {
      return EXIT_RED;
    }
    return notDone.isEmpty() ? 0 : EXIT_NOT_DONE;
  }

  /** Returns whether the run could be executed, and if so adds its report to {@code reports}. */
  private boolean run(TorturePlan plan, long one, Path directory, List<RunReport> reports)
      throws InterruptedException {
    try {
      reports.add(run(plan, one, directory));
      return true;
    } catch (IOException e) {
      say("seed " + one + " could not be run: " + FailureMessage.of(e));
      return false;
    }
  }

  private RunReport run(TorturePlan plan, long one, Path directory)
      throws IOException, InterruptedException {
    delete(directory);
    TortureRun run =
        new TortureRun(plan, one, command, directory, line -> say("seed " + one + ": " + line));
    RunReport result = run.run();
    out().print(result.toText());
    if (result.green()) {
      delete(directory);
    } else {
      out().println("  logs and histories are in " + directory);
    }
    out().flush();
    return result;
  }

  private void say(String line) {
    err().println(line);
    err().flush();
  }

  private void summary(List<RunReport> reports, List<Long> notDone) {
    out().println();
    reports.forEach(run -> out().println(run.verdict() + "  " + run.command()));
    long green = reports.stream().filter(RunReport::green).count();
    notDone.forEach(one -> out().println("NOT DONE  seed " + one));
    out().println(green + " of " + (reports.size() + notDone.size()) + " runs green");
    out().flush();
  }

  private void writeReport(List<RunReport> reports) throws IOException {
    if (report.isPresent()) {
      HtmlReport.write(reports, report.get());
    }
  }

  /** Three nodes find most bugs at the least cost; some bugs need a node outside the group. */
  private int nodes(long one) {
    int needed =
        (faults.names.isEmpty() ? List.<FaultKind>of() : kinds())
            .stream().mapToInt(FaultKind::nodes).max().orElse(0);
    int usual = faults.names.isEmpty() && one % WITH_SPARE == 0 ? NODES + 1 : NODES;
    return nodes.orElse(Math.max(usual, needed));
  }

  private TorturePlan plan(long one) {
    try {
      checkNumbers();
      List<LastingFault> lasting = faults.lasting(kinds());
      return new TorturePlan(
          faults.lasting ? List.of(Workloads.STEADY) : workloadNames(),
          faults.lasting ? lasting.stream().map(LastingFault::kind).distinct().toList() : kinds(),
          new TorturePlan.Schedule(faults.every, Duration.ofSeconds(seconds), rest(), lasting),
          diskOptions.cuts,
          diskOptions.writes,
          faults.lasting ? lastingNodes() : nodes(one),
          groups,
          Networks.Choice.valueOf(networkOptions.network.toUpperCase(Locale.ROOT)),
          networkOptions.tls,
          DiskLayer.Choice.valueOf(diskOptions.disks.toUpperCase(Locale.ROOT)),
          diskOptions.coldReads,
          networkOptions.port,
          testFaults);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private int lastingNodes() {
    boolean shaped =
        Stream.of("--workload", "--power-cuts", "--duration", "--rest")
            .anyMatch(spec.commandLine().getParseResult()::hasMatchedOption);
    if (shaped || nodes.orElse(LastingFault.NODES) != LastingFault.NODES) {
      throw new IllegalArgumentException(
          "--lasting has three nodes, and cannot be combined with --workload, --power-cuts,"
              + " --duration or --rest");
    }
    return LastingFault.NODES;
  }

  private void checkNumbers() {
    if (nodes.orElse(NODES) < 1
        || nodes.orElse(NODES) > 9
        || groups < 1
        || groups > 64
        || seconds < 1) {
      throw new IllegalArgumentException("--nodes, --groups or --duration is out of range");
    }
    if (diskOptions.cuts < 0 || diskOptions.cuts > 10_000 || diskOptions.writes < 1) {
      throw new IllegalArgumentException("--power-cuts or --writes is out of range");
    }
    if (diskOptions.cuts > 0 && !faults.names.isEmpty()) {
      throw new IllegalArgumentException("--power-cuts cannot be combined with --fault");
    }
  }

  private Duration rest() {
    if (restSeconds < 0 || restSeconds >= seconds) {
      throw new IllegalArgumentException("--rest must be at least 0 and less than --duration");
    }
    return Duration.ofSeconds(restSeconds);
  }

  private List<String> workloadNames() {
    if (workloads.equals(List.of("all"))) {
      return Workloads.COMBINABLE;
    }
    for (String name : workloads) {
      if (!Workloads.NAMES.contains(name)) {
        throw new IllegalArgumentException(
            "'" + name + "' is not a workload; there are " + String.join(", ", Workloads.NAMES));
      }
    }
    if (!workloads.isEmpty()) {
      return workloads;
    }
    if (kinds().stream().anyMatch(FaultKind::splits)) {
      return Workloads.USUAL_WITH_SPLITS;
    }
    return diskOptions.cuts > 0 ? List.of(Workloads.WRITES) : Workloads.USUAL;
  }

  private List<FaultKind> kinds() {
    if (diskOptions.cuts > 0) {
      return List.of(FaultKind.POWER_CUT);
    }
    if (faults.names.equals(List.of("none"))) {
      return List.of();
    }
    return faults.names.isEmpty()
        ? List.of(FaultKind.values())
        : faults.names.stream().map(FaultKind::named).toList();
  }

  private List<Long> seeds() {
    if (seeds.isEmpty()) {
      return List.of(seed.orElseGet(() -> (long) new Random().nextInt(NEW_SEEDS)));
    }
    Matcher range = RANGE.matcher(seeds.get());
    if (seed.isPresent() || !range.matches()) {
      throw new ParameterException(
          spec.commandLine(), "--seeds must be A..B, and cannot be combined with --seed");
    }
    List<Long> all = new ArrayList<>();
    for (long one = Long.parseLong(range.group(1)); one <= Long.parseLong(range.group(2)); one++) {
      all.add(one);
    }
    return all;
  }

  private Path base() throws IOException {
    if (data.isPresent()) {
      return Files.createDirectories(data.get().toAbsolutePath().normalize());
    }
    return Files.createTempDirectory("raftwood-torture-");
  }

  private static void deleteIfEmpty(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      if (files.findAny().isPresent()) {
        return;
      }
    }
    Files.delete(directory);
  }

  private static void delete(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
