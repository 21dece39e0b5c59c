package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/**
 * Estimates the dead bytes in the tables of one database: at evenly spaced offsets it compares what
 * a short key range takes on disk with its live rows. That needs no record of the writes, so it
 * holds across restarts. Rows count uncompressed, so the estimate errs low. Thread-safe.
 */
final class TableSample {
  private static final int RANGES = 32;

  /** Sizes on disk are known to a block in each level, so a range has several. */
  private static final long RANGE_BYTES = 128 << 10;

  /** A smaller share of a range may be that error. */
  private static final double DEAD_SHARE_MIN = 0.25;

  private static final long TABLE_BYTES_MIN = 1 << 20;

  /** After so many live bytes, the remaining ranges are left to the next estimate. */
  private static final long READ_BYTES_MAX = 16 << 20;

  /** The lengths, sequence number and filter bits of a row. */
  private static final int ROW_OVERHEAD_BYTES = 13;

  /** Of a range's bounds. Longer keys also weigh in the index, whose two levels repeat them. */
  private static final int KEY_BYTES_MAX = 256;

  /** Writes that cannot have replaced this share of the tables are not worth a new sample. */
  private static final double REPLACED_SHARE_MIN = 0.125;

  private static final byte[] NONE = new byte[0];

  private final RocksDB db;
  private final double[] deadShares = new double[RANGES];
  private final AtomicBoolean invalid = new AtomicBoolean();
  private int next;
  private long readBytes;
  private long sampledBytes;
  private long sampledSequence;
  private long largestRow;

  /** The ranges that were not read since the tables last changed. */
  private int stale;

  /** The sequence number at the end of a reclaim, until its result has been sampled; else -1. */
  private long reclaimed = -1;

  private boolean survived;

  TableSample(RocksDB db) {
    this.db = db;
  }

  /** The dead part of {@code tableBytes}, which is what all tables take. Reads rows. */
  synchronized long deadBytes(long tableBytes) throws RocksDBException {
    if (tableBytes < TABLE_BYTES_MIN || isPinned()) {
      return 0;
    }
    if (invalid.getAndSet(false) || tableBytes != sampledBytes && isOutdated(tableBytes)) {
      sampledSequence = db.getLatestSequenceNumber();
      largestRow = 0;
      sampledBytes = tableBytes;
      stale = RANGES;
    }
    if (stale > 0) {
      sample();
    }
    long dead = (long) (Arrays.stream(deadShares).sum() / RANGES * tableBytes);
    survived = dead > 0 && (survived || reclaimed >= 0);
    reclaimed = -1;
    return dead;
  }

  /** The sample goes by bytes, so it has met the large rows if they matter. */
  private boolean isOutdated(long tableBytes) {
    double replaced = (double) (db.getLatestSequenceNumber() - sampledSequence) * largestRow;
    return reclaimed >= 0
        || stale > 0
        || largestRow == 0
        || Math.abs(tableBytes - sampledBytes) > sampledBytes / RANGES
        || replaced >= REPLACED_SHARE_MIN * tableBytes;
  }

  /** Whether a snapshot keeps rows from before the last reclaim, so that another is futile. */
  private boolean isPinned() throws RocksDBException {
    return db.getLongProperty("rocksdb.num-snapshots") > 0
        && db.getLongProperty("rocksdb.oldest-snapshot-sequence") < reclaimed;
  }

  /** Any number of rows may have died. Does not wait for a sample in progress. */
  void invalidate() {
    invalid.set(true);
  }

  synchronized void noteReclaim() {
    reclaimed = db.getLatestSequenceNumber();
  }

  /** Whether dead rows have outlived a reclaim: they may be in the last level by now. */
  synchronized boolean hasSurvivors() {
    return survived;
  }

  private void sample() {
    Map<Bytes, Long> offsets = new HashMap<>();
    readBytes = 0;
    int first = next;
    for (int step = 0; step < RANGES; step++) {
      int at = (first + step) % RANGES;
      if (readBytes < READ_BYTES_MAX) {
        next = (at + 1) % RANGES;
        stale--;
      } else if (deadShares[at] == 0) {
        continue; // the others are checked in any case: a compaction may have freed them
      }
      deadShares[at] = deadShare(offsets, (long) ((at + 0.5) / RANGES * sampledBytes));
    }
  }

  /** Of the block at {@code offset} and some before it. */
  private double deadShare(Map<Bytes, Long> offsets, long offset) {
    byte[] last = lastKeyUpTo(offsets, offset);
    long begin = offsetOf(offsets, last) - RANGE_BYTES;
    byte[] from = begin < 0 ? NONE : extended(lastKeyUpTo(offsets, begin), 0);
    byte[] to = extended(last, 0);
    // A compaction meanwhile can make the offsets contradict each other.
    long stored = Arrays.compareUnsigned(from, to) < 0 ? size(from, to) : 0;
    if (stored < RANGE_BYTES / 2) {
      return 0;
    }
    double share = 1 - (double) liveBytes(from, to, stored) / stored;
    return share < DEAD_SHARE_MIN ? 0 : share;
  }

  /** Bisects byte by byte, for RocksDB tells the offset of a key but not the key at an offset. */
  private byte[] lastKeyUpTo(Map<Bytes, Long> offsets, long offset) {
    byte[] key = NONE;
    while (key.length < KEY_BYTES_MAX && offsetOf(offsets, extended(key, 0)) <= offset) {
      int last = 0;
      for (int bit = 0x80; bit > 0; bit >>= 1) {
        if (offsetOf(offsets, extended(key, last | bit)) <= offset) {
          last |= bit;
        }
      }
      key = extended(key, last);
    }
    return key;
  }

  private static byte[] extended(byte[] key, int last) {
    byte[] longer = Arrays.copyOf(key, key.length + 1);
    longer[key.length] = (byte) last;
    return longer;
  }

  private long offsetOf(Map<Bytes, Long> known, byte[] key) {
    return known.computeIfAbsent(Bytes.wrap(key), same -> size(NONE, key));
  }

  private long size(byte[] from, byte[] to) {
    try (Slice begin = new Slice(from);
        Slice end = new Slice(to)) {
      return db.getApproximateSizes(
              List.of(new Range(begin, end)), SizeApproximationFlag.INCLUDE_FILES)[0];
    }
  }

  /** Counts until it has {@code enough}. */
  private long liveBytes(byte[] from, byte[] to, long enough) {
    try (Slice end = new Slice(to);
        ReadOptions options = new ReadOptions();
        RocksIterator rows =
            db.newIterator(options.setFillCache(false).setIterateUpperBound(end))) {
      long bytes = 0;
      for (rows.seek(from); bytes < enough && rows.isValid(); rows.next()) {
        long key = rows.key(NONE);
        long row = ROW_OVERHEAD_BYTES + (key > KEY_BYTES_MAX ? 3 * key : key) + rows.value(NONE);
        largestRow = Math.max(largestRow, row);
        bytes += row;
      }
      rows.status();
      readBytes += bytes;
      return bytes;
    } catch (RocksDBException e) {
      return enough; // damage is for readers and the scrubber to report
    }
  }
}
