package io.raftwood.storage.rocksdb;

import io.raftwood.storage.CacheMissException;
import io.raftwood.storage.DiskReads;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;

/**
 * The options of reads, with and without the disk, and their accounting in {@link DiskReads}. A
 * read stands between {@link #begin} and {@link #end}.
 */
record Reading(ReadOptions anywhere, ReadOptions cached, DiskReads disk) implements AutoCloseable {
  /** For reads of the present moment. */
  static Reading of(DiskReads disk) {
    ReadOptions anywhere = new ReadOptions().setVerifyChecksums(true).setTotalOrderSeek(true);
    return new Reading(
        anywhere, new ReadOptions(anywhere).setReadTier(ReadTier.BLOCK_CACHE_TIER), disk);
  }

  Reading at(Snapshot snapshot) {
    return new Reading(
        new ReadOptions(anywhere).setSnapshot(snapshot),
        new ReadOptions(cached).setSnapshot(snapshot),
        disk);
  }

  /** The options for this thread now. */
  ReadOptions options() {
    return DiskReads.isCacheOnly() ? cached : anywhere;
  }

  /** Makes this thread count, and forgets what it read otherwise, such as in opening a tablet. */
  static long begin(RocksDB db) {
    ThreadCounters.current(db).takeFileReads();
    return System.nanoTime();
  }

  /** Returns whether the read has needed a file. */
  boolean end(RocksDB db, long beganNanos) {
    ThreadCounters counters = ThreadCounters.current(db);
    int reads = counters.takeFileReads();
    counters.countBlocks(reads > 0);
    if (reads > 0) {
      disk.noteReads(reads, System.nanoTime() - beganNanos);
    }
    return reads > 0;
  }

  /** Like {@link #end}, for a read without a {@link #begin}. */
  boolean endUntimed(ThreadCounters counters) {
    int reads = counters.takeFileReads();
    if (reads > 0) {
      counters.countBlocks(true);
      disk.noteUntimedReads(reads);
    }
    return reads > 0;
  }

  /** Returns {@code failure}, unless it only says that a block or blob is not cached. */
  static RocksDBException unlessMiss(RocksDBException failure) {
    if (failure.getStatus() != null && failure.getStatus().getCode() == Status.Code.Incomplete) {
      throw new CacheMissException();
    }
    return failure;
  }

  @Override
  public void close() {
    anywhere.close();
    cached.close();
  }
}
