package io.raftwood.redis.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.slot.Slot;

/**
 * The {@link UseClock} time at which each key was last read, in a set-associative table that
 * forgets the least recent. A collision only lets a key stay longer. Not thread-safe.
 */
final class RecentReads {
  private static final int WAYS = 8;

  /** An entry has the upper bits of its key's hash, and the time in these. */
  private static final long TIME = (1L << 48) - 1;

  private final long[] entries;

  RecentReads(long bytes) {
    entries = new long[(int) Math.max(1, bytes / Long.BYTES / WAYS) * WAYS];
  }

  /** The same on all nodes. Its lowest ten bits are 0, and are free for the key's slot. */
  static long hash(int database, Bytes name) {
    return (ObjectKeys.place(name) + database) * 0x9e3779b97f4a7c15L & -Slot.COUNT;
  }

  void record(long hash, long time) {
    int first = firstOf(hash);
    System.arraycopy(entries, first, entries, first + 1, Math.min(WAYS - 1, wayOf(hash)));
    entries[first] = (hash & ~TIME) | (time & TIME);
  }

  /** 0 if no read is known. */
  long timeOf(long hash) {
    int way = wayOf(hash);
    return way == WAYS ? 0 : entries[firstOf(hash) + way] & TIME;
  }

  private int firstOf(long hash) {
    return (int) ((hash & TIME) / Slot.COUNT % (entries.length / WAYS)) * WAYS;
  }

  private int wayOf(long hash) {
    int first = firstOf(hash);
    int way = 0;
    while (way < WAYS && ((entries[first + way] ^ hash) & ~TIME) != 0) {
      way++;
    }
    return way;
  }
}
