package io.raftwood.storage.rocksdb;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each database of a store the {@link LsmShape} that suits it now. Thread-safe. */
final class LsmShapes {
  private static final Logger LOG = LoggerFactory.getLogger(LsmShapes.class);

  private final RocksDbSettings settings;
  private final LsmShape small;
  private final LongSupplier freeDiskBytes;

  /** The databases that have outgrown the base level of the small shape. */
  private final Map<RocksDB, LsmShape> large = new ConcurrentHashMap<>();

  LsmShapes(RocksDbSettings settings, LongSupplier freeDiskBytes) {
    this.settings = settings;
    this.freeDiskBytes = freeDiskBytes;
    small = LsmShape.small(settings);
  }

  /** Call after opening {@code db}, and from time to time. A change writes a file. */
  synchronized void adjust(RocksDB db) {
    if (!settings.memtablesGrow()) {
      return;
    }
    try {
      boolean isLarge = db.getLongProperty("rocksdb.live-sst-files-size") > small.baseLevelBytes();
      LsmShape before = large.getOrDefault(db, small);
      large.remove(db);
      if (isLarge) {
        large.put(db, LsmShape.large(settings, large.size() + 1, freeDiskBytes.getAsLong()));
      }
      LsmShape wanted = large.getOrDefault(db, small);
      if (!wanted.equals(before)) {
        db.setOptions(wanted.asChange());
      }
    } catch (RocksDBException e) {
      // On a full disk the options hold, although their file was not written.
      LOG.warn("{}: cannot store the size of the memtable: {}", db.getName(), e.getMessage());
    }
  }

  /** Leaves the share of {@code db}, which is being closed, to the others. */
  void forget(RocksDB db) {
    large.remove(db);
  }
}
