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
  public static final int RELEASE_2_0 = 10;

  /**
   * The level of the release before this one. A group below it replays its log and is raised, but
   * serves no client, so only code that applies entries or reads rows meets a lower level.
   */
  public static final int OLDEST_SERVED = RELEASE_1_3;

  /** The release whose newest level is {@link #OLDEST_SERVED}. */
  public static final String PREVIOUS_RELEASE = "1.3.0";

  /** The highest level that this build knows. */
  public static final int NEWEST = RELEASE_2_0;

  private FeatureLevel() {}
}
