package io.raftwood.raft.jraft;

import io.raftwood.raft.apply.ReplicaState;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Which of a replica's periodic tasks run at a tick, and which commits a resting group announces.
 */
final class Maintenance {
  /** Enough for a founding. In a longer burst each entry brings the commit of the one before. */
  private static final int NOTICES_PER_BURST = 16;

  private final ReplicaState state;
  private final JRaftNodeHandle handle;
  private final Housekeeping housekeeping;
  private final SplitHousekeeping splits;
  private final GroupDistance distance;
  private final boolean rests;
  private final IdleTicks idle = new IdleTicks();
  private final AtomicInteger noticesLeft = new AtomicInteger(NOTICES_PER_BURST);

  /** See {@link JRaftGroupSettings#rests}. */
  Maintenance(
      ReplicaState state,
      JRaftNodeHandle handle,
      Housekeeping housekeeping,
      SplitHousekeeping splits,
      GroupDistance distance,
      boolean rests) {
    this.state = state;
    this.handle = handle;
    this.housekeeping = housekeeping;
    this.splits = splits;
    this.distance = distance;
    this.rests = rests;
  }

  /** Entries were applied; on the apply thread. */
  void applied() {
    if (rests && noticesLeft.get() > 0) {
      noticesLeft.decrementAndGet();
      handle.node().announce(state.applied().index());
    }
  }

  /** On the ticker; does not block. */
  void tick(JRaftGroup group) {
    boolean leads = group.leads();
    long applied = state.applied().index();
    IdleTicks.Tick now = idle.next(applied, leads);
    if (rests && now == IdleTicks.Tick.STILL) {
      noticesLeft.set(NOTICES_PER_BURST);
      handle.node().announce(applied);
    }
    boolean all = now != IdleTicks.Tick.SKIPPED;
    if (all || leads) {
      group.time().tick();
      handle.node().watchElections();
    }
    // Clients of a data group wait for the events of keys that expire.
    if (all || (leads && !rests)) {
      housekeeping.run(group);
    }
    if (all) {
      distance.update(handle.node());
      group.snapshots().tick();
      splits.run(group);
      group.stalled.look(handle.durableIndex());
    }
  }
}
