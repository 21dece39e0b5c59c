package io.raftwood.concurrent;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A periodic task that runs at multiples of its period. All such tasks of a process share their
 * wake-ups, while with fixed delays each would drift to a moment of its own.
 */
public final class Ticks implements Runnable {
  /** Differs between processes, so that nodes on one machine do not act at the same moments. */
  private static final long ORIGIN = System.nanoTime() - ThreadLocalRandom.current().nextInt();

  private final Runnable task;
  private final long gapNanos;
  private final LongSupplier nanoClock;
  private long endedNanos;

  Ticks(long periodNanos, Runnable task, LongSupplier nanoClock) {
    this.task = task;
    this.nanoClock = nanoClock;
    gapNanos = periodNanos / 2;
    endedNanos = nanoClock.getAsLong() - gapNanos;
  }

  /** Runs {@code task} every {@code millis}; first after half to one and a half of that time. */
  public static ScheduledFuture<?> every(
      ScheduledExecutorService thread, long millis, Runnable task) {
    long period = TimeUnit.MILLISECONDS.toNanos(millis);
    long first = period / 2 + Math.floorMod(ORIGIN - System.nanoTime() - period / 2, period);
    return thread.scheduleAtFixedRate(
        new Ticks(period, task, System::nanoTime), first, period, TimeUnit.NANOSECONDS);
  }

  /** Leaves out the runs with which a fixed rate makes up for a pause: some tasks count theirs. */
  @Override
  public void run() {
    if (nanoClock.getAsLong() - endedNanos >= gapNanos) {
      task.run();
      endedNanos = nanoClock.getAsLong();
    }
  }
}
