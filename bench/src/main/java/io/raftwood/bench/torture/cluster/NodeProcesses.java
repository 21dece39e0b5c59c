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
 * The servers of a cluster's nodes: started, killed, frozen, and how they ended. Thread-safe:
 * several faults may strike at once, so killing what is dead and starting what runs is no error.
 * Whoever needs a node to stay as it is for a while holds this object's lock.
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
    TortureNode node = nodes.get(number);
    launch(number, preloads.environment(node.clock(), node.data(), node.syncOrder()));
  }

  /**
   * The same, and all clocks of the node go at {@code rate}.
   *
   * @throws IOException if clocks cannot be hindered here
   */
  public synchronized void launchDrifting(int number, double rate) throws IOException {
    TortureNode node = nodes.get(number);
    launch(number, preloads.drifting(rate, node.data(), node.syncOrder()));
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

  /** Lets a frozen node go on (SIGCONT). */
  public synchronized void resume(int node) throws IOException {
    if (processes[node].server().paused()) {
      processes[node].server().resume();
    }
  }

  /** Lets all frozen nodes go on and starts all that do not run; does not wait. */
  public synchronized void reviveAll() throws IOException {
    for (int i = 0; i < processes.length; i++) {
      resume(i);
      launch(i);
    }
  }

  /** Whether a node can be expected to answer. */
  public synchronized boolean responding(int node) {
    return processes[node] != null && processes[node].server().responding();
  }

  /** A node may end by itself from now on, or may have since it was started. */
  public synchronized void expectEnd(int node) {
    processes[node].expectEnd();
  }

  /** A node may not end by itself from now on, unless it has already. */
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

  /** Notes something about a node that must not be; the end of its log is added. */
  public synchronized void surprise(int node, String what) {
    surprises.add(nodes.get(node).name() + " " + what + "\n" + nodes.get(node).logTail());
  }

  /**
   * Processes that ended although nobody had told them to, with the end of the log, or that
   * contained an exception.
   */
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

  /** Notes if a node has ended although nobody had told it to. */
  synchronized void noteSurprise(int node) {
    NodeProcess process = processes[node];
    if (process != null && process.endedByItself()) {
      surprise(node, "ended with code " + process.server().exitCode());
      process.killAtOnce();
    }
  }

  /**
   * Empties the data directory of a node that does not run, as operators do: refused while another
   * one is not ready, and then tried again.
   *
   * @return what the last attempt came to, if none succeeded within {@code limit}
   */
  public Optional<String> wipe(int node, Duration limit) {
    Path log = nodes.get(node).log();
    String[] last = {""};
    boolean done =
        Waits.until(
            limit,
            () -> {
              NodeProcess wipe = NodeProcess.start(commands.wipe(node), log, Map.of());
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
