package io.raftwood.redis.eviction;

import io.raftwood.kv.DatabaseLimit;

/**
 * How much of a database's excess one group evicts. Shares go by size, so that keys reach about the
 * same age in all groups. Not thread-safe.
 */
final class EvictionShare {
  /** After so many rounds in which the other groups have not shrunk, this one takes on more. */
  private static final int STALLED_ROUNDS = 10;

  private final DatabaseLimit limit;
  private long target;
  private long othersLeast;
  private int patience;
  private long owed;

  EvictionShare(DatabaseLimit limit) {
    this.limit = limit;
  }

  /** The bytes to evict in this round, of a group's {@code own} among the {@code total}. */
  long next(long own, long keys, long total) {
    long excess = total - limit.bytes();
    if (excess <= 0 || keys == 0) {
      patience = 0;
      return 0;
    }
    // A large excess is divided once: a small group is done first, and would then be emptied.
    if (patience == 0 || !limit.isFullAt(total)) {
      target = (long) ((double) limit.bytes() * own / total);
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
