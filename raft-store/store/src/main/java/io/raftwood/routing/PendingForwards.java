package io.raftwood.routing;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Checks on the forwarded requests that have no reply yet: a host that has died closes no
 * connection. They share one alarm, since setting one wakes the timer's thread. Thread-safe.
 */
@SuppressWarnings("UndefinedEquals") // A future is found by its identity.
final class PendingForwards {
  private static final long PERIOD_MILLIS = 50;

  private final ScheduledExecutorService timer;
  private final Map<CompletableFuture<?>, Runnable> checks = new ConcurrentHashMap<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  PendingForwards(ScheduledExecutorService timer) {
    this.timer = timer;
  }

  /** Runs {@code check} on the timer again and again, until {@code reply} is complete. */
  void add(CompletableFuture<?> reply, Runnable check) {
    checks.put(reply, check);
    reply.whenComplete((done, failure) -> checks.remove(reply));
    schedule();
  }

  private void schedule() {
    if (scheduled.compareAndSet(false, true)) {
      var unused = timer.schedule(this::checkAll, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void checkAll() {
    scheduled.set(false);
    if (!checks.isEmpty()) {
      schedule();
      checks.values().forEach(Runnable::run);
    }
  }
}
