package io.raftwood.raft.queue;

import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/**
 * Repeats a purge while it leaves a backlog, and holds writers back so that they cannot outrun it.
 * Each item that they write meanwhile adds to a debt, which purges pay. Other commands get a turn
 * only when the debt is lower than at their last turn. So the debt is bounded, and the backlog
 * ends, whatever writes and purges cost.
 *
 * <p>For one backlog at a time.
 *
 * @param written counts the items written that a purge may have to remove
 */
public record PurgePacer(ProposalQueue queue, LongSupplier written, BatchDelay.Alarm alarm) {
  /** With 1, a backlog would only stop growing. */
  private static final int PURGED_PER_WRITTEN = 2;

  /** A purge may have waited for a long entry. Writes pile up debt for no longer than this. */
  private static final long PAUSE_NANOS_MAX = 100_000_000;

  /**
   * Gives {@code command} to {@code log}, which submits it to the queue, until no backlog is left.
   *
   * @param purged how much a command has purged of a backlog; 0 if it has left none
   * @return the outcome of the last command
   */
  public CompletableFuture<Committed> propose(
      Command command,
      Function<Command, CompletableFuture<Committed>> log,
      ToIntFunction<Committed> purged) {
    return log.apply(command)
        .thenCompose(first ->
            purged.applyAsInt(first) > 0
                ? new Backlog(command, log, purged).drain()
                : CompletableFuture.completedFuture(first));
  }

  /** Its steps follow each other, on the apply thread and the alarm's. */
  private final class Backlog {
    private final Command purge;
    private final Function<Command, CompletableFuture<Committed>> log;
    private final ToIntFunction<Committed> purged;
    private final CompletableFuture<Committed> end = new CompletableFuture<>();
    private long counted = written.getAsLong();
    private long debt;
    private long debtAtTurn = Long.MAX_VALUE;
    private long lowestSinceTurn = Long.MAX_VALUE;

    Backlog(
        Command purge,
        Function<Command, CompletableFuture<Committed>> log,
        ToIntFunction<Committed> purged) {
      this.purge = purge;
      this.log = log;
      this.purged = purged;
    }

    CompletableFuture<Committed> drain() {
      repeat(true);
      return end.whenComplete((last, failure) -> queue.release());
    }

    private void repeat(boolean withCheap) {
      long began = System.nanoTime();
      queue.reserve(purge, withCheap);
      // Composed, so that the queue is released even if the log throws.
      var unused =
          CompletableFuture.completedFuture(purge)
              .thenCompose(log)
              .thenAccept(done -> applied(done, System.nanoTime() - began))
              .exceptionally(failure -> {
                end.completeExceptionally(failure);
                return null;
              });
    }

    private void applied(Committed done, long tookNanos) {
      int paid = purged.applyAsInt(done);
      if (paid == 0) {
        end.complete(done);
        return;
      }
      long total = written.getAsLong();
      debt = Math.max(0, debt + PURGED_PER_WRITTEN * (total - counted) - paid);
      counted = total;
      if (debt < debtAtTurn) {
        debtAtTurn = debt == 0 ? Long.MAX_VALUE : debt;
        lowestSinceTurn = Long.MAX_VALUE;
        queue.release();
        alarm.ring(Math.min(tookNanos, PAUSE_NANOS_MAX), () -> repeat(true));
      } else {
        // Small writers need not wait for a large one's debt, as long as that keeps falling.
        boolean falls = debt < lowestSinceTurn;
        lowestSinceTurn = Math.min(debt, lowestSinceTurn);
        repeat(falls);
      }
    }
  }
}
