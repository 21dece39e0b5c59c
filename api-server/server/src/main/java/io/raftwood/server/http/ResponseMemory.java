package io.raftwood.server.http;

import io.raftwood.memory.ByteBudget;
import io.raftwood.server.client.Reservation;

/**
 * One response's share of the response budget, held until the client has read it. Otherwise a few
 * slow readers of large values would fill the heap. Confined to the request's I/O thread.
 */
final class ResponseMemory {
  /** Responses up to this size are not charged to the budget. */
  private static final int FREE_BYTES = 16 << 10;

  private final ByteBudget budget;
  private final Reservation work;
  private long held;
  private long missing;

  /** Takes from {@code budget}, which is for responses alone. */
  ResponseMemory(ByteBudget budget) {
    this.budget = budget;
    this.work = new Reservation(budget);
  }

  /** The request's working memory, held until its response is ready. */
  Reservation work() {
    return work;
  }

  /** Reserves {@code bytes} for a response; on failure, {@link #isMissing} becomes true. */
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
   * Reserves {@code bytes}, even beyond the budget, for a response that cannot be produced again.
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

  /** Whether a response was discarded because the budget was exhausted. */
  boolean isMissing() {
    return missing > 0;
  }

  /** Whether the discarded response would fit now. True only once: the caller retries the read. */
  boolean hasCome() {
    if (missing == 0 || !budget.hasCapacity(missing)) {
      return false;
    }
    missing = 0;
    return true;
  }

  /** Called when the client has read the response or disconnected. */
  void release() {
    work.close();
    budget.release(held);
    held = 0;
  }
}
