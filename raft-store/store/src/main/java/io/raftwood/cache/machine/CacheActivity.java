package io.raftwood.cache.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheId;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * This node's read statistics for a cache group: recently read records, hits and misses. On the
 * heap, of bounded size, lost at a restart; no state. A mark may be lost to another record's, so
 * recency is approximate. Thread-safe.
 */
public final class CacheActivity {
  private static final int MARK_BITS = 17;
  private static final long MIX = 0x9e3779b97f4a7c15L;

  private final int markCount;

  /** Empty until the first hit: most nodes never have one. */
  private volatile AtomicLongArray marks = new AtomicLongArray(0);

  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  /** Remembers the reads of up to 131,072 records. */
  public CacheActivity() {
    this(MARK_BITS);
  }

  /**
   * Remembers the reads of up to 2^{@code markBits} records, 8 bytes each.
   *
   * @param markBits 0..24
   */
  public CacheActivity(int markBits) {
    this.markCount = 1 << markBits;
  }

  /** Records a read of {@code id}. */
  void read(int database, CacheId id, boolean found) {
    if (found) {
      hits.increment();
      if (marks.length() < markCount) {
        allocate();
      }
      long mark = mark(database, id);
      marks.setOpaque(place(mark), mark);
    } else {
      misses.increment();
    }
  }

  private synchronized void allocate() {
    if (marks.length() < markCount) {
      marks = new AtomicLongArray(markCount);
    }
  }

  /** Tests and clears the mark that {@code id} was read. */
  boolean takeRead(int database, CacheId id) {
    long mark = mark(database, id);
    boolean read = marks.length() == markCount && marks.getOpaque(place(mark)) == mark;
    if (read) {
      marks.setOpaque(place(mark), 0);
    }
    return read;
  }

  public long hits() {
    return hits.sum();
  }

  public long misses() {
    return misses.sum();
  }

  private int place(long mark) {
    return (int) (mark >>> 40) & markCount - 1;
  }

  /** Never 0, which means no mark. */
  private static long mark(int database, CacheId id) {
    long mixed = hash(id.table(), 17 + database * MIX) * 31 + hash(id.key(), 7);
    return (mixed ^ mixed >>> 32) * MIX | 1;
  }

  private static long hash(Bytes bytes, long seed) {
    long hash = seed;
    for (int i = 0; i < bytes.length(); i++) {
      hash = (hash ^ bytes.at(i)) * MIX;
      hash ^= hash >>> 29;
    }
    return hash;
  }
}
