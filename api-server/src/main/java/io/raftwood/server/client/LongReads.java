package io.raftwood.server.client;

import io.raftwood.concurrent.Daemons;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OverloadedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Threads for requests that take as long as what they list: they must not hold up the I/O threads.
 * The number of such requests under way is bounded; each has at most one task waiting here, so the
 * queue is bounded too and never refuses the rest of a request that has begun. Thread-safe.
 */
public final class LongReads {
  private static final int THREADS = 2;
  private static final int UNDER_WAY_MAX = 64;

  private final AtomicInteger underWay = new AtomicInteger();
  private final ThreadPoolExecutor threads;

  /** Starts no thread yet; idle threads end. */
  public LongReads() {
    threads = Daemons.pool("http-listing", THREADS, new LinkedBlockingQueue<>());
  }

  /** Runs the parts of a request. */
  public Executor executor() {
    return threads;
  }

  /** Requests under way. */
  public int underWay() {
    return underWay.get();
  }

  /** Has {@code read} begin on a thread of this. Too many such reads: overloaded. */
  public <T> CompletableFuture<T> start(Deadline deadline, Supplier<CompletableFuture<T>> read) {
    if (underWay.incrementAndGet() > UNDER_WAY_MAX) {
      underWay.decrementAndGet();
      return CompletableFuture.failedFuture(
          new OverloadedException(UNDER_WAY_MAX + " long reads are in progress"));
    }
    return queue(deadline, read).whenComplete((reply, failure) -> underWay.decrementAndGet());
  }

  /** As {@link #start}, but never too many: for short reads of which others bound the number. */
  public <T> CompletableFuture<T> queue(Deadline deadline, Supplier<CompletableFuture<T>> read) {
    try {
      return CompletableFuture.supplyAsync(() -> begin(deadline, read), threads)
          .thenCompose(begun -> begun);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(new GroupUnavailableException("the node is stopping"));
    }
  }

  private static <T> CompletableFuture<T> begin(
      Deadline deadline, Supplier<CompletableFuture<T>> read) {
    return deadline.passed()
        ? CompletableFuture.failedFuture(new OverloadedException("timed out in the queue"))
        : read.get();
  }

  /** Ends; what is under way is given up. */
  public void stop() {
    threads.shutdownNow();
  }
}
