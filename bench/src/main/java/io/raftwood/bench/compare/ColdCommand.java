package io.raftwood.bench.compare;

import io.raftwood.bench.load.DurationConverter;
import io.raftwood.bench.load.KeyDistribution;
import io.raftwood.bench.load.LoadPlan;
import io.raftwood.bench.load.LoadRun;
import io.raftwood.bench.load.ProgressLine;
import io.raftwood.bench.process.FailureMessage;
import io.raftwood.bench.servers.Distance;
import io.raftwood.bench.servers.FloorPeer;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.servers.RaftwoodPeer;
import io.raftwood.bench.servers.ScratchDirectory;
import io.raftwood.bench.servers.ScratchOptions;
import io.raftwood.bench.servers.Software;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code raftwood bench cold}: what clients notice of servers that were just started. Exit code 0
 * when everything was measured, 1 when something failed, 2 for wrong options.
 */
@Command(
    name = "cold",
    aliases = "--cold",
    mixinStandardHelpOptions = true,
    description = {
      "Measure latency, second by second, after a cold start.",
      "Starts three fresh nodes on loopback and sends puts at a constant rate as soon as they"
          + " are ready; then the same with etcd, if it is installed, through its JSON gateway."
    },
    footer = {
      "",
      "  raftwood bench cold                   a new cluster",
      "  raftwood bench cold --restart         one node after another is restarted under load"
    },
    sortOptions = false)
public final class ColdCommand implements Callable<Integer> {
  private static final RequestShape SHAPE = new RequestShape(Optional.empty(), 20_000, 100, 1);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration OWN_WARM_UP = Duration.ofSeconds(3);
  private static final long OWN_RATE = 20_000;

  @Spec private CommandSpec spec;

  @Option(names = "--rate", defaultValue = "2000", description = "requests per second (2000)")
  private long rate;

  @Option(
      names = "--connections",
      defaultValue = "64",
      description = "number of connections, over all nodes (64)")
  private int connections;

  @Option(
      names = "--duration",
      defaultValue = "20s",
      converter = DurationConverter.class,
      description =
          "duration of the load; with --restart, before the restarts and again after them"
              + " (20s)")
  private Duration duration;

  @Option(
      names = "--restart",
      description = {
        "restart each Raftwood node instead, while half of the requests are gets;",
        "as behind a load balancer, a node gets new connections only when it is ready"
      })
  private boolean restart;

  @Option(names = "--without-etcd", description = "measure only Raftwood")
  private boolean alone;

  @Mixin private ScratchOptions output;

  private Consumer<String> progress;

  @Override
  public Integer call() throws InterruptedException {
    if (rate < 1 || duration.toSeconds() < 1) {
      throw new ParameterException(
          spec.commandLine(), "--rate must be at least 1, and --duration at least 1s");
    }
    PrintWriter err = spec.commandLine().getErr();
    progress = ProgressLine.on(err);
    try (ScratchDirectory directory = output.scratch()) {
      ColdReport report =
          new ColdReport(restart ? List.of(restarts(directory.path())) : starts(directory.path()));
      progress.accept("");
      spec.commandLine().getOut().println(output.json() ? report.toJson() : report.toTable());
      spec.commandLine().getOut().flush();
      return 0;
    } catch (IOException e) {
      progress.accept("");
      err.println("bench cold: " + FailureMessage.of(e));
      err.flush();
      return 1;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private List<ColdReport.Turn> starts(Path directory) throws IOException, InterruptedException {
    // This program is slow at first, too, and that must not count as the servers' latency.
    try (FloorPeer floor = FloorPeer.start()) {
      load(floor, 100, new LoadPlan.Timing(Duration.ZERO, OWN_WARM_UP, REQUEST_TIMEOUT, OWN_RATE))
          .run();
    }
    List<ColdReport.Turn> turns = new ArrayList<>();
    long begin = System.nanoTime();
    progress.accept("starting raftwood");
    try (Peer raftwood = RaftwoodPeer.start(directory, 3, 1)) {
      turns.add(firstSeconds(raftwood, begin));
    }
    Optional<Path> etcd = Software.etcd.installed();
    if (!alone && etcd.isPresent()) {
      begin = System.nanoTime();
      try (Peer gateway =
          Software.etcd.start(etcd.get(), directory, Map.of(), Distance.NONE).get(0)) {
        turns.add(firstSeconds(gateway, begin));
      }
    } else if (!alone) {
      progress.accept("");
      spec.commandLine().getErr().println(Software.etcd.absence());
    }
    return turns;
  }

  private ColdReport.Turn firstSeconds(Peer peer, long beginNanos)
      throws IOException, InterruptedException {
    String ready = "ready after " + secondsSince(beginNanos) + " s";
    return new ColdReport.Turn(
        peer.name(), load(peer, 100, timing(Duration.ZERO)).run(), Map.of(0, ready));
  }

  private ColdReport.Turn restarts(Path directory) throws IOException, InterruptedException {
    progress.accept("starting raftwood");
    try (RaftwoodPeer nodes = RaftwoodPeer.start(directory, 3, 1)) {
      Map<Integer, String> events = new TreeMap<>();
      LoadRun run =
          load(nodes, 50, timing(duration)).with(withheld -> restartAll(nodes, withheld, events));
      return new ColdReport.Turn(nodes.name(), run.run(), events);
    }
  }

  private void restartAll(
      RaftwoodPeer nodes, Set<InetSocketAddress> withheld, Map<Integer, String> events)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    Consumer<String> note =
        event -> {
          progress.accept(event);
          events.merge(secondsSince(begin), event, (one, next) -> one + ", " + next);
        };
    for (int node = 1; node <= nodes.endpoints().size(); node++) {
      withheld.add(nodes.endpoints().get(node - 1));
      note.accept("n" + node + " stops");
      nodes.stopNode(node);
      note.accept("n" + node + " starts");
      nodes.startNode(node);
      note.accept("n" + node + " is ready");
      withheld.clear();
    }
  }

  private static int secondsSince(long nanos) {
    return (int) Duration.ofNanos(System.nanoTime() - nanos).toSeconds();
  }

  private LoadPlan.Timing timing(Duration before) {
    return new LoadPlan.Timing(before, duration, REQUEST_TIMEOUT, rate);
  }

  private LoadRun load(Peer peer, int putPercent, LoadPlan.Timing timing) {
    LoadPlan.Workload workload =
        new LoadPlan.Workload(
            LoadMix.records(putPercent),
            SHAPE,
            KeyDistribution.uniform,
            putPercent < 100,
            peer.dialect());
    return new LoadRun(
        new LoadPlan(peer.endpoints(), connections, 1, 1, workload, timing),
        peer.processes(),
        line -> progress.accept(peer.name() + ": " + line));
  }
}
