package io.raftwood.redis.blocking;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Runs the tasks on a node's waits in order, one at a time. Waking a thread costs more than most of
 * them, so the thread that brings a task can run it. Thread-safe; nobody waits for another's task.
 */
final class WaitTasks implements Executor {
  /** After so many tasks a thread returns to its other work. */
  static final int RUN_MAX = 256;

  private final Executor ownThread;
  private final BooleanSupplier areShort;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean running = new AtomicBoolean();
  private boolean onBorrowedThread;

  private record LongTask(Runnable task) implements Runnable {
    @Override
    public void run() {
      task.run();
    }
  }

  /** Only {@code ownThread} runs tasks unless they {@code areShort}. */
  WaitTasks(Executor ownThread, BooleanSupplier areShort) {
    this.ownThread = ownThread;
    this.areShort = areShort;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (!running.get()) {
      handOver();
    }
  }

  /** Runs {@code task} on {@code borrowed}, unless another thread gets to it first. */
  void executeOn(Executor borrowed, Runnable task) {
    tasks.add(task);
    try {
      borrowed.execute(() -> run(true));
    } catch (RejectedExecutionException e) {
      handOver();
    }
  }

  /** Runs {@code task} in its turn, but never on a borrowed thread. */
  void executeLong(Runnable task) {
    execute(new LongTask(task));
  }

  /** Whether the calling task runs on a thread that has other work. */
  boolean isOnBorrowedThread() {
    return onBorrowedThread;
  }

  private boolean mayRunNext() {
    Runnable next = tasks.peek();
    return next != null
        && (!onBorrowedThread || !(next instanceof LongTask) && areShort.getAsBoolean());
  }

  private void handOver() {
    ownThread.execute(() -> run(false));
  }

  private void run(boolean borrowed) {
    if (tasks.isEmpty() || !running.compareAndSet(false, true)) {
      return;
    }
    onBorrowedThread = borrowed;
    try {
      for (int done = 0; done < RUN_MAX && mayRunNext(); done++) {
        Blocking.logged(tasks.remove()).run();
      }
    } finally {
      running.set(false);
      if (!tasks.isEmpty()) {
        handOver();
      }
    }
  }
}
