package io.raftwood.server.http;

import io.raftwood.server.client.ByteBudget;
import io.raftwood.server.client.Reservation;

/**
 * What an answer has of the memory for answers, until its client has taken it: else a few who ask
 * for long values and read slowly fill the heap. Confined to the request's I/O thread.
 */
final class ResponseMemory {
  /** Up to here an answer's memory is not worth counting. */
  private static final int FREE_BYTES = 16 << 10;

  private final ByteBudget budget;
  private final Reservation work;
  private long held;
  private long missing;

  /** Takes from {@code budget}, which is for answers alone. */
  ResponseMemory(ByteBudget budget) {
    this.budget = budget;
    this.work = new Reservation(budget);
  }

  /** What the request holds until its answer is there. */
  Reservation work() {
    return work;
  }

  /** Whether there was room for an answer of {@code bytes}; else it is {@link #isMissing}. */
  boolean take(long bytes) {
    work.release();
    if (bytes > FREE_BYTES) {
      if (!budget.tryAcquireLarge(bytes)) {
        missing = bytes;
        return false;
      }
      held = bytes;
    }
    missing = 0;
    return true;
  }

  /**
   * Takes room for an answer of {@code bytes} that cannot be read again, even if there is none.
   * False if the heap is in danger: then the connection has to be closed.
   */
  boolean insist(long bytes) {
    work.release();
    missing = 0;
    if (bytes > FREE_BYTES) {
      budget.acquire(bytes);
      held = bytes;
    }
    return held == 0 || !budget.isOverdrawn();
  }

  /** Whether an answer was given up for want of room. */
  boolean isMissing() {
    return missing > 0;
  }

  /** Whether there is room now for the answer that was given up: once, then it is asked for. */
  boolean hasCome() {
    if (missing == 0 || !budget.hasCapacity(missing)) {
      return false;
    }
    missing = 0;
    return true;
  }

  /** The client has taken the answer, or has gone. */
  void release() {
    work.close();
    budget.release(held);
    held = 0;
  }
}
