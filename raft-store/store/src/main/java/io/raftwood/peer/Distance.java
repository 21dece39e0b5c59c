package io.raftwood.peer;

import java.util.concurrent.TimeUnit;

/**
 * The network's round-trip time to one peer: the shortest of the recent requests, since load and
 * disks delay only some of them. Thread-safe.
 */
final class Distance {
  /** A node reports twice a second, and so has 30 samples in each period. */
  static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** A peer that has not replied for so long is down, and no longer near. */
  static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private volatile long sampledNanos;
  private long periodBeganNanos;
  private long leastOfPeriod = Long.MAX_VALUE;
  private volatile long nanos;

  /** A request that was sent at {@code sentNanos} has got its reply at {@code nowNanos}. */
  synchronized void sample(long sentNanos, long nowNanos) {
    sampledNanos = nowNanos;
    long took = nowNanos - sentNanos;
    if (leastOfPeriod == Long.MAX_VALUE || nowNanos - periodBeganNanos >= PERIOD_NANOS) {
      nanos = Math.min(took, leastOfPeriod);
      periodBeganNanos = nowNanos;
      leastOfPeriod = took;
    } else if (took < leastOfPeriod) {
      leastOfPeriod = took;
      nanos = Math.min(took, nanos);
    }
  }

  /** The minimum of this period and the one before; 0 without a recent sample. */
  long nanos(long nowNanos) {
    return nowNanos - sampledNanos < SILENCE_NANOS ? nanos : 0;
  }

  /** Whether no sample is of this period or the one before. */
  boolean isOutdated(long nowNanos) {
    return nowNanos - sampledNanos >= 2 * PERIOD_NANOS;
  }
}
