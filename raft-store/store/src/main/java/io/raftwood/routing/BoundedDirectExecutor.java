package io.raftwood.routing;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * An executor that runs tasks on the submitting threads, with bounded concurrency: at the limit, a
 * task is queued for the threads that are running. Thread-safe; never blocks.
 */
final class BoundedDirectExecutor implements Executor {
  private final Semaphore places;
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

  BoundedDirectExecutor(int most) {
    places = new Semaphore(most);
  }

  @Override
  public void execute(Runnable task) {
    waiting.add(task);
    // Rechecked after each task: another thread may just have failed to get a permit.
    while (!waiting.isEmpty() && places.tryAcquire()) {
      try {
        Runnable next = waiting.poll();
        if (next != null) {
          next.run();
        }
      } finally {
        places.release();
      }
    }
  }
}
