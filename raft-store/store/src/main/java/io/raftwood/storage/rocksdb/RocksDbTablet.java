package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.Gaps;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletClosedException;
import io.raftwood.storage.TabletStats;
import io.raftwood.storage.UseGate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.rocksdb.Checkpoint;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * A tablet in a RocksDB of its own: one column family, no write-ahead log, so that what a flush
 * makes durable is an exact prefix of the commits.
 *
 * <p>{@link #close} waits for open cursors and snapshots: a thread that holds one must not close
 * the tablet.
 */
final class RocksDbTablet implements Tablet {
  private final String group;
  private final long generation;
  private final RocksDB db;
  private final SharedResources shared;
  private final Consumer<RocksDbTablet> onClosed;
  private final UseGate gate;
  private final CommittedRows rows;
  private final Scans scans;
  private final ApplyView applying;
  private final BlobPolicy blobs;
  private final DeletedSpace garbage;
  private final Compactions compactions;

  /** Takes over {@code db}; hands itself to {@code onClosed} once that is closed. */
  RocksDbTablet(
      Generation place, RocksDB db, SharedResources shared, Consumer<RocksDbTablet> onClosed) {
    group = place.group();
    generation = place.number();
    this.db = db;
    this.shared = shared;
    this.onClosed = onClosed;
    gate = new UseGate(() -> new TabletClosedException(group, generation));

    blobs = new BlobPolicy(db, shared.blobTabletBytesMin(), shared.blobRoundBytes());
    compactions = new Compactions(db);
    garbage = new DeletedSpace(db, blobs, compactions, shared.compactionBytes());
    rows = new CommittedRows(db, shared, garbage);
    applying = new ApplyView(this, disk(), shared.applying());
    shared.shapes().adjust(db);
    shared.brake().watch(group, compactions);
    scans = new Scans(gate, db, shared.reading(), rows.gaps(), new ScanCompactions(this::compact));
  }

  @Override
  public String group() {
    return group;
  }

  @Override
  public long generation() {
    return generation;
  }

  @Override
  public DiskReads disk() {
    return shared.reading().disk();
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return using("read from", () -> rows.get(key));
  }

  @Override
  public void prefetch(List<Bytes> keys) {
    rows.prefetch(keys);
  }

  @Override
  public StorageCursor scan(KeyRange range) {
    return cursor(range, false);
  }

  @Override
  public StorageCursor scanBackward(KeyRange range) {
    return cursor(range, true);
  }

  private StorageCursor cursor(KeyRange range, boolean backward) {
    return open(() -> {
      rows.write(range);
      return scans.ofPresent(range, backward);
    });
  }

  @Override
  public StorageCursor first(KeyRange range, boolean backward, int least) {
    if (range.isEmpty()) {
      return cursor(range, backward);
    }
    return using("read from", () -> rows.first(range, backward, least, stored(backward)))
        .orElseGet(() -> cursor(range, backward));
  }

  /** Walks over what RocksDB has; for a thread that is using the tablet. */
  private Function<KeyRange, StorageCursor> stored(boolean backward) {
    return range -> {
      StorageCursor cursor = scans.ofPresent(range, backward);
      gate.share();
      return cursor;
    };
  }

  @Override
  public StorageSnapshot snapshot() {
    return open(() -> {
      rows.write();
      Gaps.Stamp stamp = scans.gaps().stamp();
      return new RocksDbSnapshot(scans, new Moment(db, shared.reading()), stamp);
    });
  }

  /** The object that {@code maker} creates holds one use of the gate until it is closed. */
  private <T> T open(Use<T> maker) {
    gate.enter();
    boolean made = false;
    try {
      T opened = maker.run();
      made = true;
      return opened;
    } catch (RocksDBException e) {
      throw failure("write to", e);
    } finally {
      if (!made) {
        gate.leave();
      }
    }
  }

  @Override
  public StorageBatch newBatch() {
    return using("begin a batch on", () -> OverlayBatch.withGaps(applying));
  }

  @Override
  public void commit(StorageBatch batch) {
    if (!(batch instanceof OverlayBatch overlay)) {
      throw new IllegalArgumentException("the batch is not one that newBatch() made");
    }
    using(
        "write to",
        () -> {
          overlay.dropNeedlessDeletions();
          try {
            rows.commit(overlay);
          } catch (RocksDBException | RuntimeException e) {
            // The changes may be visible or not.
            applying.forget();
            throw e;
          }
          applying.committed(overlay);
          if (TinyCaches.flushesNow()) {
            rows.write();
            rows.startFlush();
          }
          return true;
        });
  }

  @Override
  public void checkpoint(Path directory) {
    using(
        "write a checkpoint of",
        () -> {
          rows.write();
          try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(directory.toString());
          }
          return true;
        });
  }

  @Override
  public void flush() {
    using(
        "flush",
        () -> {
          rows.write();
          db.flush(shared.flushing());
          shared.shapes().adjust(db);
          blobs.adjust();
          return true;
        });
  }

  @Override
  public long uselessBytes() {
    return using("measure", garbage::bytes);
  }

  @Override
  public long deletedRangeBytes() {
    return using("measure", garbage::rangeBytes);
  }

  @Override
  public void compactDeletedRanges() {
    using(
        "compact",
        () -> {
          garbage.compactRanges();
          return true;
        });
  }

  @Override
  public Reclaim freeUseless() {
    return using(
        "compact",
        () -> {
          rows.write();
          return garbage.free();
        });
  }

  @Override
  public void demandFullReclaim() {
    garbage.demandFull();
  }

  @Override
  public boolean awaitsSpace() {
    return compactions.areSuspended();
  }

  /** A failure that matters shows at the next write too, which reports it. */
  private boolean compact(Bytes prefix, long bytesMax) {
    try {
      return using("compact", () -> garbage.free(prefix, bytesMax));
    } catch (TabletClosedException | StorageException e) {
      return false;
    }
  }

  @Override
  public void verify(Path file) {
    String what = "verify " + file.getFileName() + " of";
    using(
        what,
        () -> {
          if (file.toString().endsWith(".blob")) {
            try {
              BlobFile.verify(file);
            } catch (IOException e) {
              throw failure(what, e);
            }
          } else {
            try (SstFileReader table = new SstFileReader(shared.opening())) {
              table.open(file.toString());
              table.verifyChecksum();
            }
          }
          return true;
        });
  }

  @Override
  public boolean shares(Path file) {
    return using("inspect", () -> SnapshotManifest.isShared(file, Path.of(db.getName())));
  }

  @Override
  public TabletStats figures() {
    return using(
        "measure",
        () ->
            new TabletStats(
                blobs.diskBytes(),
                db.getLongProperty("rocksdb.cur-size-all-mem-tables") + rows.unwrittenBytes(),
                db.getLongProperty("rocksdb.estimate-num-keys") + rows.unwrittenRows()));
  }

  @Override
  public void close() {
    compactions.close();
    shared.brake().forget(compactions);
    if (!gate.shut()) {
      return;
    }
    try {
      rows.write();
      db.flush(shared.flushing());
    } catch (RocksDBException e) {
      throw failure("flush on closing", e);
    } finally {
      closeDatabase();
    }
  }

  private void closeDatabase() {
    try {
      shared.shapes().forget(db);
      garbage.release();
      db.closeE();
    } catch (RocksDBException e) {
      throw failure("close", e);
    } finally {
      onClosed.accept(this);
    }
  }

  private interface Use<T> {
    T run() throws RocksDBException;
  }

  private <T> T using(String what, Use<T> use) {
    gate.enter();
    try {
      return use.run();
    } catch (RocksDBException e) {
      throw failure(what, e);
    } finally {
      gate.leave();
    }
  }

  private StorageException failure(String what, Exception cause) {
    return new StorageException(
        "cannot " + what + " tablet " + group + "@" + generation + ": " + cause.getMessage(),
        cause);
  }
}
