package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The scenario of a restart of all nodes while one replica lags far behind. Afterwards nothing
 * counts as committed until the new leader's first entry does, which follows all that the replica
 * lacks.
 */
final class UnappliedLog {
  private static final int VALUES = 10;
  private static final int BYTES = 8 << 20;
  private static final int TRIES = 15;
  private static final int KEYS = 3;
  private static final Duration LEADS_LIMIT = Duration.ofSeconds(20);
  private static final Duration GOES_ON_LIMIT = Duration.ofSeconds(45);

  private final TortureCluster cluster;
  private final FaultContext strike;
  private final String group;
  private final int leader;
  private final int lacking;
  private final int late;

  private UnappliedLog(FaultContext strike) {
    this.cluster = strike.cluster();
    this.strike = strike;
    this.group = strike.anyGroup();
    List<Integer> voters =
        cluster.placements().firstVoters(group).stream().map(cluster::number).sorted().toList();
    // A snapshot would be sent instead of the log. The replicas of a group take theirs by turns, in
    // the order of their addresses: the first one has the longest way to go.
    this.leader = voters.get(0);
    this.late = voters.get(1);
    this.lacking = voters.get(2);
  }

  /**
   * Kills a voter, writes 80 MiB without it, kills all, and starts all but one that has these
   * values. The group must accept writes; then the last node is started.
   */
  static String restart(FaultContext strike) throws IOException {
    strike.awaitWhole();
    return new UnappliedLog(strike).restart();
  }

  private String restart() throws IOException {
    if (!Waits.until(LEADS_LIMIT, this::leads)) {
      throw new FaultNotDoneException(cluster.name(leader) + " did not lead " + group);
    }
    cluster.processes().kill(lacking);
    boolean written = write();
    for (int node = 0; node < cluster.size(); node++) {
      cluster.processes().kill(node);
    }
    if (!written) {
      throw new FaultNotDoneException("the values before it were not written");
    }
    for (int node = 0; node < cluster.size(); node++) {
      if (node != late) {
        cluster.processes().launch(node);
      }
    }
    long start = System.nanoTime();
    boolean on = strike.goesOn(group, List.of(lacking, leader), GOES_ON_LIMIT);
    String whom = group + ", whose replica on " + cluster.name(lacking) + " lacked 80 MiB, ";
    if (!on) {
      cluster.processes().surprise(leader, "leads no more after a restart of all: " + whom);
      return whom + "which did not go on";
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    return String.format(Locale.ROOT, "%swhich went on after %.1f s", whom, seconds);
  }

  /** Whether the first voter leads; asks for it if not. */
  private boolean leads() throws IOException {
    boolean leads = cluster.leader(group).filter(node -> node == leader).isPresent();
    if (!leads) {
      cluster.transfer(leader, group, leader);
    }
    return leads;
  }

  private boolean write() {
    int written = 0;
    for (int i = 0; i < TRIES && written < VALUES; i++) {
      boolean done = cluster.largePuts().put(leader, group, i % KEYS, BYTES);
      written += done ? 1 : 0;
    }
    return written == VALUES;
  }
}
