package io.raftwood.raft;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** A latency histogram with buckets from 0.1 ms to 10 s. Thread-safe; never blocks. */
public final class Durations {
  private static final double[] BOUNDS_SECONDS = {
    0.000_1, 0.000_25, 0.000_5, 0.001, 0.002_5, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 10
  };
  private static final double NANOS_PER_SECOND = 1e9;

  private final AtomicLongArray counts = new AtomicLongArray(BOUNDS_SECONDS.length + 1);
  private final LongAdder nanos = new LongAdder();

  /** Records one duration. */
  public void add(long tookNanos) {
    int at = 0;
    while (at < BOUNDS_SECONDS.length && tookNanos > BOUNDS_SECONDS[at] * NANOS_PER_SECOND) {
      at++;
    }
    counts.incrementAndGet(at);
    nanos.add(tookNanos);
  }

  /** The upper bound of each bucket, in seconds; the last one is infinite. */
  public static double[] boundsSeconds() {
    double[] bounds = new double[BOUNDS_SECONDS.length + 1];
    System.arraycopy(BOUNDS_SECONDS, 0, bounds, 0, BOUNDS_SECONDS.length);
    bounds[BOUNDS_SECONDS.length] = Double.POSITIVE_INFINITY;
    return bounds;
  }

  public long[] counts() {
    long[] now = new long[counts.length()];
    for (int i = 0; i < now.length; i++) {
      now[i] = counts.get(i);
    }
    return now;
  }

  /** The sum of all recorded durations. */
  public double sumSeconds() {
    return nanos.sum() / NANOS_PER_SECOND;
  }
}
