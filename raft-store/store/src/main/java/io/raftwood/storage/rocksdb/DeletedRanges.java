package io.raftwood.storage.rocksdb;

import io.raftwood.storage.KeyRange;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/**
 * The ranges that were deleted in one database and not compacted since. They are few, since every
 * flush of a Redis database deletes the same ones. Thread-safe.
 */
final class DeletedRanges {
  private final RocksDB db;
  private final Compactions compactions;

  /** What each took when it was deleted: a snapshot keeps that, even if RocksDB has dropped it. */
  private final Map<KeyRange, Long> tableBytes = new ConcurrentHashMap<>();

  DeletedRanges(RocksDB db, Compactions compactions) {
    this.db = db;
    this.compactions = compactions;
  }

  /** Call after the deletion, and before its memtable is flushed. */
  void add(KeyRange range) {
    try (Slice from = new Slice(range.from().unsafeArray());
        Slice to = new Slice(range.to().orElseThrow().unsafeArray())) {
      long[] sizes =
          db.getApproximateSizes(List.of(new Range(from, to)), SizeApproximationFlag.INCLUDE_FILES);
      tableBytes.merge(range, sizes[0], Math::max);
    }
  }

  boolean isEmpty() {
    return tableBytes.isEmpty();
  }

  long tableBytes() {
    return tableBytes.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Compacts and forgets them, unless compactions are suspended. One thread at a time. */
  void compact() throws RocksDBException {
    for (KeyRange range : List.copyOf(tableBytes.keySet())) {
      // Removed first, so that a deletion during the compaction is kept.
      long bytes = tableBytes.remove(range);
      if (!compactions.run(
          range.from().unsafeArray(), range.to().orElseThrow().unsafeArray(), false)) {
        tableBytes.merge(range, bytes, Math::max);
        return;
      }
    }
  }
}
