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
 * An estimate of the blob bytes of deleted and overwritten rows. RocksDB learns that only when a
 * compaction drops the rows, which may be never, and its size estimates know nothing of a single
 * blob. So a snapshot is kept from before the changes until the next estimate, which reads a sample
 * of the values there. Thread-safe.
 */
final class DeletedBlobs {
  /** What one estimate reads for each sample, and one value more. */
  private static final long READ_BYTES_MAX = 16 << 20;

  private static final byte[] NO_BUFFER = new byte[0];

  private final RocksDB db;
  private Optional<Snapshot> before = Optional.empty();
  private Changes changes = new Changes();
  private final AtomicLong bytes = new AtomicLong();

  /** Sampled apart, so that many changes of one kind do not hide a few of another. */
  private record Changes(KeySample deleted, KeySample madeLong, KeySample madeShort) {
    Changes() {
      this(new KeySample(), new KeySample(), new KeySample());
    }
  }

  DeletedBlobs(RocksDB db) {
    this.db = db;
  }

  /** The row under {@code key} is about to be deleted. */
  synchronized void deleting(Bytes key) {
    changing(changes.deleted(), key);
  }

  /** The row under {@code key} is about to get {@code value}. */
  synchronized void putting(Bytes key, Bytes value) {
    boolean isLong = value.length() >= BlobPolicy.VALUE_BYTES_MIN;
    changing(isLong ? changes.madeLong() : changes.madeShort(), key);
  }

  private void changing(KeySample sample, Bytes key) {
    if (before.isEmpty()) {
      before = Optional.of(db.getSnapshot());
    }
    sample.add(key);
  }

  /** Bytes deleted and overwritten since {@link #reset}, estimated. Reads values. */
  long bytes() throws RocksDBException {
    Optional<Snapshot> snapshot;
    Changes made;
    synchronized (this) {
      snapshot = before;
      made = changes;
      before = Optional.empty();
      changes = new Changes();
    }
    if (snapshot.isPresent()) {
      try (ReadOptions options = new ReadOptions()) {
        options.setSnapshot(snapshot.get()).setFillCache(false);
        for (KeySample sample : List.of(made.deleted(), made.madeLong(), made.madeShort())) {
          bytes.addAndGet((long) (meanBytes(options, sample.keys()) * sample.count()));
        }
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
    return (double) sum / Math.max(1, read);
  }

  /**
   * Forgets all changes, and releases the snapshot: it would keep their rows from being dropped.
   */
  synchronized void reset() {
    before.ifPresent(db::releaseSnapshot);
    before = Optional.empty();
    changes = new Changes();
    bytes.set(0);
  }
}
