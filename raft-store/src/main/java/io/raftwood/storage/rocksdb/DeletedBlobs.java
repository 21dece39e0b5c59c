package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/**
 * How large the blobs of deleted rows are. RocksDB learns that only when a compaction drops the
 * rows, which may be never, and its size estimates know nothing of a single blob. So a snapshot is
 * kept from before the deletes until the next estimate, which reads a sample of the values there.
 * Thread-safe.
 */
final class DeletedBlobs {
  /** What one estimate reads, and one value more. */
  private static final long READ_BYTES_MAX = 64 << 20;

  private static final byte[] NO_BUFFER = new byte[0];

  private final RocksDB db;
  private Optional<Snapshot> before = Optional.empty();
  private KeySample keys = new KeySample();
  private final AtomicLong bytes = new AtomicLong();

  DeletedBlobs(RocksDB db) {
    this.db = db;
  }

  /** The row under {@code key} is about to be deleted. */
  synchronized void deleting(Bytes key) {
    before = before.or(() -> Optional.of(db.getSnapshot()));
    keys.add(key);
  }

  /** Bytes deleted since {@link #reset}, estimated. Reads values. */
  long bytes() throws RocksDBException {
    Optional<Snapshot> snapshot;
    KeySample deleted;
    synchronized (this) {
      snapshot = before;
      deleted = keys;
      before = Optional.empty();
      keys = new KeySample();
    }
    if (snapshot.isPresent()) {
      try (ReadOptions options = new ReadOptions()) {
        options.setSnapshot(snapshot.get()).setFillCache(false);
        bytes.addAndGet((long) (meanBytes(options, deleted.keys()) * deleted.count()));
      } finally {
        db.releaseSnapshot(snapshot.get());
      }
    }
    return bytes.get();
  }

  private double meanBytes(ReadOptions options, List<Bytes> sample) throws RocksDBException {
    List<Bytes> shuffled = new ArrayList<>(sample);
    Collections.shuffle(shuffled);
    long sum = 0;
    int read = 0;
    while (read < shuffled.size() && sum < READ_BYTES_MAX) {
      int length = db.get(options, shuffled.get(read++).unsafeArray(), NO_BUFFER);
      sum += length >= BlobPolicy.VALUE_BYTES_MIN ? length : 0;
    }
    return (double) sum / read;
  }

  /**
   * Forgets all deletes, and releases the snapshot: it would keep their rows from being dropped.
   */
  synchronized void reset() {
    before.ifPresent(db::releaseSnapshot);
    before = Optional.empty();
    keys = new KeySample();
    bytes.set(0);
  }
}
