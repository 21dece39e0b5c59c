package io.raftwood.it;

import io.raftwood.bench.process.ServerProcess;
import io.raftwood.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** A cluster of server processes, which can be killed, paused and given other builds or clocks. */
public final class ProcessCluster implements Cluster {
  private static final Duration EXIT_LIMIT = Duration.ofSeconds(60);
  private static final Duration DUMP_TIME = Duration.ofSeconds(10);
  private static final int NODES_ADDED_MAX = 8;

  private final List<NodeFiles> nodes = new CopyOnWriteArrayList<>();
  private final AtomicReferenceArray<ServerProcess> processes;
  private final ClusterSpec spec;
  private final Thread lastResort = new Thread(this::killAll);
  private volatile List<String> program = PackagedProgram.javaOptions();

  private ProcessCluster(ClusterSpec spec) {
    this.processes = new AtomicReferenceArray<>(spec.nodes() + NODES_ADDED_MAX);
    this.spec = spec;
  }

  /**
   * Starts all nodes below {@code directory} and waits until they are settled. The shared cluster
   * ends.
   */
  public static ProcessCluster start(ClusterSpec spec, Path directory) throws IOException {
    return start(spec, directory, PackagedProgram.javaOptions());
  }

  /** Starts a cluster of another build, as {@link #install} takes it. */
  public static ProcessCluster start(ClusterSpec spec, Path directory, List<String> program)
      throws IOException {
    return start(spec, directory, program, FreePorts.take(2 * spec.nodes()));
  }

  /**
   * Starts a cluster with data that is below {@code directory} already.
   *
   * @param ports of HTTP and Raft for each node, as they were when the data came into being
   */
  public static ProcessCluster open(ClusterSpec spec, Path directory, List<Integer> ports)
      throws IOException {
    return start(spec, directory, PackagedProgram.javaOptions(), ports);
  }

  /** Starts a cluster of some build at the given ports of HTTP and Raft for each node. */
  public static ProcessCluster start(
      ClusterSpec spec, Path directory, List<String> program, List<Integer> ports)
      throws IOException {
    ProcessCluster cluster = stopped(spec, directory, ports);
    cluster.install(program);
    try {
      cluster.startAll();
    } catch (IOException | RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  /** Configures the nodes at the given ports, and starts none. */
  public static ProcessCluster stopped(ClusterSpec spec, Path directory, List<Integer> ports)
      throws IOException {
    SharedCluster.stop();
    ProcessCluster cluster = new ProcessCluster(spec);
    cluster.nodes.addAll(NodeFiles.configure(spec, directory, ports));
    Runtime.getRuntime().addShutdownHook(cluster.lastResort);
    return cluster;
  }

  /**
   * Prepares one more node, whose configuration lists all that are there, too; its number. It is
   * neither added to the cluster nor started.
   */
  public int prepareNode(Path directory) throws IOException {
    List<Integer> ports = FreePorts.take(2);
    String name = "n" + (nodes.size() + 1);
    NodeFiles added = new NodeFiles(name, directory.resolve(name), ports.get(0), ports.get(1));
    List<NodeFiles> all = new ArrayList<>(nodes);
    all.add(added);
    added.writeConfig(spec, all);
    nodes.add(added);
    return nodes.size() - 1;
  }

  /**
   * From now on nodes start with another build.
   *
   * @param other what comes behind {@code java} and before the main class
   */
  public void install(List<String> other) {
    program = other;
  }

  @Override
  public boolean running(int i) {
    return processes.get(i) != null && processes.get(i).running();
  }

  @Override
  public boolean responding(int i) {
    return processes.get(i) != null && processes.get(i).responding();
  }

  @Override
  public ClusterSpec spec() {
    return spec;
  }

  @Override
  public int size() {
    return nodes.size();
  }

  @Override
  public NodeFiles node(int i) {
    return nodes.get(i);
  }

  /** The newest process of node {@code i}. */
  public ServerProcess process(int i) {
    return processes.get(i);
  }

  @Override
  public void launch(int i) throws IOException {
    launch(i, spec.environments().getOrDefault(i, Map.of()));
  }

  /** Launches node {@code i} with another environment than its spec has. */
  public void launch(int i, Map<String, String> environment) throws IOException {
    processes.set(i, PackagedProgram.server(program, nodes.get(i), environment, spec.optimized()));
  }

  /** Kills node {@code i} (SIGKILL) and waits until it is gone. */
  public void kill(int i) throws InterruptedException {
    process(i).kill();
    process(i).awaitExit(EXIT_LIMIT);
  }

  /** Kills all nodes at once. */
  public void killAll() {
    for (int i = 0; i < processes.length(); i++) {
      if (processes.get(i) != null) {
        processes.get(i).kill();
      }
    }
  }

  @Override
  public int stop(int i) throws InterruptedException {
    ServerProcess process = process(i);
    if (process.paused()) {
      throw new AssertionError(node(i).name() + " is paused, so it cannot react to SIGTERM");
    }
    process.terminate();
    if (!process.awaitEnd(EXIT_LIMIT)) {
      throw new AssertionError(
          "%s still runs %s after SIGTERM\n%s%s"
              .formatted(node(i).name(), EXIT_LIMIT, node(i).logTail(), threads(process, node(i))));
    }
    return process.exitCode();
  }

  /** Whatever the JVM prints on SIGQUIT: nothing, if it hangs in native code as it exits. */
  private static String threads(ServerProcess process, NodeFiles node) throws InterruptedException {
    int before = node.logLines().size();
    try {
      process.dumpThreads();
    } catch (IOException e) {
      return "--- no thread dump: " + e;
    }
    process.awaitEnd(DUMP_TIME);
    List<String> lines = node.logLines();
    return "--- thread dump\n" + String.join("\n", lines.subList(before, lines.size()));
  }

  /** Freezes node {@code i} (SIGSTOP). */
  public void pause(int i) throws IOException, InterruptedException {
    process(i).pause();
  }

  /** Lets node {@code i} go on (SIGCONT). */
  public void resume(int i) throws IOException, InterruptedException {
    process(i).resume();
  }

  /** Empties the disk of node {@code i}, which must not run. */
  public void wipe(int i) throws IOException {
    nodes.get(i).wipe();
  }

  @Override
  public void close() {
    killAll();
    for (int i = 0; i < processes.length(); i++) {
      if (processes.get(i) != null) {
        awaitEnd(processes.get(i));
      }
    }
    Runtime.getRuntime().removeShutdownHook(lastResort);
  }

  /** The directory is deleted afterwards: no process may still write there. */
  private static void awaitEnd(ServerProcess process) {
    try {
      process.awaitExit(EXIT_LIMIT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
