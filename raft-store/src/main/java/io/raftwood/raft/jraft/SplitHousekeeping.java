package io.raftwood.raft.jraft;

import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.Ownership;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker.Cleanup;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.storage.TabletClosedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * A replica's work before and after a split: the leader proposes the pages of the {@linkplain
 * Housekeeper#isBulk bulk housekeepers}, and every replica frees the space of what was trimmed. Run
 * by the ticker.
 */
final class SplitHousekeeping {
  private static final Duration PROPOSAL_TIME = Duration.ofSeconds(5);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private final ReplicaSpec spec;
  private final ReplicaState state;
  private final Housekeepers keepers;
  private final LongConsumer runAgain;
  private CompletableFuture<Void> freeing = CompletableFuture.completedFuture(null);

  /** Whether the rows were deleted here; a copy of a trimmed group needs no compaction. */
  private boolean trimmedHere;

  private Deadline nextAttempt = Deadline.after(Duration.ZERO);
  private volatile SlotRange slotsOnDisk;

  /** {@code runAgain} has {@link #run} called after so many nanoseconds. */
  SplitHousekeeping(
      ReplicaSpec spec, ReplicaState state, ContainedExceptions contained, LongConsumer runAgain) {
    this.spec = spec;
    this.state = state;
    this.runAgain = runAgain;
    keepers =
        new Housekeepers(
            spec.housekeepers().stream().filter(Housekeeper::isBulk).toList(),
            contained,
            System::nanoTime);
    Ownership own = state.ownership();
    slotsOnDisk = own.isPreparing() || state.isSettled() ? own.slots() : SlotRange.ALL;
  }

  /** Whether tablet and snapshot have let go of the other half. */
  boolean hasFreed() {
    return !state.ownership().hasSplit() || slotsOnDisk.equals(state.ownership().slots());
  }

  void run(JRaftGroup group) {
    Ownership own = state.ownership();
    int epoch = own.epoch();
    if (group.leads()) {
      try {
        keepers.propose(
            state.tablet(),
            state.applied().clockMillis(),
            page -> propose(group, page.routedBy(epoch)));
      } catch (TabletClosedException e) {
        // A snapshot is being installed, so this replica leads no longer.
      }
    }
    trimmedHere = !hasFreed() && (trimmedHere || !state.isSettled());
    if (!hasFreed() && freeing.isDone() && nextAttempt.passed() && mayFree(epoch)) {
      nextAttempt = Deadline.after(RETRY_PAUSE);
      // JRaft lets go of the log only at the second snapshot.
      freeing =
          group
              .freeSpace(trimmedHere ? Cleanup.COMPLETE : Cleanup.THOROUGH)
              .thenCompose(first -> group.freeSpace(Cleanup.THOROUGH))
              .thenRun(() -> slotsOnDisk = own.slots());
    }
  }

  private boolean mayFree(int epoch) {
    return spec.splits().isFinished(epoch)
        && spec.room().here().get() != DiskSpace.EXHAUSTED
        && state.isSettled();
  }

  /** A pause of half a page's time leaves a third of the apply thread to clients. */
  private CompletableFuture<Committed> propose(JRaftGroup group, Command page) {
    long began = System.nanoTime();
    CompletableFuture<Committed> applied = group.propose(page, Deadline.after(PROPOSAL_TIME));
    applied.thenRun(() -> runAgain.accept((System.nanoTime() - began) / 2));
    return applied;
  }
}
