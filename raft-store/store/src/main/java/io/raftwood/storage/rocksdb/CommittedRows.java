package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.storage.CacheCounter;
import io.raftwood.storage.CacheMissException;
import io.raftwood.storage.ChangedRows;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.Gaps;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Function;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;

/**
 * The committed rows of one tablet: a write-back buffer in front of RocksDB. A memtable insert
 * costs a dozen cache misses, so rows are written later and in batches, and only the last change of
 * each. Scans and snapshots write the buffer out first. Each write ends with a whole commit.
 *
 * <p>Thread-safe. No call may be in progress when the database is closed.
 */
final class CommittedRows {
  private static final int BATCH_HEADER_BYTES = 12;
  private static final int DELETION = 0;
  private static final int PUT = 1;
  private static final int RANGE_DELETION = 15;
  private static final Optional<Bytes> UNBUFFERED = Optional.of(Bytes.EMPTY);

  private final RocksDB db;
  private final SharedResources shared;
  private final DeletedSpace garbage;
  private final RowCache cache;

  /** Renewed after a range deletion, since the caches cannot find the rows of a range. */
  private volatile long owner;

  private final Gaps gaps = new Gaps();

  /** Write-locked while the buffers change; readers validate optimistically, and seldom wait. */
  private final StampedLock commits = new StampedLock();

  /** Held while writing the buffer to RocksDB; acquired before {@link #commits}. */
  private final Object writing = new Object();

  private volatile UnwrittenRows unwritten;

  /** The rows being written to RocksDB, else {@link #none}. Commits go on meanwhile. */
  private volatile UnwrittenRows leaving;

  private final UnwrittenRows none;

  /**
   * Whether a large commit is bypassing the buffer. That can take seconds, so it holds no lock. The
   * buffers are empty meanwhile and the caches may lag, so readers ask RocksDB alone.
   */
  private volatile boolean passing;

  /**
   * Counts the writes to RocksDB, for the {@link RangeCache}; guarded by the lock of commits. While
   * rows are leaving, a walk may find them in RocksDB or not: they are laid over it either way.
   */
  private long writes;

  /** Whether the memtable has a range tombstone whose flush has not been started. */
  private volatile boolean flushOwed;

  /** The rows of {@code db}, just opened; {@code garbage} is told of deletes and puts. */
  CommittedRows(RocksDB db, SharedResources shared, DeletedSpace garbage) {
    this.db = db;
    this.shared = shared;
    this.garbage = garbage;
    cache = shared.rows();
    owner = cache.owner();
    unwritten = new UnwrittenRows(shared.unwritten());
    none = new UnwrittenRows(shared.unwritten());
    leaving = none;
  }

  /** The row under {@code key} after the last commit. */
  Optional<Bytes> get(Bytes key) throws RocksDBException {
    try {
      return getSmall(key);
    } catch (StoredValues.LargeValueException large) {
      // RocksDB had the newest row, so whatever it has now is that one or a later one.
      return large.read(db, shared.reading(), key);
    }
  }

  /**
   * Only the buffers are read at one moment. If they lack the row, RocksDB had the newest one then,
   * so a commit need neither wait for that read nor make it start over.
   */
  @SuppressWarnings({"OptionalEquality", "ReferenceEquality"}) // A row could equal the marker.
  private Optional<Bytes> getSmall(Bytes key) throws RocksDBException {
    long before = commits.tryOptimisticRead();
    Optional<Bytes> found = before == 0 ? UNBUFFERED : buffered(key);
    if (!commits.validate(before)) {
      long reading = commits.readLock();
      try {
        found = buffered(key);
      } finally {
        commits.unlockRead(reading);
      }
    }
    CacheCounter.UNWRITTEN.count(found != UNBUFFERED);
    if (found != UNBUFFERED) {
      return found;
    }
    return passing ? stored(key) : cache.get(owner, key, this::stored);
  }

  private Optional<Bytes> buffered(Bytes key) {
    return unwritten.get(key, same -> leaving.get(same, absent -> UNBUFFERED));
  }

  private Optional<Bytes> stored(Bytes key) throws RocksDBException {
    return StoredValues.getSmall(db, shared.reading(), key);
  }

  /** Says that these are about to be read; from any thread. */
  void prefetch(List<Bytes> keys) {
    cache.prefetch(unwritten.prefetch(keys));
  }

  /** The ranges in which RocksDB has only tombstones. */
  Gaps gaps() {
    return gaps;
  }

  /** Makes the changes visible, all at once; one thread at a time. */
  void commit(ChangedRows changes) throws RocksDBException {
    Extent extent = new Extent(changes);
    if (extent.isLarge() || !changes.deletedRanges().isEmpty()) {
      shared.reading().disk().noteValue(extent.longest);
      pass(changes);
      return;
    }
    long stamp = commits.writeLock();
    try {
      changes.forEach(unwritten::change);
    } finally {
      commits.unlockWrite(stamp);
    }
    if (unwritten.isDue()) {
      write();
    }
  }

  /** Exact: else the rows of the largest entry would be copied once more when they are encoded. */
  private static long encodedLength(ChangedRows changes) {
    LongAdder bytes = new LongAdder();
    changes.forEach((key, value) ->
        bytes.add(1L + ByteWriter.sizedLength(key) + value.map(ByteWriter::sizedLength).orElse(0)));
    for (KeyRange range : changes.deletedRanges()) {
      bytes.add(
          1L
              + ByteWriter.sizedLength(range.from())
              + ByteWriter.sizedLength(range.to().orElseThrow()));
    }
    return bytes.sum();
  }

  private void pass(ChangedRows changes) throws RocksDBException {
    long bytes = encodedLength(changes);
    write();
    setPassing(true);
    try {
      write(changes, bytes);
    } finally {
      setPassing(false);
    }
  }

  private void setPassing(boolean now) {
    long stamp = commits.writeLock();
    passing = now;
    writes++;
    commits.unlockWrite(stamp);
  }

  /** The size of one commit. */
  private static final class Extent {
    private long bytes;
    private int longest;

    Extent(ChangedRows changes) {
      changes.forEach(this::add);
    }

    private void add(Bytes key, Optional<Bytes> value) {
      int row = UnwrittenRows.bytes(key, value);
      bytes += row;
      longest = Math.max(longest, row);
    }

    boolean isLarge() {
      return longest > UnwrittenRows.ROW_BYTES_MAX || bytes > UnwrittenRows.COMMIT_BYTES_MAX;
    }
  }

  /** Writes all buffered commits to RocksDB. */
  void write() throws RocksDBException {
    if (isWritten()) {
      return;
    }
    avoidWriteStall();
    synchronized (writing) {
      if (leaving != none) {
        // An earlier write of these rows failed; later rows must not overtake them.
        writeLeaving();
      }
      if (isWritten()) {
        // A large commit may be passing by now, and even an empty write must not overlap it.
        return;
      }
      long stamp = commits.writeLock();
      leaving = unwritten;
      leaving.leave();
      unwritten = new UnwrittenRows(shared.unwritten());
      commits.unlockWrite(stamp);
      writeLeaving();
    }
  }

  private boolean isWritten() {
    long reading = commits.readLock();
    boolean written = unwritten.changes() == 0 && leaving == none;
    commits.unlockRead(reading);
    return written;
  }

  /** In a write stall, to wait for a write to RocksDB is to wait for the disk. */
  private void avoidWriteStall() throws RocksDBException {
    if (DiskReads.isCacheOnly()
        && (db.getLongProperty("rocksdb.is-write-stopped") > 0
            || db.getLongProperty("rocksdb.actual-delayed-write-rate") > 0)) {
      throw new CacheMissException();
    }
  }

  private void writeLeaving() throws RocksDBException {
    UnwrittenRows written = leaving;
    write(written, written.bytes());
    // Readers of these rows must fail validation: another tablet will reuse their memory.
    long stamp = commits.writeLock();
    leaving = none;
    writes++;
    commits.unlockWrite(stamp);
    written.release();
  }

  /** Writes the buffer to RocksDB if it may hold a row in {@code range}. */
  void write(KeyRange range) throws RocksDBException {
    long reading = commits.readLock();
    boolean wanted = unwritten.mayHave(range) || leaving.mayHave(range);
    commits.unlockRead(reading);
    if (wanted) {
      write();
    }
  }

  /**
   * The first entries of a range as the commits so far left them, RocksDB's and those that wait.
   *
   * @param stored begins a walk over what RocksDB has at that moment
   * @return empty if RocksDB has to know the rows in the range first, or a large commit is passing
   */
  Optional<StorageCursor> first(
      KeyRange range, boolean backward, int least, Function<KeyRange, StorageCursor> stored) {
    long reading = commits.readLock();
    try {
      if (passing) {
        return Optional.empty();
      }
      return UnwrittenStart.read(range, backward, least, leaving, unwritten)
          .map(start ->
              shared
                  .ranges()
                  .open(
                      shared.ranges().scan(owner, writes, start.covered(), backward),
                      least,
                      start.rows(),
                      () -> stored.apply(start.covered())));
    } finally {
      commits.unlockRead(reading);
    }
  }

  private void write(ChangedRows changes, long bytes) throws RocksDBException {
    gaps.beginWrite();
    try (WriteBatch batch = new WriteBatch(encode(changes, bytes).unsafeArray())) {
      db.write(shared.writing(), batch);
    }
    gaps.endWrite();
    if (!changes.deletedRanges().isEmpty()) {
      owner = cache.owner();
      changes.deletedRanges().forEach(garbage::rangeDeleted);
      // Iterators seek past the covered rows of older files, but step over those of the memtable.
      flushOwed = true;
    }
    changes.forEach((key, value) -> {
      cache.changed(owner, key, value);
      shared.ranges().written(key);
    });
    if (flushOwed) {
      flushOwed = !startFlush();
    } else if (shared.memtablesOverspent()) {
      relieve();
    }
  }

  /**
   * The changes as they stand in RocksDB's own log ({@code db/write_batch.cc} there): a sequence
   * number, which it sets itself, how many there are, and each with its type. So one native call
   * takes them all. This pass also reports them to those who count.
   *
   * @param bytes what they take here, at most
   */
  private Bytes encode(ChangedRows changes, long bytes) {
    ByteWriter batch =
        new ByteWriter(BATCH_HEADER_BYTES + Math.toIntExact(bytes))
            .u64(0)
            .u32(Integer.reverseBytes(changes.deletedRanges().size() + changes.changes()));
    for (KeyRange range : changes.deletedRanges()) {
      batch.u8(RANGE_DELETION).sized(range.from()).sized(range.to().orElseThrow());
    }
    changes.forEach((key, value) -> {
      batch.u8(value.isPresent() ? PUT : DELETION).sized(key);
      if (value.isPresent()) {
        batch.sized(value.get());
        gaps.putting(key);
        garbage.putting(key, value.get());
      } else {
        garbage.deleting(key);
      }
    });
    return batch.toBytes();
  }

  /**
   * Starts flushing immutable memtables that wait to be merged with others: RocksDB's own limit
   * considers only the active ones.
   */
  private void relieve() throws RocksDBException {
    if (db.getLongProperty("rocksdb.num-immutable-mem-table") > 0
        && db.getLongProperty("rocksdb.mem-table-flush-pending") == 0
        && db.getLongProperty("rocksdb.num-running-flushes") == 0) {
      startFlush();
    }
  }

  /** Returns false while RocksDB has stopped writes: it then refuses a flush that cannot wait. */
  boolean startFlush() throws RocksDBException {
    try {
      db.flush(shared.relieving());
      return true;
    } catch (RocksDBException e) {
      if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.TryAgain) {
        throw e;
      }
      return false;
    }
  }

  /** Memory of the rows that RocksDB does not have. */
  long unwrittenBytes() {
    return unwritten.bytes() + leaving.bytes();
  }

  /** Number of the rows that RocksDB does not have. */
  int unwrittenRows() {
    return unwritten.changes() + leaving.changes();
  }
}
