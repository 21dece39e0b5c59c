package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.Arrays;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;

/** Walks a range of one database with one iterator. */
final class RocksDbCursor implements StorageCursor {

  private final boolean backward;
  private final BoundedIterator iterator;

  /** Native code fills an array in half of the time that it needs to make one. */
  private final byte[] small = new byte[256];

  private boolean started;
  private boolean ended;
  private boolean closed;

  RocksDbCursor(RocksDB db, ReadOptions base, KeyRange range, boolean backward) {

    this.backward = backward;
    ended = range.isEmpty();
    iterator = new BoundedIterator(db, base, range);
  }

  @Override
  public boolean next() {
    if (closed || ended) {
      return false;
    }
    move();
    ended = !iterator.onEntry();
    return !ended;
  }

  @Override
  public boolean skipTo(Bytes least) {
    demandEntry();
    iterator.raw().seek(least.unsafeArray());
    ended = !iterator.onEntry();
    return !ended;
  }

  private void move() {
    if (!started) {
      started = true;
      seek();
    } else if (backward) {
      iterator.raw().prev();
    } else {
      iterator.raw().next();
    }
  }

  private void seek() {
    if (backward) {
      iterator.raw().seekToLast();
    } else {
      iterator.raw().seekToFirst();
    }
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
