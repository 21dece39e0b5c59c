package io.raftwood.server.http.watch;

import java.util.List;

/**
 * One watcher's share of the watch budget: changes that were read, and lines that its client has
 * not read yet. Thread-safe: changes from another node are counted on a network thread.
 */
final class WatchMemory {
  /** The bytes not charged to the budget, so that small changes flow while it is exhausted. */
  private static final int FREE_BYTES = 8 << 10;

  /** The most memory that a step reserves, unless a single change needs more. */
  private static final int STEP_BYTES_MAX = 256 << 10;

  private final Budget budget;
  private long bytes;
  private boolean closed;

  /** The memory that all watchers share. Thread-safe. */
  interface Budget {
    /** Reserves {@code bytes}, if they are available. */
    boolean tryTake(long bytes);

    /** Charges {@code bytes} that are already in use; releases if negative. */
    void adjust(long bytes);
  }

  WatchMemory(Budget budget) {
    this.budget = budget;
  }

  /** Reserves {@code more} bytes if they are available; fails after {@link #close}. */
  synchronized boolean tryTake(long more) {
    long missing = counted(bytes + more) - counted(bytes);
    if (closed || missing > 0 && !budget.tryTake(missing)) {
      return false;
    }
    bytes += more;
    return true;
  }

  /**
   * Reserves memory for a prefix of {@code found}.
   *
   * @param reserved the bytes already reserved for it
   * @return the length of the prefix; 0 if not even one change fits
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

  /** Sets the watcher's usage to {@code held} bytes. */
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

  /** Whether the watcher holds any of the budget. */
  synchronized boolean isHolding() {
    return counted(bytes) > 0;
  }

  /** Releases everything when the watch has ended. */
  synchronized void close() {
    settle(0);
    closed = true;
  }

  private static long counted(long held) {
    return Math.max(0, held - FREE_BYTES);
  }
}
