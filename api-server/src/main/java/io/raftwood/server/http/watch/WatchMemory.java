package io.raftwood.server.http.watch;

import java.util.List;

/**
 * What one watcher holds of the memory for all: changes that were read, and lines that its client
 * has not taken yet. Thread-safe: what comes from another node is counted on a network thread.
 */
final class WatchMemory {
  /** So much a watcher has without the budget: short changes flow while that is used up. */
  private static final int FREE_BYTES = 8 << 10;

  /** What a step takes at most, unless a single change needs more. */
  private static final int STEP_BYTES_MAX = 256 << 10;

  private final Budget budget;
  private long bytes;
  private boolean closed;

  /** The memory that all watchers share. Thread-safe. */
  interface Budget {
    /** Takes {@code bytes}, if they are there. */
    boolean tryTake(long bytes);

    /** Takes {@code bytes} that are in use already; gives back if they are negative. */
    void adjust(long bytes);
  }

  WatchMemory(Budget budget) {
    this.budget = budget;
  }

  /** Takes {@code more}, if there is room; never after {@link #close}. */
  synchronized boolean tryTake(long more) {
    long missing = counted(bytes + more) - counted(bytes);
    if (closed || missing > 0 && !budget.tryTake(missing)) {
      return false;
    }
    bytes += more;
    return true;
  }

  /**
   * Takes memory for the first of {@code found}.
   *
   * @param reserved what was taken for them beforehand
   * @return for how many; 0 if there is no room for one
   */
  int admit(List<WatchScan.Sent> found, long reserved) {
    int count = admit(found, reserved, STEP_BYTES_MAX);
    return count > 0 ? count : admit(found, reserved, FREE_BYTES / 2);
  }

  private int admit(List<WatchScan.Sent> found, long reserved, int bytesMax) {
    long needed = 0;
    int count = 0;
    for (WatchScan.Sent sent : found) {
      long more = sent.memoryBytes();
      if (count > 0 && needed + more > bytesMax) {
        break;
      }
      needed += more;
      count++;
    }
    return tryTake(Math.max(0, needed - reserved)) ? count : 0;
  }

  /** From now on it holds {@code held}. */
  synchronized void settle(long held) {
    long difference = counted(held) - counted(bytes);
    if (closed) {
      return;
    }
    if (difference != 0) {
      budget.adjust(difference);
    }
    bytes = held;
  }

  /** Whether it holds something of the budget. */
  synchronized boolean isHolding() {
    return counted(bytes) > 0;
  }

  /** The client has left. */
  synchronized void close() {
    settle(0);
    closed = true;
  }

  private static long counted(long held) {
    return Math.max(0, held - FREE_BYTES);
  }
}
