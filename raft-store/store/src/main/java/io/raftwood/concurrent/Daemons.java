package io.raftwood.concurrent;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Daemon threads: none of them keeps a process from exiting. */
public final class Daemons {
  private Daemons() {}

  /** Makes daemon threads called {@code name}. */
  public static ThreadFactory named(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  /** Runs {@code task} on a new daemon thread. */
  public static void start(String name, Runnable task) {
    named(name).newThread(task).start();
  }

  /** A pool of at most {@code size} threads, which exit after an idle minute. */
  public static ThreadPoolExecutor pool(String name, int size, BlockingQueue<Runnable> queue) {
    var pool = new ThreadPoolExecutor(size, size, 1, TimeUnit.MINUTES, queue, named(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }
}
