package io.raftwood.raft.jraft.snapshot;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The rate limiter of snapshot transfers; idle time earns no credit. It also bounds their memory.
 * Thread-safe.
 */
public final class RateLimiter {
  /** One for each transfer that has several large pieces in flight; others have one small one. */
  final Semaphore windows = new Semaphore(2);

  private final LongSupplier nanoClock;
  private long freeNanos;

  public RateLimiter(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    freeNanos = nanoClock.getAsLong();
  }

  /** Reserves the time that {@code bytes} take; returns the nanoseconds until it begins. */
  synchronized long reserve(int bytes, long bytesPerSecond) {
    long now = nanoClock.getAsLong();
    long wait = Math.max(0, freeNanos - now);
    freeNanos = now + wait + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
    return wait;
  }
}
