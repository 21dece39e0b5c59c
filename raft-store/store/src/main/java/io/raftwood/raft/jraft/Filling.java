package io.raftwood.raft.jraft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Whether a replica that began empty has ever caught up. Until then it has a snapshot or a part of
 * the log at most, and would deny records that were written long before it existed. Thread-safe.
 */
final class Filling {
  private final CompletableFuture<Void> filled = new CompletableFuture<>();
  private final AtomicBoolean asking = new AtomicBoolean();

  /**
   * To be made before the replica starts. Blocks.
   *
   * @param appliedIndex of the tablet as it was opened
   * @param background may block
   */
  Filling(ReplicaDirectory directory, long appliedIndex, Executor background) {
    if (!directory.isUnfilled()) {
      if (appliedIndex > 0 || directory.lastSnapshotIndex() > 0) {
        end();
        return;
      }
      directory.setUnfilled(true);
    }
    // A mark that cannot be removed only makes the next start wait for a read index.
    filled.thenRunAsync(() -> directory.setUnfilled(false), background);
  }

  boolean isDone() {
    return filled.isDone();
  }

  /** The replica has applied everything that was committed at some time since it started. */
  void end() {
    filled.complete(null);
  }

  /** Asks for a read index, unless the last one is still awaited. */
  void ask(Supplier<CompletableFuture<Void>> readIndex) {
    if (asking.compareAndSet(false, true)) {
      readIndex.get().whenComplete((applied, failure) -> asking.set(false));
    }
  }
}
