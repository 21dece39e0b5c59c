package io.raftwood.server.http.top;

import io.raftwood.admin.LimitAdmin;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.redis.store.GroupStore;
import io.raftwood.server.client.Reservation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A node's scans of sizes. A scan advances by one turn for each poll, so it stops when its client
 * does. The turns of all scans run one after another, with pauses between them. Thread-safe.
 */
public final class SizeScans {
  static final int SCANS_MAX = 16;
  static final Duration IDLE_MAX = Duration.ofSeconds(30);

  private static final Duration TURN = Duration.ofMillis(50);

  /** A pause is this many times its turn: a slow disk or a busy cluster slows the scan down. */
  private static final int PAUSE_FACTOR = 3;

  /** A turn that has waited for an election must not use up the next poll's timeout. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

  private final Function<SizeScan.Job, SizeScan> opener;
  private final LongSupplier nanoClock;
  private final LongFunction<Executor> afterNanos;
  private final Map<SizeScan.Job, Open> open = new HashMap<>();
  private CompletableFuture<Void> rested = CompletableFuture.completedFuture(null);

  private record Open(SizeScan scan, long polledNanos) {}

  /**
   * Scans of the keys in {@code store} and of tables and trees, which hold their names in {@code
   * memory}.
   */
  public SizeScans(
      GroupStore store, Supplier<Bundle> bundles, LimitAdmin databases, ByteBudget memory) {
    this(
        job -> new SizeScan(job, store, bundles, databases::sizes, new Reservation(memory)),
        System::nanoTime,
        nanos -> CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run));
  }

  SizeScans(
      Function<SizeScan.Job, SizeScan> opener,
      LongSupplier nanoClock,
      LongFunction<Executor> afterNanos) {
    this.opener = opener;
    this.nanoClock = nanoClock;
    this.afterNanos = afterNanos;
  }

  /** Gives {@code job} a turn, at whose end {@code view} may look at it. Starts an unknown job. */
  synchronized <T> CompletableFuture<T> advance(
      SizeScan.Job job, RequestOptions options, Function<SizeScan, T> view) {
    CompletableFuture<Long> begun = rested.thenApply(ready -> nanoClock.getAsLong());
    CompletableFuture<T> turn =
        begun.thenComposeAsync(
            start -> turn(job, start, options).thenApply(view), options.executor());
    rested =
        turn.handle((seen, failure) -> nanoClock.getAsLong() - begun.join())
            .thenCompose(this::pause);
    return turn;
  }

  private CompletableFuture<Void> pause(long turnNanos) {
    return CompletableFuture.runAsync(
        () -> {}, afterNanos.apply(Math.min(PAUSE_FACTOR * turnNanos, PAUSE_MAX.toNanos())));
  }

  private CompletableFuture<SizeScan> turn(SizeScan.Job job, long start, RequestOptions options) {
    if (options.deadline().passed()) {
      throw new OverloadedException("timed out behind other scans");
    }
    SizeScan scan = poll(job, start);
    return StepLoop.run(() ->
            scan.step(options)
                .thenApply(
                    stepped -> !scan.isDone() && nanoClock.getAsLong() - start < TURN.toNanos()))
        .whenComplete((ended, failure) -> {
          if (scan.isDone()) {
            drop(job, start);
          } else {
            afterNanos.apply(IDLE_MAX.toNanos()).execute(() -> drop(job, start));
          }
        })
        .thenApply(ended -> scan);
  }

  private synchronized SizeScan poll(SizeScan.Job job, long now) {
    Open known = open.get(job);
    if (known == null && open.size() == SCANS_MAX) {
      throw new OverloadedException(SCANS_MAX + " scans of sizes are in progress");
    }
    SizeScan scan = known == null ? opener.apply(job) : known.scan;
    open.put(job, new Open(scan, now));
    return scan;
  }

  /** Forgets {@code job}, unless it was polled again after {@code polledNanos}. */
  private synchronized void drop(SizeScan.Job job, long polledNanos) {
    if (open.containsKey(job) && open.get(job).polledNanos == polledNanos) {
      open.remove(job).scan.close();
    }
  }
}
