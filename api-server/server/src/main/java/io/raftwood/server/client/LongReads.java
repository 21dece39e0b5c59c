package io.raftwood.server.client;

import io.raftwood.concurrent.Daemons;
import io.raftwood.memory.ReplyScope;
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
 * The thread pool for listings and other long reads, which must not block the I/O threads. The
 * number of reads in flight is bounded; each has at most one task queued, so the queue is bounded
 * too and never rejects the rest of a request that has begun. Thread-safe.
 */
public final class LongReads {
  private static final int THREADS = 2;
  private static final int IN_FLIGHT_MAX = 64;

  private final AtomicInteger inFlight = new AtomicInteger();
  private final ThreadPoolExecutor threads;

  /** Starts no thread yet; idle threads end. */
  public LongReads() {
    threads = Daemons.pool("http-listing", THREADS, new LinkedBlockingQueue<>());
  }

  /** Runs the parts of a request. */
  public Executor executor() {
    return ReplyScope.around(threads);
  }

  /** Requests in flight. */
  public int inFlight() {
    return inFlight.get();
  }

  /** Starts {@code read} on the pool; fails as overloaded if too many are in flight. */
  public <T> CompletableFuture<T> start(Deadline deadline, Supplier<CompletableFuture<T>> read) {
    if (inFlight.incrementAndGet() > IN_FLIGHT_MAX) {
      inFlight.decrementAndGet();
      return CompletableFuture.failedFuture(
          new OverloadedException(IN_FLIGHT_MAX + " long reads are in progress"));
    }
    return queue(deadline, read).whenComplete((reply, failure) -> inFlight.decrementAndGet());
  }

  /** Like {@link #start}, but without the limit: for short reads whose number the caller bounds. */
  public <T> CompletableFuture<T> queue(Deadline deadline, Supplier<CompletableFuture<T>> read) {
    try {
      return CompletableFuture.supplyAsync(() -> begin(deadline, read), executor())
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

  /** Stops the threads and abandons the reads in flight. */
  public void stop() {
    threads.shutdownNow();
  }
}
