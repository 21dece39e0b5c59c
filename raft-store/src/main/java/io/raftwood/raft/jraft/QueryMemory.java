package io.raftwood.raft.jraft;

import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.OverloadedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Runs queries within the working memory. Their threads serve others too, so none waits there: a
 * query that outgrows what is free is abandoned, and begins again when it has a slot.
 */
record QueryMemory(WorkingMemory memory) {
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
    return tryRun(query).orElseGet(() -> runLater(query, deadline, executor));
  }

  private <T> CompletableFuture<T> runLater(
      Supplier<CompletableFuture<T>> query, Deadline deadline, Executor executor) {
    WorkingMemory.Grant grant = memory.grant(WorkingMemory.Purpose.QUERY);
    CompletableFuture<CompletableFuture<T>> result = new CompletableFuture<>();
    // An executor that stops may drop the task, so the slot cannot be left to the task alone.
    AtomicBoolean claimed = new AtomicBoolean();
    var unused =
        grant
            .growToSlot()
            .thenRunAsync(
                () -> {
                  if (claimed.compareAndSet(false, true)) {
                    try {
                      result.complete(query.get());
                    } catch (RuntimeException e) {
                      result.completeExceptionally(e);
                    } finally {
                      grant.release();
                    }
                  }
                },
                executor)
            .orTimeout(deadline.remainingMillis() / 2, TimeUnit.MILLISECONDS)
            .whenComplete(
                (ran, failure) -> {
                  if (claimed.compareAndSet(false, true)) {
                    grant.release();
                    result.completeExceptionally(
                        new OverloadedException("heavy requests hold the node's working memory"));
                  }
                });
    return result.thenCompose(answer -> answer);
  }
}
