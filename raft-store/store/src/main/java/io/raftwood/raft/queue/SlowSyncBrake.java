package io.raftwood.raft.queue;

/**
 * Slows a leader down that has applied many entries which it has not written yet. It commits
 * without its own disk, but JRaft writes at most 256 entries with one sync, and refuses more when
 * 1,024 wait. So a leader with slow syncs pauses after each entry, and its entries become fewer and
 * larger. Thread-safe.
 */
final class SlowSyncBrake {
  private static final long ENTRIES_WITHOUT_PAUSE = 128;
  private static final long PAUSE_NANOS_PER_ENTRY = 50_000;

  /** Enough for syncs of 5 s. */
  private static final long PAUSE_NANOS_MAX = 20_000_000;

  private volatile long writtenIndex = Long.MAX_VALUE;
  private volatile long pauseEndsNanos;

  SlowSyncBrake(long nowNanos) {
    pauseEndsNanos = nowNanos;
  }

  /** The entries up to {@code index} are on this replica's disk. */
  void written(long index) {
    writtenIndex = index;
  }

  void applied(long index, long nowNanos) {
    long excess = Math.max(0, Math.max(0, index - writtenIndex) - ENTRIES_WITHOUT_PAUSE);
    pauseEndsNanos = nowNanos + Math.min(PAUSE_NANOS_MAX, excess * PAUSE_NANOS_PER_ENTRY);
  }

  /** The earliest time for an entry that is not full. */
  long pauseEndsNanos() {
    return pauseEndsNanos;
  }
}
