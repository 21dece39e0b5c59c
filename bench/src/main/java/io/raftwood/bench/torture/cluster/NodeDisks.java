package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.disk.Disks;
import io.raftwood.bench.torture.machine.CallFaults.Call;
import io.raftwood.bench.torture.machine.CallFaults.Effect;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Disk faults of a cluster's nodes, and the checks of how the nodes react. No node is started or
 * killed meanwhile.
 */
public final class NodeDisks {
  private static final Duration LATE_END = Duration.ofSeconds(2);
  private static final Duration END_LIMIT = Duration.ofSeconds(30);
  private static final String NOT_RUNNING = "which did not run";

  private final Disks disks;
  private final NodeProcesses processes;
  private final NodeCalls calls;
  private final List<TortureNode> nodes;

  NodeDisks(Disks disks, NodeProcesses processes, NodeCalls calls, List<TortureNode> nodes) {
    this.calls = calls;
    this.disks = disks;
    this.processes = processes;
    this.nodes = nodes;
  }

  public Path data(int node) {
    return nodes.get(node).data();
  }

  /**
   * Cuts the power of these nodes: unsynced data is lost, and they stop. They are frozen at that
   * moment, since a machine without power cannot report a sync that succeeds too late.
   *
   * @throws IOException if this machine cannot inject disk faults
   */
  public void cutPower(List<Integer> victims) throws IOException {
    synchronized (processes) {
      for (int node : victims) {
        processes.noteSurprise(node);
        processes.expectEnd(node);
      }
      disks.cut(victims, processes.pids(victims));
      for (int node : victims) {
        processes.kill(node);
      }
      disks.restore(victims);
    }
  }

  /**
   * Fails every write and sync of a node's disk until the node exits, as it must, and then restores
   * the disk. Unsynced data is lost.
   *
   * @return how the node exited, for reports
   * @throws IOException if this machine cannot inject disk faults
   */
  public String fail(int node) throws IOException {
    return untilItEnds(node, () -> cutBetweenSyncs(node), () -> disks.restore(List.of(node)));
  }

  /** Cuts while no sync is in flight, since one might succeed although its data is lost. */
  private void cutBetweenSyncs(int node) throws IOException {
    processes.still(node);
    disks.cut(List.of(node), List.of());
    processes.resume(node);
  }

  /**
   * Fails every sync of a node's files, but no write, until the node exits, as it must.
   *
   * @return how the node exited, for reports
   */
  public String failSyncs(int node) throws IOException {
    synchronized (calls) {
      return untilItEnds(
          node,
          () -> calls.set(List.of(node), Call.SYNC, Effect.FAIL),
          () -> calls.set(List.of(node), Call.SYNC, Effect.NONE));
    }
  }

  private String untilItEnds(int node, NodeCalls.Action damage, NodeCalls.Action repair)
      throws IOException {
    synchronized (processes) {
      if (processes.end(node).isPresent()) {
        return NOT_RUNNING;
      }
      processes.resume(node);
      processes.expectEnd(node);
      damage.run();
      Waits.until(END_LIMIT, () -> processes.end(node).isPresent());
      String end = ending(node, true);
      processes.kill(node);
      repair.run();
      return end;
    }
  }

  /**
   * Fills a node's disk for {@code time}; the node may exit.
   *
   * @return what became of the node, for reports
   * @throws IOException if this machine cannot inject disk faults
   */
  public String fill(int node, Duration time) throws IOException {
    synchronized (processes) {
      if (processes.end(node).isPresent()) {
        return NOT_RUNNING;
      }
      processes.expectEnd(node);
      disks.fill(node);
      Waits.until(time, () -> processes.end(node).isPresent());
      disks.free(node);
      // A node that hit the full disk at the last moment exits a little later.
      Waits.until(LATE_END, () -> processes.end(node).isPresent());
      String end = ending(node, false);
      processes.expectNoEnd(node);
      return end;
    }
  }

  /** A node whose disk fails must log the reason in one line, and exit with the matching code. */
  private String ending(int node, boolean demanded) {
    Optional<NodeExit> end = processes.end(node);
    if (end.isEmpty()) {
      if (demanded) {
        processes.surprise(node, "does not end though its disk fails");
      }
      return "which went on";
    }
    if (!end.get().fault()) {
      processes.surprise(node, "ended with code " + end.get().code() + " when its disk failed");
    }
    return "which " + end.get();
  }
}
