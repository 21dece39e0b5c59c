package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.process.ServerProcess;
import io.raftwood.bench.torture.machine.Preloads;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The server processes of a cluster. Thread-safe: faults may overlap, so killing a dead node or
 * starting a running one is no error. Hold this object's lock to keep a node in its state.
 */
public final class NodeProcesses {
  private static final Duration WIPE_LIMIT = Duration.ofSeconds(30);
  private static final Duration STILL_LIMIT = Duration.ofSeconds(30);
  private static final Pattern CONTAINED = Pattern.compile("CONTAINED EXCEPTION .*");

  private final NodeCommands commands;
  private final List<TortureNode> nodes;
  private final Preloads preloads;
  private final NodeProcess[] processes;
  private final List<String> surprises = new ArrayList<>();
  private boolean closed;

  NodeProcesses(NodeCommands commands, Preloads preloads) {
    this.commands = commands;
    this.nodes = commands.nodes();
    this.preloads = preloads;
    this.processes = new NodeProcess[nodes.size()];
  }

  /** Starts a node if it does not run; does not wait. */
  public synchronized void launch(int number) throws IOException {
    launch(number, environment(number));
  }

  private Map<String, String> environment(int number) {
    TortureNode node = nodes.get(number);
    return preloads.environment(node.clock(), node.data(), node.calls());
  }

  /**
   * Like {@link #launch}, but all clocks of the node run at {@code rate}.
   *
   * @throws IOException if this machine cannot fake clocks
   */
  public synchronized void launchDrifting(int number, double rate) throws IOException {
    TortureNode node = nodes.get(number);
    launch(number, preloads.drifting(rate, node.data(), node.calls()));
  }

  private void launch(int node, Map<String, String> environment) throws IOException {
    NodeProcess old = processes[node];
    if (closed || (old != null && old.server().running())) {
      return;
    }
    noteSurprise(node);
    Path log = nodes.get(node).log();
    processes[node] = NodeProcess.start(commands.server(node), log, environment);
  }

  /** Kills a node (SIGKILL). */
  public synchronized void kill(int node) throws IOException {
    noteSurprise(node);
    processes[node].kill();
  }

  /** Freezes a node (SIGSTOP). */
  public synchronized void pause(int node) throws IOException {
    processes[node].server().pause();
  }

  /**
   * Freezes a node and waits until none of its threads is in a system call any more.
   *
   * @throws IOException if one stays there
   */
  synchronized void still(int node) throws IOException {
    pause(node);
    if (!Waits.until(STILL_LIMIT, () -> processes[node].still())) {
      throw new IOException(nodes.get(node).name() + " does not stand still after SIGSTOP");
    }
  }

  /** The process ids of those of {@code victims} that run. */
  synchronized List<Long> pids(List<Integer> victims) {
    return victims.stream()
        .map(node -> processes[node].server())
        .filter(ServerProcess::running)
        .map(ServerProcess::pid)
        .toList();
  }

  /** Resumes a frozen node (SIGCONT). */
  public synchronized void resume(int node) throws IOException {
    if (processes[node].server().paused()) {
      processes[node].server().resume();
    }
  }

  /** Resumes all frozen nodes and starts all stopped ones; does not wait. */
  public synchronized void reviveAll() throws IOException {
    for (int i = 0; i < processes.length; i++) {
      resume(i);
      launch(i);
    }
  }

  /** Whether a node can be expected to respond. */
  public synchronized boolean responding(int node) {
    return processes[node] != null && processes[node].server().responding();
  }

  /** Allows a node's current process to exit, even if it already has. */
  public synchronized void expectEnd(int node) {
    processes[node].expectEnd();
  }

  /** Forbids a node to exit from now on, unless it already has. */
  public synchronized void expectNoEnd(int node) {
    processes[node].expectNoEnd();
  }

  /** How a node's process ended; empty while it runs. */
  public synchronized Optional<NodeExit> end(int node) {
    NodeProcess process = processes[node];
    return process.server().running()
        ? Optional.empty()
        : Optional.of(
            new NodeExit(
                process.server().exitCode(),
                nodes.get(node).lastLine(NodeExit.REASON, process.logStart())));
  }

  /** Records unexpected behaviour of a node, with the tail of its log. */
  public synchronized void surprise(int node, String what) {
    surprises.add(nodes.get(node).name() + " " + what + "\n" + nodes.get(node).logTail());
  }

  /** Unexpected exits, with the tails of their logs, and exceptions that a node contained. */
  public synchronized List<String> surprises() {
    for (int i = 0; i < processes.length; i++) {
      noteSurprise(i);
    }
    List<String> all = new ArrayList<>(surprises);
    for (TortureNode node : nodes) {
      node.lastLine(CONTAINED, 0).ifPresent(line -> all.add(node.name() + " logged " + line));
    }
    return all;
  }

  /** Whether a node that should run has ended, and was not started again. */
  synchronized boolean oneEndedByItself() {
    return Arrays.stream(processes).anyMatch(one -> one != null && one.endedByItself());
  }

  /** Records a node's exit if it was unexpected. */
  synchronized void noteSurprise(int node) {
    NodeProcess process = processes[node];
    if (process != null && process.endedByItself()) {
      surprise(node, "ended with code " + process.server().exitCode());
      process.killAtOnce();
    }
  }

  /**
   * Wipes a stopped node as an operator would, retrying while that is rejected because another node
   * is not ready.
   *
   * @return the last failure, if no attempt succeeded within {@code limit}
   */
  public Optional<String> wipe(int node, Duration limit) {
    Path log = nodes.get(node).log();
    String[] last = {""};
    boolean done =
        Waits.until(
            limit,
            () -> {
              NodeProcess wipe = NodeProcess.start(commands.wipe(node), log, environment(node));
              boolean ended = Waits.until(WIPE_LIMIT, () -> !wipe.server().running());
              wipe.kill();
              last[0] = ended ? "exit code " + wipe.server().exitCode() : "no end in " + WIPE_LIMIT;
              return ended && wipe.server().exitCode() == 0;
            });
    return done ? Optional.empty() : Optional.of(last[0]);
  }

  /** Kills all nodes; they cannot be started again. May be called more than once. */
  synchronized void close() {
    closed = true;
    for (NodeProcess process : processes) {
      if (process != null) {
        process.killAtOnce();
      }
    }
    for (NodeProcess process : processes) {
      try {
        if (process != null) {
          process.kill();
        }
      } catch (IOException e) {
        // Nothing more can be done about it here.
      }
    }
  }
}
