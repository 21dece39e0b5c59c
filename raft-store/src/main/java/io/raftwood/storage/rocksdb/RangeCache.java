package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Short ranges of all tablets of a node, as RocksDB has them. Clients list the same prefixes again
 * and again, and RocksDB takes a microsecond for each row: it merges its memtables and files, and
 * passes the row's older versions.
 *
 * <p>Nothing here is ever corrected. A range belongs to one state of one RocksDB, and after a write
 * nobody asks for that state any more. Thread-safe.
 */
final class RangeCache {
  /** What a node gives to it, of its heap. When that is spent, it begins empty again. */
  static final int BYTES_MAX = 8 << 20;

  /** Most that the rows of one range take. */
  static final int RANGE_BYTES_MAX = 128 << 10;

  /** What the map and its objects take for a range, about. */
  private static final int ENTRY_BYTES = 256;

  private static final int REMEMBERED_MISSES = 1024;

  private final Map<Scan, byte[]> ranges = new ConcurrentHashMap<>();
  private final AtomicLong states = new AtomicLong();

  /** Hashes of walks that were not here. Threads may overwrite each other's. */
  private final int[] misses = new int[REMEMBERED_MISSES];

  private long bytes;

  /**
   * What is asked for.
   *
   * @param state from {@link #newState}
   */
  record Scan(long state, KeyRange range, boolean backward) {}

  /** A number for what a RocksDB has now, after it was opened or written to. */
  long newState() {
    return states.incrementAndGet();
  }

  /** The entries of {@code walk}, from here or from {@code stored}. */
  StorageCursor open(Scan walk, Supplier<StorageCursor> stored) {
    byte[] kept = ranges.get(walk);
    if (kept != null) {
      return new Replay(kept);
    }
    return missedBefore(walk) ? new Recording(walk, stored.get()) : stored.get();
  }

  /** Who pages once through a large store must not pay for copies that nobody reads. */
  private boolean missedBefore(Scan walk) {
    int hash = walk.hashCode();
    int place = PackedRow.mix(hash) & REMEMBERED_MISSES - 1;
    boolean again = misses[place] == hash;
    misses[place] = hash;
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
    if (ranges.put(walk, rows) == null) {
      bytes += needed;
    }
  }

  /** What has been taken of the heap. */
  synchronized long bytes() {
    return bytes;
  }

  /** Notes what a walk over RocksDB finds, and keeps that if the walk gets to its end. */
  private final class Recording implements StorageCursor {
    private final Scan walk;
    private final StorageCursor stored;
    private final List<Map.Entry<Bytes, Bytes>> entries = new ArrayList<>();
    private int length;
    private boolean recording = true;
    private Bytes key = Bytes.EMPTY;
    private Bytes value = Bytes.EMPTY;

    Recording(Scan walk, StorageCursor stored) {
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
        recording = false;
        keep(walk, packed());
      }
      return found;
    }

    private void note() {
      if (recording) {
        entries.add(Map.entry(key, value));
        length += PackedRow.bytes(key, Optional.of(value));
        recording = length <= RANGE_BYTES_MAX;
      }
    }

    private byte[] packed() {
      byte[] rows = new byte[length];
      int at = 0;
      for (Map.Entry<Bytes, Bytes> entry : entries) {
        PackedRow.write(rows, at, entry.getKey(), Optional.of(entry.getValue()));
        at = PackedRow.end(rows, at);
      }
      return rows;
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
      // A closed cursor finds no more entries, which must not be taken for the end of the range.
      recording = false;
      stored.close();
    }
  }

  /** Walks rows that were kept. */
  private static final class Replay implements StorageCursor {
    private final byte[] rows;
    private int at;
    private int end;
    private Bytes key = Bytes.EMPTY;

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
      key = PackedRow.key(rows, at);
      return true;
    }

    @Override
    public Bytes key() {
      return key;
    }

    @Override
    public Bytes value() {
      return PackedRow.value(rows, at, key).orElseThrow();
    }

    @Override
    public void close() {
      end = rows.length;
    }
  }
}
