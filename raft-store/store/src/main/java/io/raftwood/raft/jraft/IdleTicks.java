package io.raftwood.raft.jraft;

/** Tells from a replica's applied index how much each of its ticks has to do. For one thread. */
final class IdleTicks {
  private static final int BEFORE_REST = 10;
  private static final int AT_REST_ONE_IN = 5;

  private long appliedBefore = -1;
  private long followedStill;

  /** What has happened since the tick before. */
  enum Tick {
    /** Entries were applied. */
    BUSY,
    /** None were. */
    STILL,
    /** None were for a while, and the replica follows: its maintenance can wait. */
    SKIPPED
  }

  Tick next(long applied, boolean leads) {
    boolean still = applied == appliedBefore;
    appliedBefore = applied;
    followedStill = still && !leads ? followedStill + 1 : 0;
    if (followedStill > BEFORE_REST && followedStill % AT_REST_ONE_IN != 0) {
      return Tick.SKIPPED;
    }
    return still ? Tick.STILL : Tick.BUSY;
  }
}
