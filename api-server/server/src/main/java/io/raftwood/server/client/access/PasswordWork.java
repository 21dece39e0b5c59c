package io.raftwood.server.client.access;

import io.raftwood.concurrent.Daemons;
import io.raftwood.raft.failure.OverloadedException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;

/**
 * The one thread that hashes passwords: each takes 0.1 s and more, on purpose. The queue is short,
 * so that guessing can neither hold up requests nor take more than one processor. Thread-safe.
 */
public final class PasswordWork {
  private static final int WAITING_MAX = 32;

  private final ThreadPoolExecutor thread;

  /** Starts no thread yet; an idle one ends. */
  public PasswordWork() {
    thread = Daemons.pool("http-passwords", 1, new ArrayBlockingQueue<>(WAITING_MAX));
  }

  /** Whether the queue is full. */
  boolean isFull() {
    return thread.getQueue().remainingCapacity() == 0;
  }

  /** The failure of {@link #submit} when the queue is full. */
  static OverloadedException overloaded() {
    return new OverloadedException("too many password checks are queued");
  }

  /** Queues {@code work}; fails with {@link OverloadedException} when the queue is full. */
  public <T> CompletableFuture<T> submit(Supplier<T> work) {
    try {
      return CompletableFuture.supplyAsync(work, thread);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(overloaded());
    }
  }

  /** Passwords that wait or are being hashed. */
  public long waiting() {
    return thread.getQueue().size() + (long) thread.getActiveCount();
  }

  /** Stops the thread and abandons queued work. */
  public void stop() {
    thread.shutdownNow();
  }
}
