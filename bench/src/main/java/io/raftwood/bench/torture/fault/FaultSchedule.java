package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.check.FailoverCheck;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.network.Links;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The seeded schedule of faults: each kind once in random order, then any, sometimes two at once.
 * Each fault is healed before the next, which often starts before all nodes are ready again.
 */
public final class FaultSchedule {
  private static final int LENGTH_MIN_MILLIS = 800;
  private static final int LENGTH_MAX_MILLIS = 5500;
  private static final int QUIET_MIN_MILLIS = 300;
  private static final int QUIET_MAX_MILLIS = 2500;
  private static final Duration READY_LIMIT = Duration.ofSeconds(10);

  private final TortureCluster cluster;
  private final Links links;
  private final Timeline timeline;
  private final Random random;
  private final FaultChoice choice;
  private final FailoverCheck failovers;
  private final FaultCoverage coverage;

  /**
   * A schedule of the faults that {@code coverage} counts as possible; none = no faults.
   *
   * @param timeline records the faults
   * @param failovers records how long groups were without a leader
   */
  public FaultSchedule(
      TortureCluster cluster,
      Links links,
      Timeline timeline,
      FailoverCheck failovers,
      FaultCoverage coverage,
      long seed) {
    this.failovers = failovers;
    this.cluster = cluster;
    this.links = links;
    this.timeline = timeline;
    this.random = new Random(new SplittableRandom(~seed).nextLong());
    this.coverage = coverage;
    this.choice = new FaultChoice(coverage.possible(), random);
  }

  /**
   * Injects faults for about {@code time}, then those that are still due, and heals everything.
   *
   * @param rest is added to the quiet time before each fault
   * @throws IOException if something cannot be healed
   */
  public void run(Duration time, Duration rest) throws IOException, InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    ExecutorService second = Executors.newSingleThreadExecutor();
    try {
      while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
        Waits.pause(between(QUIET_MIN_MILLIS, QUIET_MAX_MILLIS).plus(rest));
        if (choice.any() && System.nanoTime() - end < 0) {
          strike(choice.next(), second, time);
        }
      }
      while (coverage.due().isPresent() && !Thread.currentThread().isInterrupted()) {
        Waits.pause(between(QUIET_MIN_MILLIS, QUIET_MAX_MILLIS).plus(rest));
        strike(choice.nextOr(coverage.due().get()), second, time);
      }
    } finally {
      second.shutdownNow();
      heal();
    }
  }

  private void strike(FaultKind kind, ExecutorService second, Duration time)
      throws IOException, InterruptedException {
    Optional<FaultKind> other = random.nextInt(4) == 0 ? choice.nextBeside(kind) : Optional.empty();
    FaultContext strike = newStrike();
    FaultContext otherStrike = newStrike();
    Duration delay = between(0, LENGTH_MIN_MILLIS);
    Optional<Future<?>> beside =
        other.map(one ->
            second.submit(() -> {
              Waits.pause(delay);
              run(one, otherStrike, time);
              return true;
            }));
    run(kind, strike, time);
    if (beside.isPresent()) {
      join(beside.get());
    }
    heal();
    if (random.nextBoolean()) {
      cluster.awaitReady(READY_LIMIT);
    }
  }

  private void run(FaultKind kind, FaultContext strike, Duration time) throws IOException {
    long start = timeline.now();
    try {
      String whom = FaultActions.execute(kind, strike, time);
      timeline.fault(kind.token(), whom, start);
      coverage.struck(kind);
    } catch (FaultNotDoneException e) {
      coverage.missed(kind, e.getMessage());
    }
  }

  private void heal() throws IOException {
    links.heal();
    cluster.processes().reviveAll();
  }

  private static void join(Future<?> fault) throws IOException, InterruptedException {
    try {
      fault.get();
    } catch (ExecutionException e) {
      throw new IOException("a fault could not be carried out", e.getCause());
    }
  }

  private FaultContext newStrike() {
    Random own = new Random(random.nextLong());
    Duration length = between(LENGTH_MIN_MILLIS, LENGTH_MAX_MILLIS);
    return new FaultContext(cluster, links, own, length, failovers);
  }

  private Duration between(int min, int max) {
    return Duration.ofMillis(min + random.nextInt(max - min + 1));
  }
}
