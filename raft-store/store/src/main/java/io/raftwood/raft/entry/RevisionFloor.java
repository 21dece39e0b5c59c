package io.raftwood.raft.entry;

/**
 * Where revisions go on when later ones may have been issued, and are lost. No group applies a
 * million commands a second for long, so none has reached the wall clock in microseconds.
 */
public final class RevisionFloor {
  /** A clock in the year 2096 or later is wrong, and would use up the 52 bits of revisions. */
  private static final long CLOCK_MILLIS_MAX = 4_000_000_000_000L;

  /** The commands that are taken to be lost if the clock is wrong. */
  private static final long MARGIN = 1L << 32;

  private RevisionFloor() {}

  /** A revision beyond all that can have followed {@code known}, the highest that is not lost. */
  public static long beyond(long known, long wallMillis) {
    boolean plausible = wallMillis > known / 1000 && wallMillis < CLOCK_MILLIS_MAX;
    return plausible ? wallMillis * 1000 : known + MARGIN;
  }
}
