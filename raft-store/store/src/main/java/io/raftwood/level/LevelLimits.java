package io.raftwood.level;

/**
 * The limits and prices of Redis commands that differ between feature levels. They decide outcomes
 * at apply, so those of a released level never change.
 *
 * @param transactionWork the work limit of a large transaction whose log entry carries none
 * @param transactionMemory the limit on what such a transaction holds at a time
 * @param elementsWritten most elements that one command moves, copies, stores or removes
 * @param elementsRead most elements that one command examines
 * @param scriptStepWork the work that a step of a script costs
 * @param chargesOnce whether a transaction pays in full only once for a row or a script's text, and
 *     pays for its writes and copies instead
 * @param removesCheaply whether a removal from a list or sorted set reads each element once, and
 *     rewrites what stays if that is less work
 */
public record LevelLimits(
    long transactionWork,
    long transactionMemory,
    int elementsWritten,
    long elementsRead,
    int scriptStepWork,
    boolean chargesOnce,
    boolean removesCheaply) {
  private static final LevelLimits RELEASE_1_0 =
      new LevelLimits(384L << 20, Long.MAX_VALUE, 100_000, 1_000_000, 32, false, false);

  /** The memory fits a slot of the smallest heap, so it is the same for every node. */
  public static final LevelLimits RELEASE_1_1 =
      new LevelLimits(2L << 30, 256L << 20, 500_000, Long.MAX_VALUE, 16, true, true);

  public static LevelLimits of(int level) {
    return Feature.BACKLOG_LIMITS.isEnabledAt(level) ? RELEASE_1_1 : RELEASE_1_0;
  }

  /**
   * Whether the memory in use has a limit of its own. Only then can the work limit be raised, need
   * garbage not count, and may replies and writes be large.
   */
  public boolean limitsMemory() {
    return transactionMemory != Long.MAX_VALUE;
  }
}
