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
  private ThreadCounters counters;
  private boolean hasReadFiles;

  /** On no entry yet. */
  BoundedIterator(RocksDB db, Reading reading, KeyRange range) {
    this.db = db;
    this.reading = reading;
    options = new ReadOptions(reading.options());
    if (!range.from().isEmpty()) {
      options.setIterateLowerBound(bound(range.from()));
    }
    range.to().ifPresent(to -> options.setIterateUpperBound(bound(to)));
    counters = ThreadCounters.current(db);
    // Files that this thread has read otherwise are not this iterator's.
    counters.takeFileReads();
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
    counters = counters.orCurrent(db);
    long comparisons = counters.comparisons(true);
    long began = System.nanoTime();
    move.accept(iterator);
    hasReadFiles |= reading.end(db, began);
    counters.noteMove(counters.comparisons(true) - comparisons);
    return isOnEntry();
  }

  /**
   * Like a {@link #move} to the next or the previous entry. The clock costs more than RocksDB's
   * counters, so steps are timed only once the iterator has read a file.
   */
  boolean step(boolean backward) {
    if (hasReadFiles) {
      return move(backward ? RocksIterator::prev : RocksIterator::next);
    }
    counters = counters.orCurrent(db);
    long comparisons = counters.comparisons(backward);
    if (backward) {
      iterator.prev();
    } else {
      iterator.next();
    }
    hasReadFiles = reading.endUntimed(counters);
    counters.noteMove(counters.comparisons(backward) - comparisons);
    return isOnEntry();
  }

  private boolean isOnEntry() {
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
