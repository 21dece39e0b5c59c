package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.Optional;

/**
 * A batch out of which only so much may be read: a few thousand short commands can have as many
 * long rows read, and the group waits meanwhile. What counts are the rows alone, so all replicas
 * end at the same one. Not thread-safe.
 */
final class ReadLimit implements StorageBatch {
  /**
   * For a transaction that writes: all others of the group wait for it. Nodes with another limit
   * would do other things, so to change it takes a new feature level.
   */
  private static final long WRITER_BYTES_MAX = 384L << 20;

  /** For what only reads: it has a thread of its own. */
  private static final long READER_BYTES_MAX = 1L << 30;

  /** What it costs to find a row, in the time of bytes. */
  private static final int ROW_BYTES = 256;

  /** The same for a row that is passed by, since the transaction has removed it. */
  private static final int REMOVED_ROW_BYTES = 128;

  private final OverlayBatch batch;
  private long left;

  /** How many of these rows are counted. */
  private long removedPassed;

  /** Nobody may read more. */
  static final class ReachedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReachedException() {
      super("too much is read", null, false, false);
    }
  }

  /** Reads and writes {@code batch}; {@code writes} = not only reads. */
  ReadLimit(OverlayBatch batch, boolean writes) {
    this.batch = batch;
    this.left = writes ? WRITER_BYTES_MAX : READER_BYTES_MAX;
  }

  private void take(int bytes) {
    long passed = batch.removedPassed();
    left -= ROW_BYTES + bytes + (passed - removedPassed) * REMOVED_ROW_BYTES;
    removedPassed = passed;
    if (left < 0) {
      throw new ReachedException();
    }
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Optional<Bytes> found = batch.get(key);
    take(found.map(Bytes::length).orElse(0));
    return found;
  }

  @Override
  public StorageCursor scan(KeyRange range) {
    return new LimitedCursor(batch.scan(range));
  }

  @Override
  public StorageCursor scanBackward(KeyRange range) {
    return new LimitedCursor(batch.scanBackward(range));
  }

  @Override
  public void put(Bytes key, Bytes value) {
    batch.put(key, value);
  }

  @Override
  public void delete(Bytes key) {
    batch.delete(key);
  }

  @Override
  public Runnable savepoint() {
    return batch.savepoint();
  }

  @Override
  public int changes() {
    return batch.changes();
  }

  @Override
  public long changedBytes() {
    return batch.changedBytes();
  }

  /** Counts the rows that it shows. */
  private final class LimitedCursor implements StorageCursor {
    private final StorageCursor cursor;
    private boolean closed;

    LimitedCursor(StorageCursor cursor) {
      this.cursor = cursor;
    }

    @Override
    public boolean next() {
      boolean there = cursor.next();
      try {
        take(there ? cursor.value().length() : 0);
      } catch (ReachedException e) {
        // Who passes over rows before he hands the cursor on has nobody who would close it.
        close();
        throw e;
      }
      return there;
    }

    @Override
    public Bytes key() {
      return cursor.key();
    }

    @Override
    public Bytes value() {
      return cursor.value();
    }

    @Override
    public void close() {
      if (!closed) {
        closed = true;
        cursor.close();
      }
    }
  }
}
