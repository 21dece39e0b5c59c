package io.raftwood.it.workload;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A fixed number of operations, which clients may begin only as far as they are allowed to: a small
 * load would otherwise be over before its faults. Thread-safe, but one thread allows.
 */
public final class Progress {
  private final int total;
  private final Semaphore permits = new Semaphore(0);
  private final AtomicInteger done = new AtomicInteger();
  private int allowed;

  Progress(int total) {
    this.total = total;
  }

  public interface Operation {
    void run() throws Exception;
  }

  /** Runs one of the operations, once it is allowed. */
  void run(Operation operation) throws Exception {
    permits.acquire();
    operation.run();
    done.incrementAndGet();
  }

  /** Allows this part of all operations, from 0 to 1. */
  void allow(double part) {
    int more = (int) (part * total) - allowed;
    allowed += more;
    permits.release(more);
  }

  int done() {
    return done.get();
  }

  /** Whether all that is allowed is done. */
  boolean idle() {
    return done.get() == allowed;
  }
}
