package io.raftwood.raft.machine;

import io.raftwood.raft.WorkAccount;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The work that the prefetches of one entry, of one call of a script, or of one database's purge
 * may do. Thread-safe.
 */
final class PrefetchBudget {
  private static final long LONG_RUN_MAX = 2 << 20;

  /** Some thirty rows: enough to bring the blocks of a key into the cache. */
  private static final long SHORT_RUN_MAX = 8 << 10;

  /** The real commands may be refused long before their last part. */
  private final AtomicLong left = new AtomicLong(WorkAccount.COMMAND_MAX / 4);

  /**
   * For work beyond that of short runs. A prefetch does not see the commands before it: each {@code
   * LREM} of a transaction that empties a queue would pass all elements that those have removed.
   */
  private final AtomicLong leftForLongRuns = new AtomicLong(2 * LONG_RUN_MAX);

  boolean isSpent() {
    return left.get() <= 0;
  }

  WorkAccount nextAccount() {
    return WorkAccount.of(leftForLongRuns.get() > 0 ? LONG_RUN_MAX : SHORT_RUN_MAX);
  }

  void charge(WorkAccount account) {
    long spent = Math.min(LONG_RUN_MAX, account.spent());
    left.addAndGet(-spent);
    leftForLongRuns.addAndGet(-Math.max(0, spent - SHORT_RUN_MAX));
  }
}
