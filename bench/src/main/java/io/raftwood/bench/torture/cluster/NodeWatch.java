package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.check.ColdReadsCheck;
import io.raftwood.bench.torture.check.LeadersCheck;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * A thread that continuously polls the nodes for the groups that they lead, and for their cache
 * misses.
 */
public final class NodeWatch implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(300);

  /** A scrape costs a node far more than its status. */
  private static final int PERIODS_PER_SCRAPE = 5;

  private final TortureCluster cluster;
  private final Timeline timeline;
  private final LeadersCheck check;
  private final Optional<ColdReadsCheck> misses;
  private final Thread thread = new Thread(this::watch, "node-watch");
  private volatile boolean closed;

  private NodeWatch(
      TortureCluster cluster,
      Timeline timeline,
      LeadersCheck check,
      Optional<ColdReadsCheck> misses) {
    this.cluster = cluster;
    this.timeline = timeline;
    this.check = check;
    this.misses = misses;
  }

  /** Starts to watch; what is seen goes to {@code timeline} and the checks. */
  public static NodeWatch start(
      TortureCluster cluster,
      Timeline timeline,
      LeadersCheck check,
      Optional<ColdReadsCheck> misses) {
    NodeWatch watch = new NodeWatch(cluster, timeline, check, misses);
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
    for (int round = 0; !closed; round++) {
      for (int node = 0; node < cluster.size() && !closed; node++) {
        if (cluster.processes().responding(node)) {
          ask(node, round % PERIODS_PER_SCRAPE == 0);
        }
      }
      Waits.pause(PERIOD);
    }
  }

  /** Only a node's report of its own replicas is current. */
  private void ask(int node, boolean scrape) {
    try {
      for (ObservedReplica replica : cluster.replicas(node)) {
        if (replica.leads() && replica.node().equals(cluster.name(node))) {
          timeline.leader(replica.group(), replica.node(), replica.term());
          check.saw(replica.group(), replica.term(), replica.node());
        }
      }
      if (scrape && misses.isPresent()) {
        misses.get().saw(node, cluster.metrics(node));
      }
    } catch (IOException e) {
      // The node is down, or cannot respond just now.
    }
  }
}
