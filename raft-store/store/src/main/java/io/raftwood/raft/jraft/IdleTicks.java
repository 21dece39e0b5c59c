package io.raftwood.raft.jraft;

/** Tells from a replica's applied index how much each of its ticks has to do. For one thread. */
final class IdleTicks {
  private static final int BEFORE_REST = 10;
  private static final int AT_REST_ONE_IN = 5;

  private long appliedBefore = -1;
  private boolean ledBefore;
  private long stillTicks;

  /** What has happened since the tick before. */
  enum Tick {
    /** Entries were applied. */
    BUSY,
    /** None were. */
    STILL,
    /** None were for a while: maintenance that is not urgent can wait. */
    SKIPPED
  }

  /** {@code leads} is whether the replica does; a change of that is news too. */
  Tick next(long applied, boolean leads) {
    boolean still = applied == appliedBefore && leads == ledBefore;
    appliedBefore = applied;
    ledBefore = leads;
    stillTicks = still ? stillTicks + 1 : 0;
    if (stillTicks > BEFORE_REST && stillTicks % AT_REST_ONE_IN != 0) {
      return Tick.SKIPPED;
    }
    return still ? Tick.STILL : Tick.BUSY;
  }
}
