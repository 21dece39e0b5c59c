package io.raftwood.raft.jraft;

import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.OverloadedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs queries within the working memory. Their threads serve others too, so none waits there: a
 * query that outgrows what is free is abandoned, and begins again when it has a slot.
 */
record QueryMemory(WorkingMemory memory) {
  /** How long a slot is kept for a query whose executor is busy, or has stopped. */
  private static final long HANDOVER_MILLIS = 100;

  /** What {@code query} returns; empty if it would have to wait. */
  <T> Optional<T> tryRun(Supplier<T> query) {
    MemoryMeter meter = MemoryMeter.failing(memory.grant(WorkingMemory.Purpose.QUERY));
    try {
      return Optional.of(meter.run(query));
    } catch (MemoryMeter.ExhaustedException e) {
      return Optional.empty();
    } finally {
      meter.release();
    }
  }

  /**
   * Runs {@code query} now, or later on {@code executor}. Fails with {@link OverloadedException} if
   * it has not begun when half of the time is left, which is for the reply.
   */
  <T> CompletableFuture<T> run(
      Supplier<CompletableFuture<T>> query, Deadline deadline, Executor executor) {
    return tryRun(query)
        .orElseGet(
            () ->
                runLater(
                    query,
                    Deadline.after(Duration.ofMillis(deadline.remainingMillis() / 2)),
                    executor));
  }

  private <T> CompletableFuture<T> runWithin(
      Supplier<CompletableFuture<T>> query, Deadline patience, Executor executor) {
    if (patience.passed()) {
      throw overloaded();
    }
    return tryRun(query).orElseGet(() -> runLater(query, patience, executor));
  }

  private <T> CompletableFuture<T> runLater(
      Supplier<CompletableFuture<T>> query, Deadline patience, Executor executor) {
    WorkingMemory.Grant grant = memory.grant(WorkingMemory.Purpose.QUERY);
    return grant
        .growToSlot()
        .orTimeout(patience.remainingMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(
            late -> {
              grant.release();
              throw overloaded();
            })
        .thenCompose(granted -> runWith(grant, query, patience, executor));
  }

  /**
   * Runs the query on {@code executor} rather than a thread of its own, because the reply is
   * accounted for there: large replies would otherwise pile up in its queue.
   */
  private <T> CompletableFuture<T> runWith(
      WorkingMemory.Grant slot,
      Supplier<CompletableFuture<T>> query,
      Deadline patience,
      Executor executor) {
    CompletableFuture<Boolean> inTime = new CompletableFuture<>();
    var unused =
        inTime
            .completeOnTimeout(false, HANDOVER_MILLIS, TimeUnit.MILLISECONDS)
            .thenAccept(
                begun -> {
                  if (!begun) {
                    slot.release();
                  }
                });
    return CompletableFuture.supplyAsync(
            () -> {
              if (!inTime.complete(true)) {
                return runWithin(query, patience, executor);
              }
              try {
                return query.get();
              } finally {
                slot.release();
              }
            },
            executor)
        .thenCompose(reply -> reply);
  }

  private static OverloadedException overloaded() {
    return new OverloadedException("heavy requests hold the node's working memory");
  }
}
