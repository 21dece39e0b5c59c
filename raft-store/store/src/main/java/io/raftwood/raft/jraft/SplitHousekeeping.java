package io.raftwood.raft.jraft;

import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker.Cleanup;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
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

  /** A trim writes tombstones, a memtable of them at a time, before it frees anything. */
  private static final long TRIM_SPACE_BYTES = 16 << 20;

  /** The steps of freeing the other half's space, in their order. */
  private enum Stage {
    /** Records on disk that the space is not free yet, in case of a restart. */
    MARK,
    BEGIN,
    COMPACT,
    /** Frees the space that the snapshot and the log still hold. */
    RELEASE
  }

  private final ReplicaSpec spec;
  private final ReplicaState state;
  private final Housekeepers keepers;
  private final LongConsumer runAgain;
  private CompletableFuture<Void> freeing = CompletableFuture.completedFuture(null);

  /** Whether the rows were deleted here; a copy of a trimmed group needs no compaction. */
  private boolean trimmedHere;

  private volatile Stage stage = Stage.MARK;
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
            state.disk(),
            System::nanoTime);
    Ownership own = state.ownership();
    trimmedHere = spec.directory().isTrimming();
    boolean freed = own.isPreparing() || state.isSettled() && !trimmedHere;
    slotsOnDisk = freed ? own.slots() : SlotRange.ALL;
  }

  /** Whether tablet and snapshot have let go of the other half. */
  boolean hasFreed() {
    return !state.ownership().hasSplit() || slotsOnDisk.equals(state.ownership().slots());
  }

  void run(JRaftGroup group) {
    Ownership own = state.ownership();
    int epoch = own.epoch();
    if (group.leads() && !trimAwaitsSpace(group)) {
      try {
        keepers.propose(
            state.tablet(),
            state.applied().clockMillis(),
            (keeper, page) -> propose(group, page.routedBy(epoch)));
      } catch (TabletClosedException e) {
        // A snapshot is being installed, so this replica leads no longer.
      }
    }
    trimmedHere = !hasFreed() && (trimmedHere || !state.isSettled());
    if (freeing.isDone() && !hasFreed()) {
      advance(group, own);
    }
  }

  private void advance(JRaftGroup group, Ownership own) {
    if (freeing.isCompletedExceptionally()) {
      freeing = CompletableFuture.completedFuture(null);
      nextAttempt = Deadline.after(RETRY_PAUSE);
    } else if (stage == Stage.MARK) {
      stage = Stage.BEGIN;
      freeing = trimmedHere ? mark(group, true) : freeing;
    } else if (!state.isSettled()) {
      stage = Stage.BEGIN; // also for a second split before the first one's space is free
    } else if (nextAttempt.passed() && mayFree(group, own.epoch())) {
      freeing = free(group, own.slots());
    }
  }

  private boolean trimAwaitsSpace(JRaftGroup group) {
    boolean waits =
        spec.tablets().freeBytes() < TRIM_SPACE_BYTES && !hasFreed() && !state.isSettled();
    if (waits) {
      group.snapshots().reclaims().noteWaiting();
    }
    return waits;
  }

  private boolean mayFree(JRaftGroup group, int epoch) {
    return spec.splits().isFinished(epoch)
        && spec.space().here().get() != DiskSpace.EXHAUSTED
        && !group.snapshots().taker().isHeld();
  }

  private CompletableFuture<Void> free(JRaftGroup group, SlotRange slots) {
    if (stage == Stage.BEGIN) {
      stage = Stage.COMPACT;
      return group.freeSpace(trimmedHere ? Cleanup.COMPLETE : Cleanup.THOROUGH);
    }
    if (stage == Stage.COMPACT && group.snapshots().taker().isUnfinished()) {
      return freeing; // Reclaims takes the further steps
    }
    stage = Stage.RELEASE;
    // A follower's last snapshot may have found no new index, and the log goes only at the second.
    return group
        .freeSpace(Cleanup.NONE)
        .thenCompose(taken -> mark(group, false))
        .thenRun(() -> {
          slotsOnDisk = slots;
          stage = Stage.MARK;
        });
  }

  /** A failure to set the mark costs only the accuracy of the state after a restart. */
  private CompletableFuture<Void> mark(JRaftGroup group, boolean trimming) {
    return CompletableFuture.runAsync(
        () -> spec.directory().setTrimming(trimming), group.snapshots().background());
  }

  /** A pause of half a page's time leaves a third of the apply thread to clients. */
  private CompletableFuture<Committed> propose(JRaftGroup group, Command page) {
    long began = System.nanoTime();
    CompletableFuture<Committed> applied = group.propose(page, Deadline.after(PROPOSAL_TIME));
    applied.thenRun(() -> runAgain.accept((System.nanoTime() - began) / 2));
    return applied;
  }
}
