package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Tablet.Reclaim;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.TableProperties;

/**
 * The disk space that deleted and overwritten rows still take in one database. RocksDB rewrites
 * files when much is added; a delete or a shorter value adds next to nothing, so after many of them
 * it would leave everything as it is.
 *
 * <p>How much it is follows from a sample of the deleted rows, looked up in the files of now: what
 * RocksDB has rewritten meanwhile does not count. Overwritten rows show in a {@link TableSample}.
 * Thread-safe.
 */
final class DeletedSpace {
  private final RocksDB db;
  private final BlobPolicy blobs;
  private final Compactions compactions;
  private final DeletedBlobs deletedBlobs;
  private final DeletedRanges deletedRanges;
  private final Function<Boolean, ReclaimPass> passes;
  private KeySample sample = new KeySample();
  private final TableSample tables;
  private long found = -1;

  /** The blobs that were dead before {@link #deletedBlobs} began to count; negative = unknown. */
  private final AtomicLong earlierBlobs = new AtomicLong(-1);

  private final AtomicBoolean fullDemanded = new AtomicBoolean();

  /** Held during a step, and guards {@link #pass}. */
  private final Object freeing = new Object();

  private Optional<ReclaimPass> pass = Optional.empty();

  DeletedSpace(RocksDB db, BlobPolicy blobs, Compactions compactions, long pieceBytes) {
    this.db = db;
    this.blobs = blobs;
    this.compactions = compactions;
    deletedBlobs = new DeletedBlobs(db);
    deletedRanges = new DeletedRanges(db, compactions);
    tables = new TableSample(db);
    passes =
        full -> new ReclaimPass(db, blobs, compactions, pieceBytes, full, tables.hasSurvivors());
  }

  /** The row under {@code key} is about to get {@code value}. */
  void putting(Bytes key, Bytes value) {
    blobs.count(value);
    if (blobs.mayExist()) {
      deletedBlobs.putting(key, value);
    }
  }

  /** The row under {@code key}, if there is one, is about to be deleted. */
  synchronized void deleting(Bytes key) {
    sample.add(key);
    if (blobs.mayExist()) {
      deletedBlobs.deleting(key);
    }
  }

  /** Rows were deleted whose keys are unknown, so only samples of the files can find them. */
  void rangeDeleted(KeyRange range) {
    deletedRanges.add(range);
    resample();
  }

  private void resample() {
    tables.invalidate();
    deletedBlobs.reset();
    // A new number each time, so that a sample in progress does not count.
    earlierBlobs.updateAndGet(bytes -> Math.min(bytes, 0) - 1);
  }

  /** What deleted ranges took. Blob files have no order, so all their garbage counts. */
  long rangeBytes() throws RocksDBException {
    return deletedRanges.isEmpty() ? 0 : deletedRanges.tableBytes() + inBlobs();
  }

  void compactRanges() throws RocksDBException {
    synchronized (freeing) {
      deletedRanges.compact();
      resample();
    }
  }

  /** Bytes that could be freed, estimated. Reads samples of the files. */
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
    long inTables =
        Math.max(before + (long) (each * sizes(rows)), tables.deadBytes(blobs.tableBytes()));
    return Math.min(inTables + inBlobs(), blobs.diskBytes());
  }

  private long inBlobs() throws RocksDBException {
    long counted = deletedBlobs.bytes();
    long earlier = earlierBlobs.get();
    if (earlier < 0) {
      earlierBlobs.compareAndSet(earlier, Math.max(0, BlobSample.deadBytes(db) - counted));
    }
    // Deleted blobs become garbage that RocksDB counts: their sum would count them twice.
    return Math.max(
        blobs.garbageBytes(), Math.min(earlierBlobs.get() + counted, blobs.blobBytes()));
  }

  /** Estimates deletes from before the start by assuming that those rows had the average size. */
  private long foundAtStart() throws RocksDBException {
    long rows = 0;
    long deleted = 0;
    long bytes = 0;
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

  /** Takes a step in rewriting the files without the rows that were dead at the first step. */
  Reclaim free() throws RocksDBException {
    synchronized (freeing) {
      boolean full = fullDemanded.getAndSet(false);
      if (full || pass.isEmpty()) {
        pass = Optional.of(passes.apply(full));
        forget();
      }
      Reclaim result = pass.orElseThrow().step();
      if (result == Reclaim.DONE) {
        pass = Optional.empty();
        tables.noteReclaim();
      }
      return result;
    }
  }

  /** Compacts the keys with {@code prefix}, unless they take more than {@code bytesMax}. */
  boolean free(Bytes prefix, long bytesMax) throws RocksDBException {
    byte[] first = prefix.unsafeArray();
    byte[] last = prefix.behindPrefix().orElse(Bytes.of(0xff)).unsafeArray();
    try (Slice begin = new Slice(first);
        Slice end = new Slice(last)) {
      List<Range> range = List.of(new Range(begin, end));
      if (db.getApproximateSizes(range, SizeApproximationFlag.INCLUDE_FILES)[0] > bytesMax) {
        return false;
      }
    }
    synchronized (freeing) {
      return compactions.run(first, last, true);
    }
  }

  private synchronized void forget() {
    sample = new KeySample();
    deletedBlobs.reset();
    found = 0;
    earlierBlobs.set(0);
  }

  /** The next step begins anew, and collects all blob files that need it. */
  void demandFull() {
    fullDemanded.set(true);
  }

  /** Call before the database is closed, when nothing else uses it. */
  void release() {
    deletedBlobs.reset();
  }
}
