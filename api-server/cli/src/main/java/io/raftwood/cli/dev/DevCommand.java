package io.raftwood.cli.dev;

import io.raftwood.cli.client.CredentialOptions;
import io.raftwood.cli.client.NodeClient;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Plural;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.Pause;
import io.raftwood.server.config.NodeConfig;
import io.raftwood.server.config.Setting;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood dev}: a cluster of processes on this machine. */
@Command(
    name = "dev",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "[status|stop|kill|start]",
    description = {
      "Runs a local cluster on loopback, for development and for trying out failures.",
      "Without --detach it runs until Ctrl-C and then stops the nodes. Data and settings are kept for the next"
          + " start in the same directory."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood dev                        three nodes, HTTP 8082 8083 8084, data in ./data",
      "  raftwood dev --detach --groups 3    returns when ready; three data groups",
      "  raftwood dev --nodes 6 --zones a,b,c",
      "  raftwood dev kill leader            SIGKILL for the leader ...",
      "  raftwood dev start                  ... and restart it",
      "  raftwood dev stop && raftwood dev --fresh",
      "  raftwood dev --set raft.election-timeout=500ms --set log.level=debug",
      "",
      "Options can be given as variables: RAFTWOOD_DEV_DATA, RAFTWOOD_DEV_GROUPS, ...",
      "So can settings for all nodes: RAFTWOOD_HUSTDB_STRICT=true raftwood dev.",
      "With authentication on, finding leaders needs RAFTWOOD_USER and RAFTWOOD_PASSWORD."
    })
public final class DevCommand implements Runnable {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration WATCH = Duration.ofMillis(300);
  private static final String RUNNING_NODE = "Number of the node, or 'leader' (of data-0).";

  private final CliContext context;

  @Spec private CommandSpec spec;

  @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes, 1..9 (default: 3).")
  private Optional<Integer> nodes = Optional.empty();

  @Option(
      names = "--groups",
      paramLabel = "G",
      description = "Number of data groups to begin with, 1..64 (default: 1).")
  private Optional<Integer> groups = Optional.empty();

  @Option(
      names = "--http-port",
      paramLabel = "P",
      description = "HTTP port of the first node; the others follow (default: 8082).")
  private Optional<Integer> httpPort = Optional.empty();

  @Option(
      names = "--raft-port",
      paramLabel = "P",
      description = "Raft port of the first node; the others follow (default: 9082).")
  private Optional<Integer> raftPort = Optional.empty();

  @Mixin private DevPortOptions ports = new DevPortOptions();
  @Mixin private DevZones zones = new DevZones();

  @Option(names = "--fresh", description = "Delete the cluster in the directory first.")
  private boolean fresh;

  @Option(names = "--detach", description = "Return when the cluster is ready.")
  private boolean detach;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "A setting of all nodes, which later starts keep; may be repeated. See"
              + " docs/reference/configuration.md.")
  private List<String> flags = new ArrayList<>();

  // One option for all forms of the command: "dev --data DIR stop" and "dev stop --data DIR".
  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "data",
      scope = picocli.CommandLine.ScopeType.INHERIT,
      description = "Directory of the cluster (default: ./${DEFAULT-VALUE}).")
  private Path data;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      scope = picocli.CommandLine.ScopeType.INHERIT,
      description = "How long to wait until nodes are ready (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  public DevCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public void run() {
    PortClaims claims = new PortClaims();
    try {
      run(prepare(claims), claims);
    } finally {
      claims.release();
    }
  }

  private void run(DevCluster cluster, PortClaims claims) {
    DevProcesses processes = DevProcesses.detached(context.launch().get());
    StopOnExit stopOnExit = new StopOnExit(cluster.nodes(), err());
    boolean left = false;
    try {
      startAll(cluster.nodes(), processes);
      claims.release();
      printTable(cluster);
      printRequests(cluster);
      left = detach;
      if (!detach) {
        stopOnExit.ready();
        out().println("\nCtrl-C stops the cluster.");
        watch(cluster);
      }
    } finally {
      stopOnExit.cancel();
      if (!left) {
        DevProcesses.stop(cluster.nodes(), STOP_TIMEOUT);
      }
    }
  }

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description = "Prints the state of the nodes. Exit code 0 if all are ready, otherwise 3.")
  int status() {
    DevCluster cluster = existing();
    printTable(cluster);
    return statusOf(cluster).allReady() ? ExitCode.OK : ExitCode.UNAVAILABLE;
  }

  @Command(
      name = "stop",
      mixinStandardHelpOptions = true,
      description = "Stops all nodes, or one, with SIGTERM, and with SIGKILL after 30 seconds.")
  void stop(
      @Parameters(arity = "0..1", paramLabel = "N", description = RUNNING_NODE)
          Optional<String> which) {
    DevCluster cluster = existing();
    List<DevNode> some = which.isPresent() ? List.of(node(cluster, which.get())) : cluster.nodes();
    long running = some.stream().filter(node -> DevProcesses.running(node).isPresent()).count();
    List<String> killed = DevProcesses.stop(some, STOP_TIMEOUT);
    out().println("stopped " + running + (running == 1 ? " node" : " nodes"));
    if (!killed.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          String.join(", ", killed) + " did not exit in time and had to be killed");
    }
  }

  @Command(
      name = "kill",
      mixinStandardHelpOptions = true,
      description = "Kills a node with SIGKILL, without a graceful shutdown.")
  void kill(@Parameters(paramLabel = "N", description = RUNNING_NODE) String which) {
    DevNode node = node(existing(), which);
    if (!DevProcesses.kill(node)) {
      throw new CommandFailedException(ExitCode.FAILED, node.name() + " is not running");
    }
    out().println("killed " + node.name());
  }

  @Command(
      name = "start",
      mixinStandardHelpOptions = true,
      description =
          "Starts all nodes that are down, or one, with the settings that they had;"
              + " returns when they are ready or says why not.")
  void start(
      @Parameters(arity = "0..1", paramLabel = "N", description = "Number of the node.")
          Optional<String> which) {
    DevCluster cluster = existing();
    List<DevNode> some = which.isPresent() ? List.of(node(cluster, which.get())) : cluster.nodes();
    List<DevNode> down =
        some.stream().filter(node -> DevProcesses.running(node).isEmpty()).toList();
    DevProcesses.requireFreePorts(down, () -> "; a node keeps its ports.");
    List<DevNode> awaited = down.isEmpty() ? some : down;
    startAll(awaited, DevProcesses.detached(context.launch().get()));
    awaited.forEach(
        node -> out().println(node.name() + " is ready on http://" + node.node().http()));
  }

  private void startAll(List<DevNode> some, DevProcesses processes) {
    ReadyWait wait = new ReadyWait(new NodeClient(), err(), System.console() != null);
    some.forEach(node -> wait.start(node, processes));
    wait.await(Duration.ofSeconds(timeoutSeconds));
  }

  /** The cluster to start: the one in the directory, or a new one; its files are written. */
  private DevCluster prepare(PortClaims claims) {
    Optional<DevCluster> old = DevCluster.open(dir());
    old.ifPresent(this::refuseRunning);
    Optional<DevCluster> discarded = old.filter(cluster -> fresh || !cluster.hasBegun());
    if (discarded.isPresent()) {
      old = Optional.empty();
    }
    DevCluster.Shape shape =
        old.map(DevCluster::shape).orElse(new DevCluster.Shape(3, 1, 8082, 9082));
    DevCluster.Shape wanted =
        new DevCluster.Shape(
            nodes.orElse(shape.nodes()),
            groups.orElse(shape.groups()),
            httpPort.orElse(shape.httpPort()),
            raftPort.orElse(shape.raftPort()));
    if (wanted.nodes() < 1 || wanted.nodes() > 9) {
      throw CommandFailedException.usage(
          "--nodes: '" + wanted.nodes() + "' is out of range; allowed: 1..9");
    }
    if (old.isPresent() && !wanted.equals(shape)) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          String.format(
              "%s holds a cluster of %s and %s with HTTP from %d and Raft"
                  + " from %d; start it without these options, or delete it with --fresh, or"
                  + " choose another --data",
              dir(),
              Plural.of(shape.nodes(), "node"),
              Plural.of(shape.groups(), "data group"),
              shape.httpPort(),
              shape.raftPort()));
    }
    DevPortOptions.First first = ports.first(old);
    DevCluster cluster = DevCluster.plan(dir(), wanted);
    Map<Setting<?>, Map<String, ?>> ofNodes = new HashMap<>();
    ofNodes.put(NodeConfig.ZONE, zones.choose(cluster, old));
    List<String> settings = withEarlierSettings(old);
    DevCluster.requireUsable(settings);
    boolean kept = old.isPresent();
    DevProcesses.requireFreePorts(cluster.nodes(), () -> otherPorts(wanted, kept));
    discarded.ifPresent(DevCluster::delete);
    ofNodes.putAll(first.choose(cluster, claims::tryClaim, err()));
    cluster.write(context.environment(), settings, ofNodes);
    return cluster;
  }

  /** The flags, and those of the last start that they do not replace. */
  private List<String> withEarlierSettings(Optional<DevCluster> old) {
    List<String> all =
        new ArrayList<>(old.map(cluster -> cluster.settingsMissingIn(flags)).orElse(List.of()));
    if (!all.isEmpty()) {
      err().println("keeping --set " + String.join(" --set ", all));
    }
    all.addAll(flags);
    return all;
  }

  /** Suggests free ports. A cluster that has data cannot change its ports. */
  private String otherPorts(DevCluster.Shape wanted, boolean kept) {
    DevCluster.Shape free = DevProcesses.free(dir(), wanted);
    return (kept
            ? ": the cluster in " + dir() + " keeps its ports. Or start another one with --data DIR"
            : ", or choose others:")
        + " --http-port "
        + free.httpPort()
        + " --raft-port "
        + free.raftPort();
  }

  private void refuseRunning(DevCluster cluster) {
    String running =
        cluster.nodes().stream()
            .filter(node -> DevProcesses.running(node).isPresent())
            .map(node -> node.name() + " (pid " + DevStatus.pid(node) + ")")
            .collect(Collectors.joining(", "));
    if (!running.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "the cluster in "
              + dir()
              + " is already running: "
              + running
              + "; see 'raftwood dev status' and 'raftwood dev stop'");
    }
  }

  private DevCluster existing() {
    return DevCluster.open(dir())
        .orElseThrow(() ->
            new CommandFailedException(
                ExitCode.FAILED,
                "no cluster in "
                    + dir()
                    + "; 'raftwood dev' creates one, --data selects another directory"));
  }

  private DevNode node(DevCluster cluster, String which) {
    if (which.equals("leader")) {
      return statusOf(cluster).leader(Duration.ofSeconds(timeoutSeconds));
    }
    return cluster
        .find(which)
        .orElseThrow(() ->
            CommandFailedException.usage(
                "no node '"
                    + which
                    + "'; allowed: "
                    + cluster.nodes().stream()
                        .map(DevNode::name)
                        .collect(Collectors.joining(", "))));
  }

  /** Reports nodes that exit or restart, and returns when none is running. */
  private void watch(DevCluster cluster) {
    List<DevNode> up = new ArrayList<>(cluster.nodes());
    while (true) {
      Pause.of(WATCH);
      for (DevNode node : cluster.nodes()) {
        boolean runs = DevProcesses.running(node).isPresent();
        if (!runs && up.remove(node)) {
          String number = node.name().substring(1);
          err()
              .println(
                  node.name()
                      + " has exited; its log is "
                      + node.logFile()
                      + "; 'raftwood dev start "
                      + number
                      + "' starts it again");
        } else if (runs && !up.contains(node)) {
          up.add(node);
          err().println(node.name() + " is running again");
        }
      }
      if (up.isEmpty()) {
        err().println("no node is left");
        return;
      }
    }
  }

  private void printTable(DevCluster cluster) {
    out().print(statusOf(cluster).table());
    out().flush();
  }

  private void printRequests(DevCluster cluster) {
    List<DevNode> all = cluster.nodes();
    out().println("\nConsole: http://" + all.get(0).node().http() + "/console");
    if (new DevStatus(all, new NodeClient()).needsLogin()) {
      out().println("\nAuthentication is on. 'raftwood user add NAME' creates a user.");
      return;
    }
    out().println("\nTry:");
    String[] requests = {
      "curl -i -X PUT --data-binary hello 'http://%s/put?key=greeting'",
      "curl -i 'http://%s/get?key=greeting'",
      "curl -i 'http://%s/exist?key=greeting'"
    };
    for (int i = 0; i < requests.length; i++) {
      String endpoint = all.get(i % all.size()).node().http().toString();
      out().println("  " + String.format(requests[i], endpoint));
    }
    all.stream()
        .map(node -> node.settings().config().redis().port())
        .filter(port -> port > 0)
        .min(Comparator.naturalOrder())
        .ifPresent(port -> out().println("  redis-cli -p " + port + " get greeting"));
  }

  private DevStatus statusOf(DevCluster cluster) {
    return new DevStatus(
        cluster.nodes(),
        new NodeClient(CredentialOptions.ofVariables(context.environment())).ofAnyLevel());
  }

  private Path dir() {
    return data.toAbsolutePath().normalize();
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** A shutdown hook that stops the nodes on Ctrl-C or SIGTERM. */
  private static final class StopOnExit {
    private final Thread hook;
    private volatile int exitCode = 130;

    StopOnExit(List<DevNode> nodes, PrintWriter err) {
      hook =
          new Thread(
              () -> {
                err.println("\nstopping " + Plural.of(nodes.size(), "node") + " ...");
                DevProcesses.stop(nodes, STOP_TIMEOUT);
                err.println("stopped");
                // The JVM would exit with 130 or 143, but Ctrl-C is the normal way to stop.
                Runtime.getRuntime().halt(exitCode);
              },
              "stop-dev-cluster");
      Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Makes a signal count as a successful exit from now on. */
    void ready() {
      exitCode = ExitCode.OK;
    }

    void cancel() {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException e) {
        // The hook is already running and will halt the process.
        Pause.of(STOP_TIMEOUT.plus(STOP_TIMEOUT));
      }
    }
  }
}
