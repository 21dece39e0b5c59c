package io.raftwood.storage.rocksdb;

import io.raftwood.storage.CacheCounter;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/** What RocksDB counts for one thread, whatever the database. */
final class ThreadCounters {
  private static final ThreadLocal<ThreadCounters> OF_THREAD = new ThreadLocal<>();

  /** More than a seek needs in the deepest tree. */
  private static final int COMPARISONS_OF_A_MOVE_MAX = 1024;

  private static final int COMPARISONS_PER_ROW = 4;

  /**
   * Such a step searches the skip list, and a run of them over one row's versions ends in seeks.
   */
  private static final int COMPARISONS_OF_A_STEP_BACK_IN_A_MEMTABLE = 128;

  private final Thread thread = Thread.currentThread();
  private final PerfContext context;
  private long coveredRows;
  private long tombstones;
  private long fileReads;
  private long blockHits;
  private long blockMisses;

  private ThreadCounters(RocksDB db) {
    db.setPerfLevel(PerfLevel.ENABLE_COUNT);
    context = db.getPerfContext();
  }

  /** Those of this thread, which counts from its first call on. */
  static ThreadCounters current(RocksDB db) {
    ThreadCounters counters = OF_THREAD.get();
    if (counters == null) {
      counters = new ThreadCounters(db);
      OF_THREAD.set(counters);
    }
    return counters;
  }

  /** Like {@link #current}, and faster if these are they: a cursor seldom changes its thread. */
  ThreadCounters orCurrent(RocksDB db) {
    return thread.equals(Thread.currentThread()) ? this : current(db);
  }

  /** The tombstones that iterators have passed since the last call. */
  long takeTombstones() {
    long before = tombstones;
    tombstones = context.getInternalDeleteSkippedCount();
    return tombstones - before;
  }

  /** The keys compared so far; if {@code backward}, less what steps back in a memtable explain. */
  long comparisons(boolean backward) {
    long stepsBack = backward ? context.getPrevOnMemtableCount() : 0;
    return context.getUserKeyComparisonCount()
        - COMPARISONS_OF_A_STEP_BACK_IN_A_MEMTABLE * stepsBack;
  }

  /**
   * A move of an iterator has {@code made} so many comparisons. RocksDB does not count the rows
   * that it steps over under a range tombstone of their own file, but it compares each.
   */
  void noteMove(long made) {
    coveredRows += made > COMPARISONS_OF_A_MOVE_MAX ? made / COMPARISONS_PER_ROW : 0;
  }

  /** About how many dead rows iterators have passed in long runs since the last call. */
  long takeCoveredRows() {
    long rows = coveredRows;
    coveredRows = 0;
    return rows;
  }

  /** Adds the lookups in the block cache since the last call to its {@link CacheCounter}. */
  void countBlocks(boolean missed) {
    long before = blockHits;
    blockHits = context.getBlockCacheHitCount();
    CacheCounter.BLOCK.count(true, blockHits - before);
    if (missed) {
      before = blockMisses;
      blockMisses = context.getBlockReadCount();
      CacheCounter.BLOCK.count(false, blockMisses - before);
    }
  }

  /** The bytes of all blocks that this thread has read from files, as they are stored. */
  long blockBytesRead() {
    return context.getBlockReadByte();
  }

  /** The blocks and blobs that were read from files since the last call. */
  int takeFileReads() {
    long before = fileReads;
    fileReads = context.getBlockReadCount() + context.getBlobReadCount();
    return (int) Math.min(Integer.MAX_VALUE, fileReads - before);
  }
}
