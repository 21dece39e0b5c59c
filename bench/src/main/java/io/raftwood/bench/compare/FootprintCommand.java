package io.raftwood.bench.compare;

import io.raftwood.bench.compare.FootprintReport.Figure;
import io.raftwood.bench.load.DurationConverter;
import io.raftwood.bench.load.KeyDistribution;
import io.raftwood.bench.load.LoadPlan;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.load.LoadRun;
import io.raftwood.bench.load.ProgressLine;
import io.raftwood.bench.process.FailureMessage;
import io.raftwood.bench.process.ThreadTimes;
import io.raftwood.bench.servers.Distance;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.servers.RaftwoodPeer;
import io.raftwood.bench.servers.ScratchDirectory;
import io.raftwood.bench.servers.ScratchOptions;
import io.raftwood.bench.servers.Software;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code raftwood bench footprint}: what a small cluster costs. Exit code 0 when it was measured, 1
 * when something failed, 2 for wrong options.
 */
@Command(
    name = "footprint",
    mixinStandardHelpOptions = true,
    description = {
      "Measure the start, the memory and the CPU time of a small cluster.",
      "Starts three fresh nodes on loopback, leaves them idle, sends puts at full speed and then at"
          + " a modest rate, and leaves them idle again; then the same with etcd, if it is"
          + " installed, over gRPC. Needs Linux, and an otherwise idle machine."
    },
    sortOptions = false)
public final class FootprintCommand implements Callable<Integer> {
  private static final RequestShape SHAPE = new RequestShape(Optional.empty(), 20_000, 100, 1);
  private static final int CONNECTIONS = 64;
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final double MIB = 1 << 20;

  @Spec private CommandSpec spec;

  @Option(names = "--rate", defaultValue = "1500", description = "modest puts per second (1500)")
  private long rate;

  @Option(
      names = "--duration",
      defaultValue = "60s",
      converter = DurationConverter.class,
      description = "duration of each phase; its last third is measured (60s)")
  private Duration duration;

  @Option(names = "--without-etcd", description = "measure only Raftwood")
  private boolean alone;

  @Mixin private ScratchOptions output;

  private Consumer<String> progress;

  @Override
  public Integer call() throws InterruptedException {
    if (rate < 1 || rate > 1_000_000 || duration.toSeconds() < 1) {
      throw new ParameterException(
          spec.commandLine(), "--rate must be 1..1000000, and --duration at least 1s");
    }
    PrintWriter err = spec.commandLine().getErr();
    progress = ProgressLine.on(err);
    try (ScratchDirectory directory = output.scratch()) {
      FootprintReport report = new FootprintReport(measureAll(directory.path()));
      progress.accept("");
      spec.commandLine().getOut().println(output.json() ? report.toJson() : report.toTable());
      spec.commandLine().getOut().flush();
      return 0;
    } catch (IOException e) {
      progress.accept("");
      err.println("bench footprint: " + FailureMessage.of(e));
      err.flush();
      return 1;
    }
  }

  private List<FootprintReport.Column> measureAll(Path directory)
      throws IOException, InterruptedException {
    List<FootprintReport.Column> columns = new ArrayList<>();
    long begin = System.nanoTime();
    progress.accept("starting raftwood");
    try (Peer raftwood = RaftwoodPeer.start(directory, 3, 1)) {
      columns.add(measure(raftwood, begin));
    }
    Optional<Path> etcd = Software.etcd.installed();
    if (!alone && etcd.isPresent()) {
      begin = System.nanoTime();
      try (Peer grpc =
          Software.etcd.start(etcd.get(), directory, Map.of(), Distance.NONE).getLast()) {
        columns.add(measure(grpc, begin));
      }
    } else if (!alone) {
      progress.accept("");
      spec.commandLine().getErr().println(Software.etcd.absence());
    }
    return columns;
  }

  private FootprintReport.Column measure(Peer peer, long beginNanos)
      throws IOException, InterruptedException {
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    figures.put(Figure.START_SECONDS, (System.nanoTime() - beginNanos) / 1e9);
    figures.put(Figure.START_CPU_SECONDS, peer.processes().cpuMicros() / 1e6);
    idleCpuMillis(peer);
    figures.put(Figure.IDLE_MIB, peer.processes().proportionalBytes() / MIB);
    LoadReport full = puts(peer, 0);
    figures.put(Figure.LOADED_MIB, peer.processes().proportionalBytes() / MIB);
    LoadReport modest = puts(peer, rate);
    figures.put(
        Figure.MODEST_CPU_MICROS,
        modest
            .cpuMicrosPerOperation()
            .orElseThrow(() -> new IOException("a server has exited, or no put got a response")));
    figures.put(Figure.MODEST_MEDIAN_MILLIS, modest.micros(50) / 1e3);
    figures.put(Figure.IDLE_AGAIN_CPU_MILLIS, idleCpuMillis(peer));
    figures.put(Figure.IDLE_AGAIN_MIB, peer.processes().proportionalBytes() / MIB);
    figures.put(Figure.FAILED_PUTS, (double) full.failed() + modest.failed());
    return new FootprintReport.Column(peer.name(), figures);
  }

  /** Leaves the servers alone for a phase; returns their CPU time in a second, without a JIT's. */
  private double idleCpuMillis(Peer peer) throws IOException, InterruptedException {
    progress.accept(peer.name() + ": idle");
    ThreadTimes times = new ThreadTimes(peer.processes().pids());
    Thread.sleep(duration.minus(window()));
    times.lap();
    Thread.sleep(window());
    return times.lap() / 1e3 / window().toMillis();
  }

  private Duration window() {
    return duration.dividedBy(3);
  }

  private LoadReport puts(Peer peer, long perSecond) throws IOException, InterruptedException {
    var workload =
        new LoadPlan.Workload(
            LoadMix.records(100), SHAPE, KeyDistribution.uniform, false, peer.dialect());
    var timing =
        new LoadPlan.Timing(duration.minus(window()), window(), REQUEST_TIMEOUT, perSecond);
    return new LoadRun(
            new LoadPlan(peer.endpoints(), CONNECTIONS, 1, 1, workload, timing),
            peer.processes(),
            line -> progress.accept(peer.name() + ": " + line))
        .run();
  }
}
