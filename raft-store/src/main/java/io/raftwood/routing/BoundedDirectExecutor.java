package io.raftwood.routing;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Runs tasks on the threads that bring them, but only some at a time: who brings one more leaves it
 * to those who are at work. Thread-safe; never blocks.
 */
final class BoundedDirectExecutor implements Executor {
  private final Semaphore places;
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

  /** Runs up to {@code most} tasks at a time. */
  BoundedDirectExecutor(int most) {
    places = new Semaphore(most);
  }

  @Override
  public void execute(Runnable task) {
    waiting.add(task);
    // Looked at again after each task: somebody may just have found no place.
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
