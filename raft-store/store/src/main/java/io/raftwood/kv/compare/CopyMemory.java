package io.raftwood.kv.compare;

import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.failure.OverloadedException;

/**
 * One comparison's share of the memory budget for large copies: it keeps one copy while it waits
 * for the other. Thread-safe.
 */
final class CopyMemory {

  private static final int FREE_BYTES = 16 << 10;

  private final ByteBudget budget;
  private long held;
  private boolean refused;
  private boolean released;

  CopyMemory(ByteBudget budget) {
    this.budget = budget;
  }

  /**
   * Reserves memory for two copies of {@code bytes}.
   *
   * @throws OverloadedException when the budget is exhausted, now or earlier
   */
  synchronized void reserve(int bytes) {
    long more = 2L * bytes - held;
    if (bytes > FREE_BYTES && more > 0 && !refused) {
      refused = released || !budget.tryAcquireLarge(more);
      held += refused ? 0 : more;
    }
    if (refused) {
      throw refusal();
    }
  }

  /** Whether a reservation failed; nothing more may be read then. */
  synchronized boolean isRefused() {
    return refused;
  }

  static OverloadedException refusal() {
    return new OverloadedException("too many long values are being compared");
  }

  /** The comparison has ended; a copy may still arrive. */
  synchronized void release() {
    budget.release(held);
    held = 0;
    released = true;
  }
}
