package io.raftwood.redis.eviction;

import io.raftwood.kv.redis.DatabaseLimit;

/**
 * How much of a database's excess one group evicts. It is for the groups with the oldest keys, and
 * their shares go by size. Not thread-safe.
 */
final class EvictionShare {
  /** After so many rounds in which the other groups have not shrunk, this one takes on more. */
  private static final int STALLED_ROUNDS = 10;

  /** So many rounds let the other groups draw their first samples. */
  private static final int FIRST_ROUNDS = 3;

  /** While writers wait, older groups that do not shrink the database are awaited for so long. */
  private static final long OVERDUE_MILLIS = 2000;

  /** Spared groups that change by less than this fraction are taken to be the same ones. */
  private static final int SPARED_DRIFT = 16;

  private final DatabaseLimit limit;
  private long target;
  private long othersLeast;
  private int patience;
  private long owed;
  private long sparedBefore;
  private int undecidedRounds;
  private long totalLeast = Long.MAX_VALUE;
  private long shrunkAt;
  private boolean overdue;

  EvictionShare(DatabaseLimit limit) {
    this.limit = limit;
  }

  /** Whether ages have to be ignored until there is room. To be asked in each round. */
  boolean isOverdue(long total, long nowMillis) {
    boolean full = limit.isFullAt(total);
    if (!full || total < totalLeast) {
      shrunkAt = nowMillis;
      totalLeast = full ? total : Long.MAX_VALUE;
    }
    overdue = full && (overdue || nowMillis - shrunkAt >= OVERDUE_MILLIS);
    return overdue;
  }

  /** The bytes to evict in this round, of its {@code own} keys' among the {@code total}. */
  long next(long own, long keys, long total, UsageBoard.Rivals rivals) {
    long excess = total - limit.bytes();
    if (excess <= 0 || keys == 0) {
      patience = 0;
      return 0;
    }
    if (rivals.undecided() && undecidedRounds < FIRST_ROUNDS) {
      undecidedRounds++;
      return 0;
    }
    long spared = rivals.sparedBytes();
    // A large excess is divided once: a small group is done first, and would then be emptied.
    boolean othersSpared = Math.abs(spared - sparedBefore) > sparedBefore / SPARED_DRIFT;
    if (patience == 0 || !limit.isFullAt(total) || othersSpared) {
      target =
          (long) ((double) Math.max(0, limit.bytes() - spared) * own / Math.max(1, total - spared));
      sparedBefore = spared;
      othersLeast = Long.MAX_VALUE;
    }
    patience = total - own < othersLeast ? STALLED_ROUNDS : patience - 1;
    othersLeast = Math.min(othersLeast, total - own);
    long share = Math.min(excess, Math.max(0, own - target));
    // Shares below one key add up: a group with a few keys would otherwise lose one each round.
    owed += share;
    if (owed < Math.min(excess, own / keys)) {
      return 0;
    }
    owed = 0;
    return share;
  }
}
