package io.raftwood.raft.jraft;

import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.apply.Containment;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.storage.CacheMissException;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.StorageView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * Proposes the commands of a group's housekeepers. Each has at most one in flight, and waits for no
 * other. Run by one thread.
 */
final class Housekeepers {
  /**
   * The pause of a housekeeper whose command was undone. It would repeat that command at once,
   * which would keep the audit from ending.
   */
  static final Duration BACKOFF = Duration.ofMinutes(10);

  private final List<Housekeeper> keepers;
  private final ContainedExceptions contained;
  private final DiskReads disk;
  private final LongSupplier nanos;
  private final Map<Housekeeper, Long> undoneNanos = new ConcurrentHashMap<>();
  private final Set<Housekeeper> proposing = ConcurrentHashMap.newKeySet();

  /** The last round that had to wait, and so ran on another thread. */
  private CompletableFuture<Void> cold = CompletableFuture.completedFuture(null);

  /** Where the commands go. */
  @FunctionalInterface
  interface Log {
    CompletableFuture<Committed> propose(Housekeeper keeper, Command command);
  }

  Housekeepers(
      List<Housekeeper> keepers,
      ContainedExceptions contained,
      DiskReads disk,
      LongSupplier nanos) {
    this.disk = disk;
    this.keepers = keepers;
    this.contained = contained;
    this.nanos = nanos;
  }

  ContainedExceptions contained() {
    return contained;
  }

  /** Gives {@code log} the commands that are due. */
  void propose(StorageView view, long clockMillis, Log log) {
    if (!cold.isDone()) {
      return;
    }
    if (cold.isCompletedExceptionally()) {
      throwColdFailure();
    }
    try {
      round(view, clockMillis, log, disk);
    } catch (CacheMissException e) {
      inBackground(() -> round(view, clockMillis, log, DiskReads.INLINE));
    }
  }

  private void inBackground(Runnable round) {
    try {
      cold = CompletableFuture.runAsync(round, task -> disk.execute(DiskReads.Lane.AHEAD, task));
    } catch (RejectedExecutionException e) {
      // The next round tries again.
    }
  }

  /** As if the round had run on this thread. */
  private void throwColdFailure() {
    try {
      cold.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      cold = CompletableFuture.completedFuture(null);
    }
  }

  private void round(StorageView view, long clockMillis, Log log, DiskReads reads) {
    for (Housekeeper keeper : keepers) {
      Optional<Command> command =
          proposing.contains(keeper) || backsOff(keeper)
              ? Optional.empty()
              : reads.fromCaches(() -> next(keeper, view, clockMillis));
      if (command.isPresent()) {
        proposing.add(keeper);
        log.propose(keeper, command.get())
            .whenComplete((done, failure) -> {
              if (failure == null && done.result().equals(Committed.UNDONE)) {
                undoneNanos.put(keeper, nanos.getAsLong());
              }
              proposing.remove(keeper);
            });
      }
    }
  }

  private boolean backsOff(Housekeeper keeper) {
    Long since = undoneNanos.get(keeper);
    return since != null && nanos.getAsLong() - since < BACKOFF.toNanos();
  }

  private Optional<Command> next(Housekeeper keeper, StorageView view, long clockMillis) {
    try {
      return keeper.next(view, clockMillis);
    } catch (RuntimeException e) {
      if (e instanceof CacheMissException || Containment.isFault(e)) {
        throw e;
      }
      // Contained: a housekeeper reads replicated rows, so it would crash each leader in turn.
      contained.note(keeper.getClass().getSimpleName() + " has failed", e);
      return Optional.empty();
    }
  }
}
