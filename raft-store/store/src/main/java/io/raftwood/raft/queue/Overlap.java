package io.raftwood.raft.queue;

import java.util.function.LongSupplier;

/**
 * When a batch's time is mostly distance, waiting for the one in flight costs more than another
 * batch does. Batches then overlap, evenly spaced (decision 53). Guarded by its {@link BatchDelay},
 * except for {@link #isOn}.
 */
public final class Overlap {
  /** From this round-trip time on, batches may overlap. No link within a host or rack has it. */
  public static final long DISTANT_NANOS = 2_000_000;

  /** The most batches in one round trip, unless they are full. */
  static final int BATCHES_PER_ROUND_TRIP = 8;

  /** About twice the CPU time that an entry costs a group. */
  private static final long GAP_NANOS_MIN = 1_000_000;

  /** A batch that takes more round trips waits for disks or CPUs, which more batches would load. */
  private static final int ROUND_TRIPS_MAX = 4;

  private final LongSupplier distanceNanos;
  private volatile long lastBatchNanos;
  private long gapEndsNanos;

  Overlap(LongSupplier distanceNanos, long nowNanos) {
    this.distanceNanos = distanceNanos;
    gapEndsNanos = nowNanos;
  }

  long distanceNanos() {
    return distanceNanos.getAsLong();
  }

  boolean isOn() {
    long distance = distanceNanos();
    return distance >= DISTANT_NANOS && lastBatchNanos <= ROUND_TRIPS_MAX * distance;
  }

  /** The earliest time for the next batch. */
  long gapEndsNanos() {
    return gapEndsNanos;
  }

  void leaves(long nowNanos) {
    gapEndsNanos = nowNanos + Math.max(GAP_NANOS_MIN, distanceNanos() / BATCHES_PER_ROUND_TRIP);
  }

  /** A batch has got its reply after {@code nanos}. */
  void replied(long nanos) {
    lastBatchNanos = nanos;
  }
}
