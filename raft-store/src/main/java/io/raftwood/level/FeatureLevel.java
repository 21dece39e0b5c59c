package io.raftwood.level;

/**
 * Which commands, rows and messages a group uses. A build reads all levels up to {@link #NEWEST}.
 * What came later than {@link #FIRST} is written only once the group is at its level, so a node of
 * an older build never meets it.
 *
 * <p>A group's level is replicated state: a command of its own log raises it, and nothing lowers
 * it.
 */
public final class FeatureLevel {
  /** The level of a group that was never raised. */
  public static final int FIRST = 1;

  /** Adds transactions, and stores records in the order of their names. */
  public static final int TRANSACTIONS = 2;

  /** Adds Redis strings and the revocation of node certificates. */
  public static final int REDIS_STRINGS = 3;

  /** Adds Redis hashes, sets, sorted sets and transactions. */
  public static final int REDIS_OBJECTS = 4;

  /** Adds listings by folder, and values of exactly 32 MiB. */
  public static final int FOLDERS = 5;

  /** Adds the other commands of Redis 7.0, databases, metered work, splits and hash tags. */
  public static final int RELEASE_1_0 = 6;

  /**
   * Adds the Sentinel port, retries of plain Redis writes, listings in scripts and transactions,
   * and the {@link LevelLimits#RELEASE_1_1 limits} for backlogs.
   */
  public static final int RELEASE_1_1 = 7;

  /** The highest level that this build knows. */
  public static final int NEWEST = RELEASE_1_1;

  private FeatureLevel() {}
}
