package io.raftwood.raft.jraft;

import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.ReplyScope;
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
 * query that outgrows what is free is abandoned, and begins again when it has a slot. The memory
 * outlasts the query: see {@link ReplyScope}.
 */
record QueryMemory(WorkingMemory memory) {
  /** How long a slot is kept for a query whose executor is busy, or has stopped. */
  private static final long HANDOVER_MILLIS = 100;

  /** What {@code query} returns; empty if it would have to wait. */
  <T> Optional<T> tryRun(Supplier<T> query) {
    ReplyScope.releasePrevious();
    WorkingMemory.Grant grant = memory.grant(WorkingMemory.Purpose.QUERY);
    try {
      return Optional.of(MemoryMeter.failing(grant).run(query));
    } catch (MemoryMeter.ExhaustedException e) {
      grant.release();
      return Optional.empty();
    } finally {
      ReplyScope.keep(grant);
    }
  }

  /**
   * Runs {@code query} now, or later on {@code executor}. Fails with {@link OverloadedException} if
   * it has not begun when half of the time is left, which is for the reply.
   */
  <T> CompletableFuture<T> run(
      Supplier<CompletableFuture<T>> query, Deadline deadline, Executor executor) {
    return tryRun(query)
        .orElseGet(() ->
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
    // Completed by the query's own task, so that the reply is passed on within its scope.
    CompletableFuture<CompletableFuture<T>> begun = new CompletableFuture<>();
    var unused =
        grant
            .growToSlot()
            .orTimeout(patience.remainingMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(late -> {
              grant.release();
              throw overloaded();
            })
            .thenCompose(granted ->
                begun.completeAsync(taskWith(grant, query, patience, executor), executor))
            .whenComplete((reply, failure) -> {
              if (failure != null) {
                begun.completeExceptionally(failure);
              }
            });
    return begun.thenCompose(reply -> reply);
  }

  /**
   * The query as a task for {@code executor} rather than a thread of its own, because the reply is
   * accounted for there: large replies would otherwise pile up in its queue.
   */
  private <T> Supplier<CompletableFuture<T>> taskWith(
      WorkingMemory.Grant slot,
      Supplier<CompletableFuture<T>> query,
      Deadline patience,
      Executor executor) {
    CompletableFuture<Boolean> inTime = new CompletableFuture<>();
    var unused =
        inTime
            .completeOnTimeout(false, HANDOVER_MILLIS, TimeUnit.MILLISECONDS)
            .thenAccept(begun -> {
              if (!begun) {
                slot.release();
              }
            });
    return () -> {
      if (!inTime.complete(true)) {
        return runWithin(query, patience, executor);
      }
      try {
        return query.get();
      } finally {
        ReplyScope.keep(slot);
      }
    };
  }

  private static OverloadedException overloaded() {
    return new OverloadedException("heavy requests hold the node's working memory");
  }
}
