package io.raftwood.storage.rocksdb;

import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.Env;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Starts, cancels and suspends the compactions of one database. Thread-safe. */
final class Compactions implements CompactionBrake.Braked {
  /** RocksDB's own numbers of files in level 0 at which it slows writes down, and stops them. */
  private static final int SLOWDOWN_FILES = 20;

  private static final int STOP_FILES = 36;
  private static final int NEVER = 1 << 30;

  private final RocksDB db;
  private CompactRangeOptions manual;
  private boolean closing;
  private boolean stallsOff;
  private volatile boolean suspended;

  Compactions(RocksDB db) {
    this.db = db;
  }

  /**
   * Compacts the keys from {@code first} to {@code last}; null stands for no bound. One thread at a
   * time.
   *
   * @param forced whether files of the last level are rewritten even if nothing is merged into them
   * @return false if it was suspended or cancelled before its end
   */
  boolean run(byte[] first, byte[] last, boolean forced) throws RocksDBException {
    try (CompactRangeOptions options = new CompactRangeOptions()) {
      // RocksDB copies the options, and they refer to the flag only once that has been set.
      options.setExclusiveManualCompaction(false).setCanceled(false);
      if (forced) {
        options.setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
      }
      synchronized (this) {
        if (closing || suspended) {
          return false;
        }
        manual = options;
      }
      addThreads(1);
      try {
        db.compactRange(db.getDefaultColumnFamily(), first, last, options);
        return true;
      } catch (RocksDBException e) {
        if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
          throw e;
        }
        return false;
      } finally {
        addThreads(-1);
        synchronized (this) {
          manual = null;
        }
      }
    }
  }

  /**
   * A manual compaction runs in the pool of the process, which by default has one thread. It brings
   * its own, or all other databases would pile up files in level 0 meanwhile.
   */
  private static synchronized void addThreads(int count) {
    Env process = Env.getDefault();
    process.setBackgroundThreads(process.getBackgroundThreads(Priority.LOW) + count, Priority.LOW);
  }

  @Override
  public synchronized boolean areRunning() throws RocksDBException {
    if (closing || suspended) {
      return false;
    }
    if (stallsOff
        && Integer.parseInt(db.getProperty("rocksdb.num-files-at-level0")) < SLOWDOWN_FILES) {
      stallAt(SLOWDOWN_FILES, STOP_FILES);
    }
    return manual != null || db.getLongProperty("rocksdb.num-running-compactions") > 0;
  }

  /** Writes must not wait for compactions that do not run, nor for the backlog afterwards. */
  @Override
  public synchronized void suspend() throws RocksDBException {
    if (!closing && !suspended) {
      suspended = true;
      db.abortAllCompactions();
      if (!stallsOff) {
        stallAt(NEVER, NEVER);
      }
    }
  }

  private void stallAt(int slowdownFiles, int stopFiles) throws RocksDBException {
    stallsOff = stopFiles == NEVER;
    db.setOptions(
        MutableColumnFamilyOptions.builder()
            .setLevel0SlowdownWritesTrigger(slowdownFiles)
            .setLevel0StopWritesTrigger(stopFiles)
            .build());
  }

  @Override
  public synchronized void resume() {
    if (!closing && suspended) {
      db.resumeAllCompactions();
      suspended = false;
    }
  }

  boolean areSuspended() {
    return suspended;
  }

  /** Cancels the manual compaction: nobody should wait for what can be done at any time. */
  synchronized void close() {
    closing = true;
    if (manual != null) {
      manual.setCanceled(true);
    }
  }
}
