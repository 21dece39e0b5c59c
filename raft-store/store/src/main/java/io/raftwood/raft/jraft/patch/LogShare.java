package io.raftwood.raft.jraft.patch;

import io.raftwood.memory.MemoryPlan;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Each log's share of memory. JRaft 1.4.1 bounds the entries in memory for each group, so their sum
 * grows with the number of groups. Here the logs of a process share one amount equally.
 * Thread-safe.
 */
final class LogShare {
  /** For the entries that are not applied yet, and as much for those on their way to followers. */
  private static final long BYTES = MemoryPlan.LOG_ENTRIES.bytes() / 2;

  private static final AtomicInteger LOGS = new AtomicInteger();

  private LogShare() {}

  static void opened() {
    LOGS.incrementAndGet();
  }

  static void closed() {
    LOGS.decrementAndGet();
  }

  /** What one log may keep in memory. */
  static long bytes() {
    return BYTES / Math.max(1, LOGS.get());
  }
}
