package io.raftwood.raft;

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

  /** The highest level that this build knows. */
  public static final int NEWEST = 6;

  private FeatureLevel() {}
}
