package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.storage.DiskReads;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLongArray;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Reads values from RocksDB so that a large one has its working memory before it is on the heap.
 */
final class StoredValues {
  /** A larger value is read twice, unless its length is known or working memory is unbounded. */
  static final int SMALL_BYTES = 64 << 10;

  private static final ThreadLocal<byte[]> BUFFER =
      ThreadLocal.withInitial(() -> new byte[SMALL_BYTES]);

  /**
   * RocksDB unpacks a whole value to tell its length; every group's thread could at once. The
   * threads of {@link DiskReads} have a bound of their own, and the caches hold nothing packed.
   */
  private static final Semaphore LOOKUPS =
      new Semaphore(Math.max(4, Runtime.getRuntime().availableProcessors()));

  /**
   * The last known lengths of large values, each below the hash of its key. Only hints: keys
   * collide, and values change.
   */
  private static final AtomicLongArray LENGTHS = new AtomicLongArray(1024);

  private StoredValues() {}

  private static int knownLength(Bytes key) {
    long entry = LENGTHS.getOpaque(place(key));
    return (int) (entry >> Integer.SIZE) == key.hashCode() ? (int) entry : 0;
  }

  private static void noteLength(Reading reading, Bytes key, int length) {
    reading.disk().noteValue(length);
    boolean large = length > SMALL_BYTES;
    if (large || knownLength(key) > 0) {
      LENGTHS.setOpaque(place(key), large ? (long) key.hashCode() << Integer.SIZE | length : 0);
    }
  }

  private static int place(Bytes key) {
    return key.hashCode() & LENGTHS.length() - 1;
  }

  /** Thrown instead of reading a large value. Expected, so it has no stack trace. */
  static final class LargeValueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int length;

    LargeValueException(int length) {
      super("a large value", null, false, false);
      this.length = length;
    }

    /** Reads the value once there is memory for it; no lock may be held. */
    Optional<Bytes> read(RocksDB db, Reading reading, Bytes key) throws RocksDBException {
      MemoryMeter.useValue(length);
      byte[] buffer = new byte[length];
      int actual = lookUp(db, reading, key, buffer);
      if (actual > length) {
        MemoryMeter.useValue(actual);
        return whole(db, reading, key);
      }
      return actual == RocksDB.NOT_FOUND
          ? Optional.empty()
          : Optional.of(Bytes.wrap(buffer).slice(0, actual));
    }
  }

  /**
   * The value under {@code key}. Never waits for memory.
   *
   * @throws LargeValueException if it would have to ask for some
   */
  static Optional<Bytes> getSmall(RocksDB db, Reading reading, Bytes key) throws RocksDBException {
    if (MemoryMeter.isUnbounded()) {
      return whole(db, reading, key);
    }
    int known = knownLength(key);
    byte[] buffer = BUFFER.get();
    int length = known > 0 ? known : lookUp(db, reading, key, buffer);
    if (length > buffer.length) {
      throw new LargeValueException(length);
    }
    return length == RocksDB.NOT_FOUND
        ? Optional.empty()
        : Optional.of(Bytes.wrap(Arrays.copyOf(buffer, length)));
  }

  private static Optional<Bytes> whole(RocksDB db, Reading reading, Bytes key)
      throws RocksDBException {
    long began = Reading.begin(db);
    byte[] value;
    try {
      value = db.get(reading.options(), key.unsafeArray());
    } catch (RocksDBException e) {
      throw Reading.unlessMiss(e);
    }
    noteLength(reading, key, value == null ? 0 : value.length);
    reading.end(db, began);
    return Optional.ofNullable(value).map(Bytes::wrap);
  }

  /** Fills {@code buffer}, and returns the value's whole length. */
  private static int lookUp(RocksDB db, Reading reading, Bytes key, byte[] buffer)
      throws RocksDBException {
    boolean bounded = !DiskReads.isCacheOnly() && !DiskReads.isPoolThread();
    if (bounded) {
      LOOKUPS.acquireUninterruptibly();
    }
    try {
      long began = Reading.begin(db);
      int length = db.get(reading.options(), key.unsafeArray(), buffer);
      noteLength(reading, key, length);
      reading.end(db, began);
      return length;
    } catch (RocksDBException e) {
      throw Reading.unlessMiss(e);
    } finally {
      if (bounded) {
        LOOKUPS.release();
      }
    }
  }
}
