package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.StorageException;
import java.lang.reflect.Constructor;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Decides when one database writes large values to blob files, and collects their garbage.
 *
 * <p>Compactions rewrite a value in a table five to ten times, and one in a blob file never. But
 * RocksDB's Java API has no cache for blobs, and every flush makes another file, however small. So
 * they are written only while a database that has outgrown the block cache gets many large values.
 *
 * <p>RocksDB's own garbage collection copies the oldest blob files in every compaction, whether
 * they hold garbage or not. It is on only during {@link #collect}. Thread-safe.
 */
final class BlobPolicy {
  /** A quarter of a block. */
  static final int VALUE_BYTES_MIN = 4096;

  /** Recent writes of large values must reach this to enable blob files; see {@link #adjust}. */
  private static final long WRITTEN_BYTES_MIN = 8 << 20;

  /** A collection runs if at least one part in so many of the blob files is garbage. */
  private static final int GARBAGE_PART = 20;

  /** A round of a collection copies at least one part in so many of the blob files. */
  private static final int COPY_PART = 16;

  private final RocksDB db;
  private final long diskBytesMin;
  private final long copyBytesMin;
  private final AtomicLong written = new AtomicLong();
  private volatile boolean mayExist;
  private boolean enabled;
  private boolean collecting;

  /** A compaction of tables; returns whether it completed. */
  interface Compaction {
    boolean run() throws RocksDBException;
  }

  /**
   * A database of less than {@code diskBytesMin} writes no blob files. A round of a collection
   * copies {@code copyBytesMin} or more.
   */
  BlobPolicy(RocksDB db, long diskBytesMin, long copyBytesMin) {
    this.copyBytesMin = copyBytesMin;
    this.db = db;
    this.diskBytesMin = diskBytesMin;
    try {
      mayExist = blobBytes() > 0;
    } catch (RocksDBException e) {
      throw new StorageException("cannot measure the blob files", e);
    }
  }

  /** Whether there may be blob files; costs no native call. */
  boolean mayExist() {
    return mayExist;
  }

  /** Counts a value that is given to the database. */
  void count(Bytes value) {
    if (value.length() >= VALUE_BYTES_MIN) {
      written.addAndGet(value.length());
    }
  }

  /** Turns blob files on or off, by what was written lately. Writes a file. */
  synchronized void adjust() throws RocksDBException {
    // Half is carried over: two flushes can follow each other at once.
    boolean wanted =
        written.getAndUpdate(bytes -> bytes / 2) >= WRITTEN_BYTES_MIN
            && diskBytes() >= diskBytesMin;
    if (wanted != enabled && !collecting) {
      configure(wanted, 0);
    }
  }

  /** Bytes of all tables and blob files. */
  long diskBytes() throws RocksDBException {
    return tableBytes() + blobBytes();
  }

  long tableBytes() throws RocksDBException {
    return db.getLongProperty("rocksdb.live-sst-files-size");
  }

  long blobBytes() throws RocksDBException {
    return db.getLongProperty("rocksdb.live-blob-file-size");
  }

  /** Bytes of the blobs whose rows compactions have dropped. */
  long garbageBytes() throws RocksDBException {
    return db.getLongProperty("rocksdb.live-blob-file-garbage-size");
  }

  /**
   * The share of the blob files that is worth collecting now; 0 if there is little garbage. A large
   * database takes several rounds, so that it never needs twice its size.
   */
  double shareToCollect() throws RocksDBException {
    long all = blobBytes();
    long garbage = garbageBytes();
    if (garbage == 0 || garbage * GARBAGE_PART < all) {
      return 0;
    }
    // No less than the tables, which are rewritten each time.
    long copied = Math.max(Math.max(copyBytesMin, all / COPY_PART), tableBytes());
    return Math.min(1, copied / Math.max(1.0, all - garbage));
  }

  /**
   * Has {@code compaction} copy what lives in the {@code oldest} share of the blob files. One
   * thread at a time.
   */
  boolean collect(double oldest, Compaction compaction) throws RocksDBException {
    // Without blob files, the copies go into the tables.
    boolean enable = diskBytes() - garbageBytes() >= diskBytesMin;
    configure(enable, oldest);
    try {
      return compaction.run();
    } finally {
      configure(enable, 0);
    }
  }

  /** Compactions collect the {@code oldest} share of the blob files. */
  private synchronized void configure(boolean enable, double oldest) throws RocksDBException {
    if (enable) {
      mayExist = true;
    }
    db.setOptions(options(enable, oldest));
    enabled = enable;
    collecting = oldest > 0;
  }

  /**
   * RocksDB parses numbers by the locale of the process, and takes 0.5 for 0 where that has decimal
   * commas. The binding's builder always writes a point, so this goes past it, to an exponent.
   */
  static MutableColumnFamilyOptions options(boolean enable, double oldest) {
    String[] names = {
      "enable_blob_files", "enable_blob_garbage_collection", "blob_garbage_collection_age_cutoff"
    };
    String[] values = {
      String.valueOf(enable), String.valueOf(oldest > 0), (long) Math.ceil(oldest * 1e6) + "e-6"
    };
    try {
      Constructor<MutableColumnFamilyOptions> fromText =
          MutableColumnFamilyOptions.class.getDeclaredConstructor(String[].class, String[].class);
      fromText.setAccessible(true);
      return fromText.newInstance(names, values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this RocksDB makes its options in another way", e);
    }
  }
}
