package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** A RocksDB iterator that stays in a range, with what it needs for that. Not thread-safe. */
final class BoundedIterator implements AutoCloseable {
  private final List<Slice> bounds = new ArrayList<>(2);
  private final RocksDB db;
  private final Reading reading;
  private final ReadOptions options;
  private final RocksIterator iterator;

  /** On no entry yet. */
  BoundedIterator(RocksDB db, Reading reading, KeyRange range) {
    this.db = db;
    this.reading = reading;
    options = new ReadOptions(reading.options());
    if (!range.from().isEmpty()) {
      options.setIterateLowerBound(bound(range.from()));
    }
    range.to().ifPresent(to -> options.setIterateUpperBound(bound(to)));
    Reading.begin(db);
    iterator = db.newIterator(options);
  }

  private Slice bound(Bytes key) {
    Slice slice = new Slice(key.unsafeArray());
    bounds.add(slice);
    return slice;
  }

  RocksIterator raw() {
    return iterator;
  }

  /**
   * Makes {@code move}, and returns whether it is on an entry then.
   *
   * @throws StorageException if a damaged block ended it: only its status tells that from the end
   */
  boolean move(Consumer<RocksIterator> move) {
    ThreadCounters counters = ThreadCounters.current(db);
    long comparisons = counters.comparisons();
    long began = System.nanoTime();
    move.accept(iterator);
    if (reading.end(db, began)) {
      counters.noteMove(comparisons);
    }
    if (iterator.isValid()) {
      return true;
    }
    try {
      iterator.status();
      return false;
    } catch (RocksDBException e) {
      throw new StorageException("cannot scan", Reading.unlessMiss(e));
    }
  }

  @Override
  public void close() {
    iterator.close();
    options.close();
    bounds.forEach(Slice::close);
  }
}
