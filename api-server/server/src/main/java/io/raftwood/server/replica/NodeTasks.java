package io.raftwood.server.replica;

import io.raftwood.concurrent.Ticks;
import io.raftwood.raft.jraft.JRaftRuntime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;

/** Tasks of one part of a node, until it is closed: one that fails ends the node. Thread-safe. */
public final class NodeTasks implements AutoCloseable {
  private final String part;
  private final JRaftRuntime runtime;
  private final NodeExits endings;
  private final List<ScheduledFuture<?>> periodic = new CopyOnWriteArrayList<>();
  private volatile boolean closed;

  /**
   * {@code part} names the tasks in a fault's message.
   *
   * @param runtime whose ticker runs the periodic tasks
   */
  public NodeTasks(String part, JRaftRuntime runtime, NodeExits endings) {
    this.part = part;
    this.runtime = runtime;
    this.endings = endings;
  }

  /** Runs {@code task} on the ticker, now and every {@code millis}; it must not block. */
  public void every(long millis, Runnable task) {
    until(new CompletableFuture<>(), millis, task);
  }

  /** Like {@link #every}, until {@code end} completes. */
  public void until(CompletableFuture<?> end, long millis, Runnable task) {
    soon(task);
    ScheduledFuture<?> ticks = Ticks.every(runtime.ticker(), millis, () -> run(task));
    periodic.add(ticks);
    end.thenRun(() -> ticks.cancel(false));
  }

  /** Runs {@code task} once on the ticker, without waiting for a tick. */
  public void soon(Runnable task) {
    run(runtime.ticker(), task);
  }

  /** Runs {@code task} on this thread, unless closed. */
  public void run(Runnable task) {
    if (closed) {
      return;
    }
    try {
      task.run();
    } catch (RuntimeException e) {
      if (!closed) {
        endings.fault(part, e);
      }
    }
  }

  /** Runs {@code task} on {@code executor}; drops it if that has shut down. */
  public void run(Executor executor, Runnable task) {
    try {
      executor.execute(() -> run(task));
    } catch (RejectedExecutionException e) {
      // The node stops.
    }
  }

  /** Cancels all tasks; one that is running may finish. */
  @Override
  public void close() {
    closed = true;
    periodic.forEach(task -> task.cancel(false));
  }
}
