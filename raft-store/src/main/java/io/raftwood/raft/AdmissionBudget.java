package io.raftwood.raft;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bytes that may be in flight at a time, shared by all groups of a node, so that many large
 * commands cannot exhaust the heap. Thread-safe, never blocks.
 */
public final class AdmissionBudget {
  private final long bytesMax;
  private final AtomicLong used = new AtomicLong();

  public AdmissionBudget(long bytesMax) {
    if (bytesMax < 1) {
      throw new IllegalArgumentException("a budget has at least 1 byte, not " + bytesMax);
    }
    this.bytesMax = bytesMax;
  }

  /**
   * Acquires {@code bytes} if they fit. A request larger than the whole budget is admitted when
   * nothing else is in flight, or it would never be.
   */
  public boolean tryAcquire(long bytes) {
    while (true) {
      long now = used.get();
      if (now != 0 && now + bytes > bytesMax) {
        return false;
      }
      if (used.compareAndSet(now, now + bytes)) {
        return true;
      }
    }
  }

  /** Gives back what {@link #tryAcquire} took. */
  public void release(long bytes) {
    used.addAndGet(-bytes);
  }

  public long used() {
    return used.get();
  }
}
