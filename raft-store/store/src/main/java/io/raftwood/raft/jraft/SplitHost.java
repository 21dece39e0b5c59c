package io.raftwood.raft.jraft;

import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.storage.Tablet;

/** The node services that a replica needs when its group splits. Called on the apply thread. */
public interface SplitHost {
  /** For a group that never splits. */
  SplitHost NONE = (parent, split, tablet) -> {};

  /** Keeps the present state of {@code tablet} durably, as the seed of the new group. */
  void seed(String parent, KernelCommand.Split split, Tablet tablet);

  /** Whether this node takes a seed also where it is no founder: as a standby, or in a recovery. */
  default boolean takesEverySeed() {
    return false;
  }

  /**
   * Whether the split that began {@code slotEpoch} has yielded a group with a leader. Until then
   * the parent takes no snapshot: a founder that installed it would skip the split, and have no
   * seed.
   */
  default boolean isFinished(int slotEpoch) {
    return true;
  }

  /** Whether a replica at {@code slotEpoch} may take a snapshot. */
  default boolean allowsSnapshot(int slotEpoch) {
    return isFinished(slotEpoch);
  }
}
