package io.raftwood.storage;

/**
 * What an {@link OverlayBatch} has cost so far. Without gaps, that follows from the calls to it and
 * the live rows of its base, and transactions are charged by it: so the batch's constants are part
 * of the format.
 */
public final class OverlayUsage {
  long removedPassed;
  long cacheHits;
  long copiedBytes;
  long changedBytes;
  long undoBytes;
  long cachedBytes;

  /** How many rows deleted in the batch its cursors have skipped. */
  public long removedPassed() {
    return removedPassed;
  }

  /** How many lookups did not reach the base. */
  public long cacheHits() {
    return cacheHits;
  }

  /** The bytes of the keys and values that were written. */
  public long copiedBytes() {
    return copiedBytes;
  }

  /** The heap size of the rows that were kept when they were read. */
  public long cachedBytes() {
    return cachedBytes;
  }

  /** The heap size of the changed rows, and of their values at the savepoint. */
  public long heapBytes() {
    return changedBytes + undoBytes;
  }
}
