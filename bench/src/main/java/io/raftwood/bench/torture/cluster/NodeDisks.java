package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.disk.Disks;
import io.raftwood.bench.torture.machine.SyncFaults;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What can happen to the disks below a cluster's nodes, and what the nodes then must do. Nobody
 * starts or kills a node meanwhile.
 */
public final class NodeDisks {
  private static final Duration LATE_END = Duration.ofSeconds(2);
  private static final Duration END_LIMIT = Duration.ofSeconds(30);
  private static final String NOT_RUNNING = "which did not run";

  private final Disks disks;
  private final NodeProcesses processes;
  private final List<TortureNode> nodes;

  /** Held while syncs are hindered: a node has one order at a time. Taken before the processes'. */
  private final Object syncs = new Object();

  NodeDisks(Disks disks, NodeProcesses processes, List<TortureNode> nodes) {
    this.disks = disks;
    this.processes = processes;
    this.nodes = nodes;
  }

  /** Something that is done to a disk. */
  @FunctionalInterface
  private interface Change {
    void make() throws IOException;
  }

  /** Where a node's files are. */
  public Path data(int node) {
    return nodes.get(node).data();
  }

  /**
   * Lets the power of these nodes fail: what they have not synced is lost, and they do not run.
   * They are frozen at that moment: a machine without power tells nobody of syncs that succeed too
   * late.
   *
   * @throws IOException if disks cannot be hindered here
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
   * Lets every write and sync of a node's disk fail until the node has ended by itself, as it must;
   * then the disk is in order again. What was not synced is gone.
   *
   * @return how it ended, for people
   * @throws IOException if disks cannot be hindered here
   */
  public String fail(int node) throws IOException {
    return untilItEnds(node, () -> cutBetweenSyncs(node), () -> disks.restore(List.of(node)));
  }

  /** No sync is under way meanwhile: it might succeed, though what it wrote is lost. */
  private void cutBetweenSyncs(int node) throws IOException {
    processes.still(node);
    disks.cut(List.of(node), List.of());
    processes.resume(node);
  }

  /**
   * Lets every sync of a node's files fail, while writes succeed, until the node has ended by
   * itself, as it must.
   *
   * @return how it ended, for people
   */
  public String failSyncs(int node) throws IOException {
    Path order = nodes.get(node).syncOrder();
    synchronized (syncs) {
      return untilItEnds(node, () -> SyncFaults.fail(order), () -> SyncFaults.heal(order));
    }
  }

  private String untilItEnds(int node, Change damage, Change repair) throws IOException {
    synchronized (processes) {
      if (processes.end(node).isPresent()) {
        return NOT_RUNNING;
      }
      processes.resume(node);
      processes.expectEnd(node);
      damage.make();
      Waits.until(END_LIMIT, () -> processes.end(node).isPresent());
      String end = ending(node, true);
      processes.kill(node);
      repair.make();
      return end;
    }
  }

  /** Lets every sync of a node's files take {@code delay} longer for {@code time}. */
  public void slowSyncs(int node, Duration delay, Duration time) throws IOException {
    Path order = nodes.get(node).syncOrder();
    synchronized (syncs) {
      SyncFaults.slow(order, delay);
      Waits.pause(time);
      SyncFaults.heal(order);
    }
  }

  /**
   * Lets a node's disk be full for {@code time}; the node may end by itself.
   *
   * @return what became of it, for people
   * @throws IOException if disks cannot be hindered here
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
      // Who met the full disk at the last moment ends a little later.
      Waits.until(LATE_END, () -> processes.end(node).isPresent());
      String end = ending(node, false);
      processes.expectNoEnd(node);
      return end;
    }
  }

  /** A node whose disk fails must say so in one line, and end with its code for that. */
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
