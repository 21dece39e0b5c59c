package io.raftwood.raft.queue;

import io.raftwood.raft.Deadline;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Which large commands of a group may be proposed: one at a time, for each takes several times its
 * size of memory on all replicas, and only with time enough. Thread-safe.
 */
final class LargeCommandThrottle {
  private static final int LARGE_BYTES = 1 << 20;

  /** What one takes before any was measured: 20 MB a second. */
  private static final double FIRST_NANOS_PER_BYTE = 50;

  /** None is refused that has this much time left, however long the last one took. */
  private static final long NANOS_MAX = 5_000_000_000L;

  private final AtomicInteger inFlight = new AtomicInteger();
  private volatile boolean lastFilledItsEntry;
  private volatile double nanosPerByte = FIRST_NANOS_PER_BYTE;

  static boolean isLarge(long bytes) {
    return bytes > LARGE_BYTES;
  }

  /** Whether a command of so many bytes must wait for another one. */
  boolean waits(long bytes) {
    return isLarge(bytes) && inFlight.get() > 0;
  }

  /** Whether a command of so many bytes lets shorter ones go first. */
  boolean yields(long bytes) {
    return bytes > ProposalQueue.BYTES_PER_ENTRY && (lastFilledItsEntry || waits(bytes));
  }

  /**
   * Whether a command will be applied in time, as it seems from the last one: an outcome that
   * nobody knows is worse than a refusal.
   */
  boolean lasts(long bytes, Deadline deadline) {
    long expected = isLarge(bytes) ? Math.min((long) (nanosPerByte * bytes), NANOS_MAX) : 0;
    return deadline.remainingNanos() > expected;
  }

  /** A command of so many bytes was proposed. */
  void proposed(long bytes) {
    lastFilledItsEntry = bytes > ProposalQueue.BYTES_PER_ENTRY;
    if (isLarge(bytes)) {
      inFlight.incrementAndGet();
    }
  }

  /** It has an outcome, after {@code nanos}. */
  void answered(long bytes, long nanos) {
    if (isLarge(bytes)) {
      nanosPerByte = (double) nanos / bytes;
      inFlight.decrementAndGet();
    }
  }
}
