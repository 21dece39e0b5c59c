package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.TableProperties;

/**
 * What deleted rows still take in the files of one database. RocksDB rewrites files when much is
 * added; a delete adds next to nothing, so after many of them it would leave everything as it is.
 *
 * <p>How much it is follows from a sample of the deleted rows, looked up in the files of now: what
 * RocksDB has rewritten meanwhile does not count. Thread-safe.
 */
final class DeletedSpace {
  private final RocksDB db;
  private final BlobPolicy blobs;
  private final DeletedBlobs deletedBlobs;
  private KeySample sample = new KeySample();
  private long found = -1;
  private CompactRangeOptions freeing;
  private boolean closing;

  /** In {@code db}, which was just opened. */
  DeletedSpace(RocksDB db, BlobPolicy blobs) {
    this.db = db;
    this.blobs = blobs;
    deletedBlobs = new DeletedBlobs(db);
  }

  /** The row under {@code key}, if there is one, is about to be deleted. */
  synchronized void deleting(Bytes key) {
    sample.add(key);
    if (blobs.mayExist()) {
      deletedBlobs.deleting(key);
    }
  }

  /** Bytes that could be freed, estimated. Reads indexes of files. */
  long bytes() throws RocksDBException {
    List<Bytes> rows;
    double each;
    long before;
    synchronized (this) {
      if (found < 0) {
        found = foundAtStart();
      }
      before = found;
      rows = sample.keys();
      each = rows.isEmpty() ? 0 : (double) sample.count() / rows.size();
    }
    // Deleted blobs become garbage that RocksDB counts: their sum would count them twice.
    long inBlobs =
        Math.max(blobs.garbageBytes(), Math.min(deletedBlobs.bytes(), blobs.blobBytes()));
    return Math.min(before + (long) (each * sizes(rows)) + inBlobs, blobs.diskBytes());
  }

  /** Nobody knows which rows were deleted before: as if they had been like the others. */
  private long foundAtStart() throws RocksDBException {
    long rows = 0;
    long deleted = 0;
    long bytes = blobs.blobBytes() - blobs.garbageBytes();
    for (TableProperties file : db.getPropertiesOfAllTables().values()) {
      rows += file.getNumEntries() - file.getNumDeletions();
      deleted += file.getNumDeletions();
      bytes += file.getDataSize();
    }
    return rows == 0 ? 0 : Math.min(bytes, deleted * (bytes / rows));
  }

  private long sizes(List<Bytes> rows) {
    List<Slice> slices = new ArrayList<>();
    try {
      List<Range> ranges = new ArrayList<>();
      for (Bytes row : rows) {
        byte[] key = row.unsafeArray();
        Slice begin = new Slice(key);
        slices.add(begin);
        Slice end = new Slice(Arrays.copyOf(key, key.length + 1));
        slices.add(end);
        ranges.add(new Range(begin, end));
      }
      return ranges.isEmpty()
          ? 0
          : Arrays.stream(db.getApproximateSizes(ranges, SizeApproximationFlag.INCLUDE_FILES))
              .sum();
    } finally {
      slices.forEach(Slice::close);
    }
  }

  /** Rewrites the files without the rows deleted until now. Ends early after {@link #close}. */
  void free() throws RocksDBException {
    try (CompactRangeOptions options = new CompactRangeOptions()) {
      synchronized (this) {
        if (closing || freeing != null) {
          return;
        }
        if (blobs.mayExist()) {
          // The last level has rows that the snapshot of DeletedBlobs has kept, and refers to
          // blobs.
          options.setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
        }
        freeing = options.setExclusiveManualCompaction(false);
        sample = new KeySample();
        deletedBlobs.reset();
        found = 0;
      }
      try {
        db.compactRange(db.getDefaultColumnFamily(), null, null, options);
        blobs.collect(() -> db.compactRange(db.getDefaultColumnFamily(), null, null, options));
      } catch (RocksDBException e) {
        if (!options.canceled()) {
          throw e;
        }
      } finally {
        synchronized (this) {
          freeing = null;
        }
      }
    }
  }

  /** Before the database is closed, when nothing else uses it. */
  void release() {
    deletedBlobs.reset();
  }

  /** Nobody should wait for what can be done at any time. */
  synchronized void close() {
    closing = true;
    if (freeing != null) {
      freeing.setCanceled(true);
    }
  }
}
