package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.cluster.NodeExit;
import io.raftwood.bench.torture.cluster.ReplicaComparison;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;

/**
 * Corruption of a stopped node's files. After its restart the node either serves correct data, or
 * exits and logs why; it is then wiped, as by an operator, and must become a voter again.
 *
 * <p>All other nodes are healthy meanwhile, and the fault ends only when the damage is repaired.
 * Only thus can the others supply what one node has lost.
 */
final class DamageFaults {
  private static final Duration WHOLE_LIMIT = Duration.ofSeconds(60);
  private static final Duration VERDICT_LIMIT = Duration.ofSeconds(90);
  private static final Duration SNAPSHOT_LIMIT = Duration.ofSeconds(3);
  private static final Duration LOOKS_LIMIT = Duration.ofSeconds(60);

  private final FaultContext strike;
  private final TortureCluster cluster;
  private final int victim;

  private DamageFaults(FaultContext strike) {
    this.strike = strike;
    this.cluster = strike.cluster();
    this.victim = strike.oftenLeader();
  }

  /** A way to corrupt files below a data directory; returns empty if there are no such files. */
  @FunctionalInterface
  interface Damage {
    Optional<String> to(Path data, Random random) throws IOException;
  }

  /** Corrupts one node's files; returns what was done, and the result. */
  static String strike(FaultContext strike, Damage damage) throws IOException {
    strike.awaitWhole();
    return new DamageFaults(strike).execute(damage);
  }

  private String execute(Damage damage) throws IOException {
    // So that there is something to damage.
    Waits.until(SNAPSHOT_LIMIT, this::takeSnapshot);
    cluster.processes().kill(victim);
    strike.moment(strike.length());
    Optional<String> done = Optional.empty();
    boolean others =
        Waits.until(WHOLE_LIMIT, () -> ReplicaComparison.goesOnWithout(cluster, victim));
    if (others) {
      done = damage.to(cluster.disks().data(victim), strike.random());
    }
    if (done.isEmpty()) {
      cluster.processes().launch(victim);
      throw new FaultNotDoneException(
          others ? "there was no such file yet" : "the other nodes did not go on alone");
    }
    return cluster.name(victim) + ", " + done.get() + ", " + verdict();
  }

  private String verdict() throws IOException {
    cluster.processes().launch(victim);
    cluster.processes().expectEnd(victim);
    boolean decided =
        Waits.until(
            VERDICT_LIMIT,
            () -> cluster.processes().end(victim).isPresent() || cluster.ready(victim));
    boolean looked =
        decided
            && Waits.until(
                LOOKS_LIMIT, () -> cluster.processes().end(victim).isPresent() || looksWhole());
    Optional<NodeExit> end = cluster.processes().end(victim);
    if (looked && end.isEmpty()) {
      cluster.processes().expectNoEnd(victim);
      return "which did no harm";
    }
    if (end.isEmpty()) {
      cluster.processes().surprise(victim, "was damaged, and neither serves all it has nor ends");
      cluster.processes().kill(victim);
    } else if (!end.get().explained()) {
      cluster.processes().surprise(victim, "was damaged, and " + end.get());
    }
    return end.map(one -> "which " + one).orElse("which did not end")
        + "; "
        + replace(cluster, victim);
  }

  private boolean takeSnapshot() throws IOException {
    cluster.snapshot(victim);
    return true;
  }

  /** Whether all the node's data can be read, by the node itself and for the others. */
  private boolean looksWhole() throws IOException {
    cluster.snapshot(victim);
    return ReplicaComparison.everyReplicaHashed(cluster, victim);
  }

  /** Wipes a stopped node and waits until it votes again; returns the result. */
  static String replace(TortureCluster cluster, int victim) throws IOException {
    long start = System.nanoTime();
    Optional<String> problem = cluster.processes().wipe(victim, VERDICT_LIMIT);
    cluster.processes().launch(victim);
    boolean back = Waits.until(VERDICT_LIMIT, () -> cluster.whole());
    if (problem.isPresent() || !back) {
      cluster
          .processes()
          .surprise(
              victim,
              problem.map("was not wiped: "::concat).orElse("was wiped, but does not vote"));
      return "not replaced";
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    return String.format(Locale.ROOT, "wiped, a voter again after %.1f s", seconds);
  }
}
