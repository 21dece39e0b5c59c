package io.raftwood.storage.rocksdb;

import io.raftwood.storage.DiskReads;
import io.raftwood.storage.GapCursor;
import io.raftwood.storage.Gaps;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.UseGate;
import java.util.Optional;
import org.rocksdb.RocksDB;

/**
 * Opens the cursors of one tablet. RocksDB keeps a tombstone for each deleted row until a
 * compaction, and an iterator steps over them one by one; these cursors do so once. Each holds one
 * use of the tablet's gate, which the caller has entered, and leaves it when it is closed, so that
 * no iterator outlives its database.
 *
 * @param reading options of all reads
 */
record Scans(UseGate gate, RocksDB db, Reading reading, Gaps gaps, ScanCompactions compactions) {
  /** So few tombstones between two rows are not counted: a compaction would gain little. */
  private static final int HARMLESS_TOMBSTONES = 2;

  /**
   * A seek reads the block behind an empty range, and a block holds a whole value, of up to 32 MiB.
   * LZ4 leaves at least twice this of the largest.
   */
  private static final long MUCH_BYTES = 64 << 10;

  /** A cursor over what RocksDB has now. */
  StorageCursor ofPresent(KeyRange range, boolean backward) {
    return DiskReads.scoped(new GapCursor(new Source(range, gaps.stamp(), null), range, backward));
  }

  /** A cursor over {@code moment}, which was taken after the gaps had {@code stamp}. */
  StorageCursor of(Moment moment, Gaps.Stamp stamp, KeyRange range, boolean backward) {
    return DiskReads.scoped(
        new GapCursor(new Source(range, stamp, moment.share()), range, backward));
  }

  /** How many dead rows this thread's iterators have passed since it last asked. */
  long tombstonesPassed() {
    ThreadCounters counters = ThreadCounters.current(db);
    return Math.max(counters.takeTombstones(), counters.takeCoveredRows());
  }

  private final class Source implements GapCursor.Source {
    private final KeyRange whole;
    private final Gaps.Stamp stamp;
    private long wasted;
    private ThreadCounters counters = ThreadCounters.current(db);
    private final long bytesReadBefore = counters.blockBytesRead();

    /** Null while one iterator, which has a moment of its own, is enough. */
    private Moment moment;

    Source(KeyRange whole, Gaps.Stamp stamp, Moment moment) {
      this.whole = whole;
      this.stamp = stamp;
      this.moment = moment;
    }

    @Override
    public boolean isOfOneMoment() {
      return true;
    }

    @Override
    public Optional<KeyRange> firstGap(KeyRange range, boolean backward) {
      if (moment == null) {
        if (gaps.first(range, backward, stamp).isEmpty()) {
          return Optional.empty();
        }
        // A gap holds up to the time at which it is looked up, so the moment comes first.
        moment = new Moment(db, reading);
      }
      Optional<KeyRange> own = moment.gaps().first(range, backward);
      Optional<KeyRange> shared = gaps.first(range, backward, stamp);
      if (own.isEmpty() || shared.isEmpty()) {
        return own.or(() -> shared);
      }
      int order =
          backward
              ? shared.get().to().orElseThrow().compareTo(own.get().to().orElseThrow())
              : own.get().from().compareTo(shared.get().from());
      return order <= 0 ? own : shared;
    }

    @Override
    public StorageCursor open(KeyRange range, boolean backward) {
      // Makes this thread count, from here on.
      Scans.this.tombstonesPassed();
      return new RocksDbCursor(db, moment == null ? reading : moment.options(), range, backward);
    }

    @Override
    public long tombstonesPassed() {
      counters = counters.orCurrent(db);
      long passed = counters.takeTombstones();
      // Covered rows are kept for a snapshot, so a compaction would not remove them.
      wasted += Math.max(0, passed - HARMLESS_TOMBSTONES);
      return Math.max(passed, counters.takeCoveredRows());
    }

    @Override
    public boolean hasReadMuch() {
      return ThreadCounters.current(db).blockBytesRead() - bytesReadBefore >= MUCH_BYTES;
    }

    @Override
    public void found(KeyRange gap, long tombstones) {
      gaps.found(gap, stamp, tombstones);
      if (moment != null) {
        moment.gaps().found(gap, moment.gaps().stamp(), tombstones);
      }
    }

    @Override
    public void close() {
      if (wasted > 0) {
        compactions.passed(whole, wasted);
      }
      if (moment != null) {
        moment.release();
      }
      gate.leave();
    }
  }
}
