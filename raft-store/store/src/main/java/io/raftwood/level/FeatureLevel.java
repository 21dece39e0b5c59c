package io.raftwood.level;

/**
 * Which commands, rows and messages a group uses. A build reads all levels up to {@link #NEWEST}.
 * What came later than {@link #FIRST} is written only once the group is at its level, so a node of
 * an older build never meets it.
 *
 * <p>A group's level is replicated state: a command of its own log raises it, and nothing lowers
 * it. {@link Feature} lists what each level changes.
 */
public final class FeatureLevel {
  /** The level of a group that was never raised. */
  public static final int FIRST = 1;

  public static final int RELEASE_1_0 = 6;
  public static final int RELEASE_1_1 = 7;
  public static final int RELEASE_1_2 = 8;
  public static final int RELEASE_1_3 = 9;

  /** The highest level that this build knows. */
  public static final int NEWEST = RELEASE_1_3;

  private FeatureLevel() {}
}
