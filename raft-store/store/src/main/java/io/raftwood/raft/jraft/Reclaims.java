package io.raftwood.raft.jraft;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker.Cleanup;
import io.raftwood.storage.Tablet;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Frees the disk space of a replica's dead rows, one step and snapshot at a time, and knows whether
 * that waits for free space. Run by the ticker.
 */
final class Reclaims {
  /** Between two reclaims, and after a step that has failed. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** Longer than the time between two failed attempts. */
  private static final Duration ALARM_TIME = Duration.ofSeconds(15);

  private final ReplicaSpec spec;
  private final Supplier<Tablet> tablet;
  private final SnapshotTaker taker;
  private CompletableFuture<Void> step = CompletableFuture.completedFuture(null);
  private Deadline pause = Deadline.after(PAUSE);
  private long shortagesSeen;
  private volatile boolean requested;
  private volatile Deadline alarmEnd = Deadline.after(Duration.ZERO);

  Reclaims(ReplicaSpec spec, Supplier<Tablet> tablet, SnapshotTaker taker) {
    this.spec = spec;
    this.tablet = tablet;
    this.taker = taker;
    shortagesSeen = spec.tablets().shortages();
  }

  /** Starts the next step by calling {@code snapshot}, if one is due; waste may have to wait. */
  void run(boolean wasteWaits, Function<Cleanup, CompletableFuture<Void>> snapshot) {
    if (!step.isDone() || spec.space().here().get() == DiskSpace.EXHAUSTED) {
      return;
    }
    long shortages = spec.tablets().shortages();
    boolean goesOn = taker.isUnfinished() && !step.isCompletedExceptionally();
    if (isWanted(wasteWaits) && !tablet.get().awaitsSpace() && (goesOn || pause.passed())) {
      step = snapshot.apply(Cleanup.THOROUGH); // whether it came to anything shows at the next look
    } else if (requested || (shortages != shortagesSeen && pause.passed())) {
      // The space that any tablet waits for may be in files that only this snapshot keeps.
      step = snapshot.apply(Cleanup.NONE);
    } else {
      return;
    }
    requested = false;
    shortagesSeen = shortages;
    pause = Deadline.after(PAUSE);
  }

  /** A reclaim that has begun goes on: a split may wait for its end. */
  private boolean isWanted(boolean wasteWaits) {
    return wasteWaits ? taker.isUnfinished() : taker.isWasteful();
  }

  /** Has the next step be taken for its snapshot alone. Thread-safe. */
  void requestSnapshot() {
    requested = true;
  }

  /** Notes that work of this replica is waiting for disk space. */
  void noteWaiting() {
    alarmEnd = Deadline.after(ALARM_TIME);
  }

  /** Whether work has recently waited for disk space. Thread-safe. */
  boolean awaitsSpace() {
    return !alarmEnd.passed();
  }
}
