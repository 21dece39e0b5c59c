package io.raftwood.server.replica;

import io.raftwood.concurrent.Daemons;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A thread that starts, stops and deletes replicas, one after another. */
public final class LifecycleThread implements Executor, AutoCloseable {
  private static final long STOP_SECONDS = 30;

  private final ExecutorService thread;

  public LifecycleThread(String name) {
    thread = Executors.newSingleThreadExecutor(Daemons.named(name));
  }

  @Override
  public void execute(Runnable task) {
    thread.execute(task);
  }

  /**
   * Takes no more tasks, and waits for those that it has: a replica that is being started must be
   * there before the replicas are stopped and their storage is closed.
   */
  @Override
  public void close() {
    thread.shutdown();
    try {
      thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
