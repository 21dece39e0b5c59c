package io.raftwood.cli.dev;

import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.NodeLaunch;
import io.raftwood.cli.node.Pause;
import io.raftwood.server.config.ClusterConfig;
import io.raftwood.server.config.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The processes of a development cluster, tracked by PID files. Since PIDs are reused, one counts
 * only if its command line has the node's configuration file.
 */
final class DevProcesses {
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Class data at its own addresses is not relocated, so the nodes share its pages. Predictable
   * addresses help an attacker, and so are only for a cluster on loopback.
   */
  private static final List<String> FIXED_ADDRESSES =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");

  private final Function<Path, List<String>> command;

  private DevProcesses(Function<Path, List<String>> command) {
    this.command = command;
  }

  /** Starts nodes that can outlive this process and its terminal. */
  static DevProcesses detached(NodeLaunch launch) {
    return new DevProcesses(
        file -> NodeLaunch.inOwnSession(launch.with(FIXED_ADDRESSES).command(file)));
  }

  /** Starts nodes that end with this process, and get its signals and its share of the CPU. */
  static DevProcesses attached(NodeLaunch launch) {
    return new DevProcesses(launch.owned()::command);
  }

  /** The node's process, if it runs. */
  static Optional<ProcessHandle> running(DevNode node) {
    try {
      long pid = Long.parseLong(Files.readString(node.pidFile()).strip());
      return ProcessHandle.of(pid).filter(process -> isOf(process, node));
    } catch (IOException | NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static boolean isOf(ProcessHandle process, DevNode node) {
    String wanted = node.configFile().toString();
    Path file = Path.of("/proc", Long.toString(process.pid()), "cmdline");
    if (!Files.isDirectory(Path.of("/proc/self"))) {
      return process.info().commandLine().map(line -> line.contains(wanted)).orElse(false);
    }
    try {
      // The command line of a zombie is empty.
      String line = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      return List.of(line.split("\0")).contains(wanted);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Checks that the HTTP and Raft ports of {@code nodes} are free.
   *
   * @param advice what to do instead of stopping that process; empty = nothing
   * @throws CommandFailedException naming every port in use
   */
  static void requireFreePorts(List<DevNode> nodes, Supplier<String> advice) {
    List<String> used = new ArrayList<>();
    for (DevNode node : nodes) {
      if (!isFree(node.node().http())) {
        used.add(node.node().http() + " (HTTP of " + node.name() + ")");
      }
      if (!isFree(node.node().raft())) {
        used.add(node.node().raft() + " (Raft of " + node.name() + ")");
      }
    }
    if (!used.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "in use by another process: "
              + String.join(", ", used)
              + "; nothing was started. Stop it"
              + advice.get());
    }
  }

  /** The first shape whose ports are free, searching upward from {@code first} in steps of 100. */
  static DevCluster.Shape free(Path dir, DevCluster.Shape first) {
    DevCluster.Shape shape = first;
    while (shape.next().isPresent() && !areFree(DevCluster.plan(dir, shape).nodes())) {
      shape = shape.next().get();
    }
    return shape;
  }

  private static boolean areFree(List<DevNode> nodes) {
    return nodes.stream()
        .map(DevNode::node)
        .allMatch(node -> isFree(node.http()) && isFree(node.raft()));
  }

  static boolean isFree(Endpoint endpoint) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true); // As the node does: connections in TIME_WAIT are no hindrance.
      socket.bind(new InetSocketAddress(InetAddress.getByName(endpoint.host()), endpoint.port()));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Starts the node's process and writes its pid file. */
  Process start(DevNode node) {
    ProcessBuilder builder = new ProcessBuilder(command.apply(node.configFile()));
    builder.environment().keySet().removeAll(DevCluster.ownedVariables());
    builder.environment().putIfAbsent(ClusterConfig.FOUNDING_WAIT.variable(), "0s");
    builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(node.logFile().toFile()));
    try {
      Process process = builder.start();
      Path next = node.pidFile().resolveSibling(node.pidFile().getFileName() + ".new");
      Files.writeString(next, process.pid() + "\n");
      Files.move(next, node.pidFile(), StandardCopyOption.ATOMIC_MOVE);
      return process;
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, "cannot start " + node.name() + ": " + IoErrors.describe(e));
    }
  }

  /** Stops the node's process at once (SIGKILL) and waits until it is gone; false if none runs. */
  static boolean kill(DevNode node) {
    Optional<ProcessHandle> process = running(node);
    process.ifPresent(ProcessHandle::destroyForcibly);
    awaitEnd(node, KILL_TIMEOUT);
    return process.isPresent();
  }

  /**
   * Stops the nodes' processes gracefully (SIGTERM to all, then waiting).
   *
   * @return the names of those that did not end within {@code timeout} and were killed
   */
  static List<String> stop(List<DevNode> nodes, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    nodes.forEach(node -> running(node).ifPresent(ProcessHandle::destroy));
    List<String> killed = new ArrayList<>();
    for (DevNode node : nodes) {
      if (!awaitEnd(node, Duration.ofNanos(deadline - System.nanoTime()))) {
        kill(node);
        killed.add(node.name());
      }
    }
    return killed;
  }

  private static boolean awaitEnd(DevNode node, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (running(node).isPresent()) {
      if (deadline - System.nanoTime() < 0) {
        return false;
      }
      Pause.of(POLL);
    }
    return true;
  }
}
