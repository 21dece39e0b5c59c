package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.storage.CacheCounter;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;

/**
 * A node-wide cache of short key ranges, as RocksDB has them. Clients list the same prefixes again
 * and again, and RocksDB takes a microsecond for each row: it merges its memtables and files, and
 * passes the row's older versions.
 *
 * <p>Of a walk that ended early, such as a page of a sorted set, the beginning is kept. The
 * smallest ranges, such as hashes, are many: each lies in the {@link RowCache}, as one row.
 *
 * <p>Nothing here is ever corrected. A range is kept under a version, and after a write nobody asks
 * for that version any more. The ranges of an object have its version, which writes of most other
 * rows leave alone. Thread-safe.
 */
final class RangeCache {
  /** The cache's heap budget. When it is exceeded, the cache is cleared. */
  static final int BYTES_MAX = Math.toIntExact(MemoryPlan.RANGE_CACHE.bytes());

  /** Most that the rows of one range take. */
  static final int RANGE_BYTES_MAX = 128 << 10;

  /** What the map and its objects take for a range, about. */
  private static final int ENTRY_BYTES = 256;

  private static final int REMEMBERED_MISSES = 2048;
  private static final int OBJECT_VERSIONS = 1 << 16;

  /** Most that a range in the row cache takes, and most rows that may be asked of it. */
  private static final int SMALL_BYTES_MAX = 4096;

  private static final int SMALL_ROWS_MAX = 64;

  /** A cached range begins with the offset of its last row, or with this if it is complete. */
  private static final int WHOLE = 0;

  private static final int ROWS_AT = Integer.BYTES;

  private final Map<Scan, byte[]> ranges = new ConcurrentHashMap<>();
  private final RowCache small;

  /** Hashes of scans that missed the cache. Threads may overwrite each other's. */
  private final int[] misses = new int[REMEMBERED_MISSES];

  /** By the hash of an object's prefix. Objects that share one invalidate each other. */
  private final AtomicLongArray objectVersions = new AtomicLongArray(OBJECT_VERSIONS);

  private long bytes;

  /** Keeps its smallest ranges in {@code small}. */
  RangeCache(RowCache small) {
    this.small = small;
  }

  /**
   * The cache key of a scan.
   *
   * @param tablet its {@link RowCache#owner}
   * @param version from 0; rises whenever RocksDB gets a row in the range
   * @param ofObject whether the range lies within one object
   */
  record Scan(long tablet, long version, boolean ofObject, KeyRange range, boolean backward) {
    /** The owner ID in the row cache: negative, unlike that of any tablet. */
    long owner() {
      return ~version;
    }

    /** Distinguishes this scan from the others of its version. */
    Bytes key() {
      Bytes to = range.to().orElse(Bytes.EMPTY);
      return new ByteWriter(Long.BYTES + 1 + ByteWriter.sizedLength(range.from()) + to.length())
          .u64(tablet)
          .u8((backward ? 1 : 0) | (range.to().isPresent() ? 2 : 0))
          .sized(range.from())
          .raw(to)
          .toBytes();
    }
  }

  /** A walk over what a tablet's RocksDB has now, after so many {@code writes}. */
  Scan scan(long tablet, long writes, KeyRange range, boolean backward) {
    Optional<Bytes> object = KeySections.object(range);
    long version = object.isPresent() ? objectVersions.get(versionAt(object.get())) : writes;
    return new Scan(tablet, version, object.isPresent(), range, backward);
  }

  /** To be called after RocksDB has got a row, while walks still have that row laid over it. */
  void written(Bytes key) {
    KeySections.object(key).ifPresent(object -> objectVersions.incrementAndGet(versionAt(object)));
  }

  private static int versionAt(Bytes object) {
    return object.hashCode() & OBJECT_VERSIONS - 1;
  }

  /**
   * The first entries of {@code walk}, from here or from {@code stored}.
   *
   * @param least as for {@link io.raftwood.storage.StorageView#first}
   * @param unwritten the changes in the range, which are laid over them
   */
  StorageCursor open(
      Scan walk, int least, List<UnwrittenStart.Row> unwritten, Supplier<StorageCursor> stored) {
    Bytes key = walk.key();
    boolean few = least <= SMALL_ROWS_MAX;
    Optional<Bytes> inRow = few ? small.peek(walk.owner(), key) : Optional.empty();
    Optional<StorageCursor> kept =
        inRow
            .flatMap(rows -> replay(rows.unsafeArray(), walk, least, unwritten))
            .or(() ->
                Optional.ofNullable(ranges.get(walk))
                    .flatMap(rows -> replay(rows, walk, least, unwritten)));
    CacheCounter.RANGE.count(kept.isPresent());
    if (kept.isPresent()) {
      return kept.get();
    }
    boolean again = missedBefore(key.hashCode() + Long.hashCode(walk.version()));
    // A small object is kept at its first read, as a row is.
    StorageCursor cursor =
        again || few && walk.ofObject()
            ? new Recording(walk, stored.get(), few, again ? RANGE_BYTES_MAX : SMALL_BYTES_MAX)
            : stored.get();
    return overlaid(cursor, walk, unwritten);
  }

  /** Empty if {@code rows} are only the beginning of the range, and too few. */
  private static Optional<StorageCursor> replay(
      byte[] rows, Scan walk, int least, List<UnwrittenStart.Row> unwritten) {
    int lastAt = ByteBuffer.wrap(rows).getInt();
    if (lastAt == WHOLE) {
      return Optional.of(overlaid(new Replay(rows), walk, unwritten));
    }
    // Changes behind the last row would be shown without RocksDB's rows between them.
    KeyRange known =
        UnwrittenStart.upTo(walk.range(), walk.backward(), PackedRow.key(rows, lastAt));
    List<UnwrittenStart.Row> within =
        unwritten.stream().filter(row -> known.contains(row.key())).toList();
    try (StorageCursor trial = overlaid(new Replay(rows), walk, within)) {
      for (int left = least; left > 0; left--) {
        if (!trial.next()) {
          return Optional.empty();
        }
      }
    }
    return Optional.of(overlaid(new Replay(rows), walk, within));
  }

  private static StorageCursor overlaid(
      StorageCursor stored, Scan walk, List<UnwrittenStart.Row> unwritten) {
    return unwritten.isEmpty() ? stored : new OverlaidCursor(stored, unwritten, walk.backward());
  }

  /**
   * Admits a range at its second miss, so that a single pass over a store copies nothing. A miss is
   * noted in two places: with one, two ranges that share it and come in turns would never get in.
   */
  private boolean missedBefore(int hash) {
    int place = hash & misses.length - 1;
    int other = hash >>> Integer.SIZE / 2 & misses.length - 1;
    boolean again = misses[place] == hash || misses[other] == hash;
    misses[place] = hash;
    misses[other] = hash;
    return again;
  }

  private synchronized void keep(Scan walk, byte[] rows) {
    KeyRange range = walk.range();
    int needed =
        ENTRY_BYTES + range.from().length() + range.to().map(Bytes::length).orElse(0) + rows.length;
    if (bytes + needed > BYTES_MAX) {
      ranges.clear();
      bytes = 0;
    }
    byte[] old = ranges.put(walk, rows);
    bytes += old == null ? needed : rows.length - old.length;
  }

  /** What has been taken of the heap. */
  synchronized long bytes() {
    return bytes;
  }

  /** Notes what a walk over RocksDB finds, and keeps that when the walk ends. */
  private final class Recording implements StorageCursor {
    private final Scan walk;
    private final StorageCursor stored;
    private final List<Map.Entry<Bytes, Bytes>> entries = new ArrayList<>();
    private final boolean few;
    private final int bytesMax;
    private int length = ROWS_AT;
    private boolean recording = true;
    private Bytes key = Bytes.EMPTY;
    private Bytes value = Bytes.EMPTY;

    Recording(Scan walk, StorageCursor stored, boolean few, int bytesMax) {
      this.few = few;
      this.bytesMax = bytesMax;
      this.walk = walk;
      this.stored = stored;
    }

    @Override
    public boolean next() {
      boolean found = stored.next();
      if (found) {
        key = stored.key();
        value = stored.value();
        note();
      } else if (recording) {
        finish(true);
      }
      return found;
    }

    private void note() {
      if (recording) {
        entries.add(Map.entry(key, value));
        length += PackedRow.bytes(key, Optional.of(value));
        recording = length <= bytesMax;
      }
    }

    private void finish(boolean whole) {
      recording = false;
      byte[] rows = new byte[length];
      int at = ROWS_AT;
      int lastAt = at;
      for (Map.Entry<Bytes, Bytes> entry : entries) {
        PackedRow.write(rows, at, entry.getKey(), Optional.of(entry.getValue()));
        lastAt = at;
        at = PackedRow.end(rows, at);
      }
      ByteBuffer.wrap(rows).putInt(whole ? WHOLE : lastAt);
      if (few && length <= SMALL_BYTES_MAX) {
        small.changed(walk.owner(), walk.key(), Optional.of(Bytes.wrap(rows)));
      } else {
        keep(walk, rows);
      }
    }

    @Override
    public Bytes key() {
      return key;
    }

    @Override
    public Bytes value() {
      return value;
    }

    @Override
    public void close() {
      stored.close();
      if (recording && !entries.isEmpty()) {
        finish(false);
      }
      // A closed cursor finds no more entries, which must not be taken for the end of the range.
      recording = false;
    }
  }

  /** Walks rows that were kept. */
  private static final class Replay implements StorageCursor {
    private final byte[] rows;
    private int at;
    private int end = ROWS_AT;

    Replay(byte[] rows) {
      this.rows = rows;
    }

    @Override
    public boolean next() {
      if (end == rows.length) {
        return false;
      }
      at = end;
      end = PackedRow.end(rows, at);
      return true;
    }

    @Override
    public Bytes key() {
      return PackedRow.key(rows, at);
    }

    @Override
    public Bytes value() {
      int from = at + PackedRow.KEY_AT + PackedRow.keyLength(rows, at);
      return from == end ? Bytes.EMPTY : Bytes.wrap(Arrays.copyOfRange(rows, from, end));
    }

    @Override
    public void close() {
      end = rows.length;
    }
  }
}
