package io.raftwood.server.redis.connection;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decides which requests of a client wait until all I/O threads have read their sockets. That wakes
 * each thread, so a busy client pays for it only while its connections begin to subscribe. Times
 * are those of {@link System#nanoTime}. Thread-safe; a race allows a few more.
 */
final class BarrierAllowance {
  static final int PER_SECOND = 32;

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final AtomicInteger left = new AtomicInteger();
  private volatile long refillNanos;
  private volatile long unlimitedUntilNanos;

  BarrierAllowance(long now) {
    refillNanos = now;
    unlimitedUntilNanos = now;
  }

  /** Notes a subscription command on a connection that was not known to send any. */
  void newSubscriber(long now) {
    unlimitedUntilNanos = now + SubscriptionRequests.RECENT_NANOS;
  }

  boolean tryTake(long now) {
    if (now - refillNanos >= 0) {
      refillNanos = now + SECOND;
      left.set(PER_SECOND);
    }
    return now - unlimitedUntilNanos < 0 || left.get() > 0 && left.getAndDecrement() > 0;
  }
}
