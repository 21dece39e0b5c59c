package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.cluster.ObservedReplica;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.timeline.Waits;
import io.raftwood.bench.torture.timeline.WakeUps;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The failover scenario: measures how long an otherwise healthy group lacks a leader after a kill.
 */
final class LeaderDeath {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private LeaderDeath() {}

  /** Kills the leader of a data group; the time ends when another node says that it leads. */
  static String measure(FaultContext strike) throws IOException {
    strike.awaitWhole();
    TortureCluster cluster = strike.cluster();
    String group = strike.anyGroup();
    int leader =
        cluster
            .leader(group)
            .orElseThrow(() -> new FaultNotDoneException("nobody led " + group + " before it"));
    String whom = group + " of " + cluster.name(leader);
    awaitEqual(cluster, group, leader);
    if (cluster.leader(group).filter(now -> now == leader).isEmpty()) {
      throw new FaultNotDoneException(whom + " gave up the leadership before it");
    }
    try (WakeUps busy = WakeUps.watched()) {
      long death = System.nanoTime();
      cluster.processes().kill(leader);
      Waits.untilAtOnce(LIMIT, () -> anotherLeads(cluster, group, leader));
      Duration time = Duration.ofNanos(System.nanoTime() - death);
      String took = strike.failovers().took(whom, time, busy.longestDelay());
      return whom + ", which had another leader after " + took;
    } finally {
      cluster.processes().launch(leader);
    }
  }

  /**
   * A new leader needs a majority for its first entry. If another replica still lacked large
   * entries, the time would be that of sending them.
   */
  private static void awaitEqual(TortureCluster cluster, String group, int leader)
      throws IOException {
    long wanted = applied(cluster, group, leader);
    for (int node = 0; node < cluster.size(); node++) {
      int one = node;
      if (!Waits.until(LIMIT, () -> applied(cluster, group, one) >= wanted)) {
        throw new FaultNotDoneException(cluster.name(one) + " lacked entries of " + group);
      }
    }
  }

  /** The applied index of the replica on {@code node}; the maximum if it has none. */
  private static long applied(TortureCluster cluster, String group, int node) throws IOException {
    return own(cluster, group, node).map(ObservedReplica::appliedIndex).orElse(Long.MAX_VALUE);
  }

  /** What {@code node} says of its replica. */
  private static Optional<ObservedReplica> own(TortureCluster cluster, String group, int node)
      throws IOException {
    return cluster.replicas(node).stream()
        .filter(one -> one.group().equals(group) && one.node().equals(cluster.name(node)))
        .findFirst();
  }

  /** Only a node's report of itself counts: its knowledge of others is up to a second old. */
  static boolean anotherLeads(TortureCluster cluster, String group, int dead) {
    for (int node = 0; node < cluster.size(); node++) {
      if (node != dead && leads(cluster, group, node)) {
        return true;
      }
    }
    return false;
  }

  static boolean leads(TortureCluster cluster, String group, int node) {
    try {
      return own(cluster, group, node).filter(ObservedReplica::leads).isPresent();
    } catch (IOException e) {
      return false;
    }
  }
}
