package io.raftwood.raft.jraft;

import io.raftwood.concurrent.Futures;
import io.raftwood.memory.ReplyScope;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.storage.CacheMissException;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.DiskReads.Lane;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Keeps a replica's queries from waiting for a slow disk on their callers' threads. One that misses
 * the caches is abandoned, and begins again on a thread of {@link DiskReads}. Thread-safe.
 */
final class ColdQueries {
  /** After so many reads a query moves to the long lane, where it finds them in the caches. */
  static final int SHORT_READS_MAX = 256;

  private final DiskReads disk;
  private final QueryMemory memory;
  private final Set<Cold> queued = ConcurrentHashMap.newKeySet();

  ColdQueries(DiskReads disk, QueryMemory memory) {
    this.disk = disk;
    this.memory = memory;
  }

  /** What {@code query} returns; empty if it would have to wait for the disk or for memory. */
  <T> Optional<T> tryRun(Supplier<T> query) {
    try {
      return memory.tryRun(() -> inline(query));
    } catch (CacheMissException e) {
      return Optional.empty();
    }
  }

  /**
   * Runs {@code query}, whose result is there at once, or arrives on {@code executor}. Fails with
   * {@link OverloadedException} if no thread was free for it by the deadline.
   */
  CompletableFuture<QueryResult> run(
      Supplier<CompletableFuture<QueryResult>> query, Deadline deadline, Executor executor) {
    return memory.run(
        () -> {
          try {
            return inline(query);
          } catch (CacheMissException e) {
            Cold cold = new Cold(query, deadline, executor);
            cold.enqueue(Lane.SHORT);
            return cold.reply;
          }
        },
        deadline,
        executor);
  }

  /** For a caller that bounds the memory itself, and takes the result on any thread. */
  <T> CompletableFuture<T> unmetered(Supplier<T> query) {
    try {
      return CompletableFuture.completedFuture(inline(query));
    } catch (CacheMissException e) {
      try {
        return CompletableFuture.supplyAsync(query, task -> disk.execute(Lane.LONG, task));
      } catch (RejectedExecutionException full) {
        return CompletableFuture.failedFuture(overloaded());
      }
    }
  }

  private <T> T inline(Supplier<T> query) {
    T result = disk.withoutWaiting(query);
    disk.noteInlineQuery();
    return result;
  }

  /** Fails the queued queries whose deadline has passed. */
  void tick() {
    for (Cold cold : queued) {
      if (cold.deadline.passed()) {
        cold.refuse();
      }
    }
  }

  /** A query that has missed the caches. */
  private final class Cold {
    private final CompletableFuture<QueryResult> reply = new CompletableFuture<>();
    private final Deadline deadline;
    private final Executor executor;

    /** Null once refused: on a disk that hangs, the task stays in its queue. */
    private Supplier<CompletableFuture<QueryResult>> query;

    Cold(Supplier<CompletableFuture<QueryResult>> query, Deadline deadline, Executor executor) {
      this.query = query;
      this.deadline = deadline;
      this.executor = executor;
    }

    void enqueue(Lane lane) {
      Executor threads = ReplyScope.around(task -> disk.execute(lane, task));
      queued.add(this);
      try {
        threads.execute(() -> begin(lane, threads));
      } catch (RejectedExecutionException e) {
        refuse();
      }
    }

    void refuse() {
      if (queued.remove(this)) {
        query = null;
        settle(null, overloaded());
      }
    }

    private void begin(Lane lane, Executor threads) {
      if (!queued.remove(this)) {
        return;
      }
      int reads = lane == Lane.SHORT ? SHORT_READS_MAX : Integer.MAX_VALUE;
      var unused =
          CompletableFuture.completedFuture(query)
              .thenCompose(
                  work -> memory.run(() -> DiskReads.limited(reads, work), deadline, threads))
              .whenComplete(this::ended);
    }

    private void ended(QueryResult result, Throwable failure) {
      Throwable cause = failure == null ? null : Futures.cause(failure);
      if (cause instanceof CacheMissException) {
        enqueue(Lane.LONG);
      } else {
        settle(result, cause instanceof RejectedExecutionException ? overloaded() : cause);
      }
    }

    private void settle(QueryResult result, Throwable failure) {
      try {
        ReplyScope.handOver(
            executor,
            failure == null
                ? () -> reply.complete(result)
                : () -> reply.completeExceptionally(failure));
      } catch (RuntimeException refused) {
        reply.completeExceptionally(refused);
      }
    }
  }

  private static OverloadedException overloaded() {
    return new OverloadedException("too many reads wait for the disk");
  }
}
