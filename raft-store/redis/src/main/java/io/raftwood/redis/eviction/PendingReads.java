package io.raftwood.redis.eviction;

import io.raftwood.slot.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The keys that clients have read since the last report. A lock-free set that drops its overflow.
 */
final class PendingReads {
  static final int CAPACITY = 1 << 15;
  private static final int PROBES = 4;

  private final AtomicLongArray reads = new AtomicLongArray(CAPACITY);

  void add(long hash, int slot) {
    long read = hash | slot;
    for (int probe = 0; probe < PROBES; probe++) {
      int at = ((int) (read >>> Integer.SIZE) + probe) & (CAPACITY - 1);
      if (reads.get(at) == read || reads.compareAndSet(at, 0, read)) {
        return;
      }
    }
  }

  static int slotOf(long read) {
    return (int) (read & (Slot.COUNT - 1));
  }

  /** For one thread. */
  List<Long> drain() {
    List<Long> drained = new ArrayList<>();
    for (int at = 0; at < CAPACITY; at++) {
      if (reads.get(at) != 0) {
        drained.add(reads.getAndSet(at, 0));
      }
    }
    return drained;
  }
}
