package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Reads values from RocksDB so that a large one has its working memory before it is on the heap.
 */
final class StoredValues {
  /** Larger values are read twice, unless the thread's working memory is unbounded. */
  static final int SMALL_BYTES = 64 << 10;

  private static final ThreadLocal<byte[]> BUFFER =
      ThreadLocal.withInitial(() -> new byte[SMALL_BYTES]);

  /** RocksDB unpacks a whole value to tell its length; every group's thread could at once. */
  private static final Semaphore LOOKUPS =
      new Semaphore(Math.max(4, Runtime.getRuntime().availableProcessors()));

  private StoredValues() {}

  /** Thrown instead of reading a large value. Expected, so it has no stack trace. */
  static final class LargeValueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int length;

    LargeValueException(int length) {
      super("a large value", null, false, false);
      this.length = length;
    }

    /** Reads the value once there is memory for it; no lock may be held. */
    Optional<Bytes> read(RocksDB db, ReadOptions options, Bytes key) throws RocksDBException {
      MemoryMeter.useValue(length);
      return whole(db, options, key);
    }
  }

  /**
   * The value under {@code key}. Never waits for memory.
   *
   * @throws LargeValueException if it would have to ask for some
   */
  static Optional<Bytes> getSmall(RocksDB db, ReadOptions options, Bytes key)
      throws RocksDBException {
    if (MemoryMeter.isUnbounded()) {
      return whole(db, options, key);
    }
    byte[] buffer = BUFFER.get();
    int length;
    LOOKUPS.acquireUninterruptibly();
    try {
      length = db.get(options, key.unsafeArray(), buffer);
    } finally {
      LOOKUPS.release();
    }
    if (length > buffer.length) {
      throw new LargeValueException(length);
    }
    return length == RocksDB.NOT_FOUND
        ? Optional.empty()
        : Optional.of(Bytes.wrap(Arrays.copyOf(buffer, length)));
  }

  private static Optional<Bytes> whole(RocksDB db, ReadOptions options, Bytes key)
      throws RocksDBException {
    return Optional.ofNullable(db.get(options, key.unsafeArray())).map(Bytes::wrap);
  }
}
