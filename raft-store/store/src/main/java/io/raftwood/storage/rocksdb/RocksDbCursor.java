package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.Arrays;
import java.util.function.Consumer;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksIterator;

/** Walks a range of one database with one iterator. */
final class RocksDbCursor implements StorageCursor {

  private final boolean backward;
  private final DiskReads disk;
  private final BoundedIterator iterator;

  /** Native code fills an array in half of the time that it needs to make one. */
  private final byte[] small = new byte[256];

  private boolean started;
  private boolean ended;
  private boolean closed;

  RocksDbCursor(RocksDB db, Reading reading, KeyRange range, boolean backward) {
    disk = reading.disk();

    this.backward = backward;
    ended = range.isEmpty();
    iterator = new BoundedIterator(db, reading, range);
  }

  @Override
  public boolean next() {
    if (closed || ended) {
      return false;
    }
    if (started) {
      // If the step throws, the iterator is on no entry.
      ended = true;
      ended = !iterator.step(backward);
      return !ended;
    }
    started = true;
    return move(backward ? RocksIterator::seekToLast : RocksIterator::seekToFirst);
  }

  @Override
  public boolean skipTo(Bytes least) {
    demandEntry();
    return move(raw -> raw.seek(least.unsafeArray()));
  }

  private boolean move(Consumer<RocksIterator> move) {
    ended = true;
    ended = !iterator.move(move);
    return !ended;
  }

  @Override
  public Bytes key() {
    demandEntry();
    int length = iterator.raw().key(small);
    return Bytes.wrap(length <= small.length ? Arrays.copyOf(small, length) : iterator.raw().key());
  }

  @Override
  public Bytes value() {
    demandEntry();
    int length = iterator.raw().value(small);
    if (length > StoredValues.SMALL_BYTES) {
      disk.noteValue(length);
      MemoryMeter.useValue(length);
    }
    return Bytes.wrap(
        length <= small.length ? Arrays.copyOf(small, length) : iterator.raw().value());
  }

  /** Without this check, RocksDB would crash the process. */
  private void demandEntry() {
    if (!started || ended || closed) {
      throw new IllegalStateException("the cursor is on no entry");
    }
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      iterator.close();
    }
  }
}
