package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.check.LeadersCheck;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;

/** A thread that continuously polls the nodes for the groups that they lead. */
public final class LeaderWatch implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(300);

  private final TortureCluster cluster;
  private final Timeline timeline;
  private final LeadersCheck check;
  private final Thread thread = new Thread(this::watch, "leader-watch");
  private volatile boolean closed;

  private LeaderWatch(TortureCluster cluster, Timeline timeline, LeadersCheck check) {
    this.cluster = cluster;
    this.timeline = timeline;
    this.check = check;
  }

  /** Starts to watch; what is seen goes to {@code timeline} and {@code check}. */
  public static LeaderWatch start(TortureCluster cluster, Timeline timeline, LeadersCheck check) {
    LeaderWatch watch = new LeaderWatch(cluster, timeline, check);
    watch.thread.setDaemon(true);
    watch.thread.start();
    return watch;
  }

  /** Stops polling, without waiting for the thread. */
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }

  private void watch() {
    while (!closed) {
      for (int node = 0; node < cluster.size() && !closed; node++) {
        if (cluster.processes().responding(node)) {
          ask(node);
        }
      }
      Waits.pause(PERIOD);
    }
  }

  /** Only a node's report of its own replicas is current. */
  private void ask(int node) {
    try {
      for (ObservedReplica replica : cluster.replicas(node)) {
        if (replica.leads() && replica.node().equals(cluster.name(node))) {
          timeline.leader(replica.group(), replica.node(), replica.term());
          check.saw(replica.group(), replica.term(), replica.node());
        }
      }
    } catch (IOException e) {
      // The node is down, or cannot respond just now.
    }
  }
}
