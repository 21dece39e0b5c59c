package io.raftwood.raft.machine;

import java.util.function.LongSupplier;

/**
 * The clock of one query. What has expired is decided by the replicated time of the rows alone, so
 * a record that one reply called expired never comes back in a later one. That time stands still
 * between two entries; the leader's clock does not. A reply that shows a record which has expired
 * by the leader's clock is {@link #isOutdated outdated}, and must not be given to a linearizable or
 * lease read. For one thread.
 */
public final class QueryClock {
  /** For the leader's clock if it plays no part: at apply, and in local reads. */
  public static final LongSupplier APPLIED_ONLY = () -> 0;

  /** For the leader's clock if it is not known: any record with an expiry may have ended. */
  public static final long UNKNOWN = Long.MAX_VALUE;

  private final long appliedMillis;
  private final LongSupplier leaderMillis;
  private long presentMillis = -1;
  private boolean outdated;
  private boolean ofEntry;

  /**
   * A clock for rows whose replicated time is {@code appliedMillis}.
   *
   * @param leaderMillis asked once, and only if the query meets a live record with an expiry
   */
  public QueryClock(long appliedMillis, LongSupplier leaderMillis) {
    this.appliedMillis = appliedMillis;
    this.leaderMillis = leaderMillis;
  }

  /** The clock of a read that is part of a log entry, and so runs on every replica. */
  public static QueryClock ofEntry(long appliedMillis) {
    QueryClock clock = new QueryClock(appliedMillis, APPLIED_ONLY);
    clock.ofEntry = true;
    return clock;
  }

  public boolean isOfEntry() {
    return ofEntry;
  }

  /** The replicated time of the rows. */
  public long appliedMillis() {
    return appliedMillis;
  }

  /** Whether a record that ends at {@code expiryMillis} exists; 0 = it never ends. */
  public boolean isLive(long expiryMillis) {
    if (expiryMillis == 0 || expiryMillis <= appliedMillis) {
      return expiryMillis == 0;
    }
    outdated |= expiryMillis <= presentMillis();
    return true;
  }

  /** How long a live record that ends at {@code expiryMillis} has left; at least 1. */
  public long millisLeft(long expiryMillis) {
    long present = presentMillis();
    return expiryMillis - (present < expiryMillis ? present : appliedMillis);
  }

  /** The leader's clock if it is known and plays a part, else the replicated time. */
  public long nowMillis() {
    return presentMillis() == UNKNOWN ? appliedMillis : presentMillis();
  }

  /** Whether {@link #isLive} has accepted a record that has expired by the leader's clock. */
  public boolean isOutdated() {
    return outdated;
  }

  /** The later of the replicated time and the leader's clock, which may be {@link #UNKNOWN}. */
  public long presentMillis() {
    if (presentMillis < 0) {
      presentMillis = Math.max(appliedMillis, leaderMillis.getAsLong());
    }
    return presentMillis;
  }
}
