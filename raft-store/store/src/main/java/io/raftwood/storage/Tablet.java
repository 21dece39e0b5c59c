package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import java.nio.file.Path;

/**
 * The state of one group's replica on this node: a store of its own, in a directory of its own
 * named {@code group@generation}.
 *
 * <p>Reads may come from any thread. {@link #commit}, {@link #checkpoint} and {@link #newBatch} are
 * called by one thread at a time (the group's apply thread). Every method throws {@link
 * TabletClosedException} once the tablet is closed; a read in progress when {@link #close} is
 * called ends normally first (close waits for it).
 *
 * <p>Durability: a commit is in memory only (no write-ahead log: the Raft log is the log). After a
 * hard kill the tablet opens at an exact prefix of its commits: all of the first n and nothing of
 * the others.
 */
public interface Tablet extends StorageView, AutoCloseable {
  String group();

  /** The generation, from 0, +1 for each installed snapshot. */
  long generation();

  /** The reads of the disk, which all tablets of a store share. */
  default DiskReads disk() {
    return DiskReads.INLINE;
  }

  /** An empty batch over the present state. */
  StorageBatch newBatch();

  /**
   * Makes the changes of {@code batch} visible, all at once.
   *
   * @throws StorageException a fault: the tablet must not be used further
   */
  void commit(StorageBatch batch);

  /** A consistent view of this moment. */
  StorageSnapshot snapshot();

  @Override
  default Neighbours neighbours(KeyRange range, Bytes point) {
    try (StorageSnapshot moment = moment()) {
      return moment.neighbours(range, point);
    }
  }

  @Override
  default StorageSnapshot moment() {
    return snapshot();
  }

  /**
   * Writes an exact copy of this moment into {@code directory} (which must not exist; its parent
   * must), by flush and hard links where the file system allows. It may be called under write load
   * and takes milliseconds, since no data is copied.
   */
  void checkpoint(Path directory);

  /** Writes what is only in memory to disk, so that a restart replays less of the Raft log. */
  void flush();

  /**
   * Bytes on disk that deleted and overwritten rows still take, estimated. What is only in memory
   * does not count.
   */
  default long uselessBytes() {
    return 0;
  }

  /** Bytes on disk of the ranges deleted since {@link #compactDeletedRanges} or the opening. */
  default long deletedRangeBytes() {
    return 0;
  }

  /** Frees those ranges, and leaves the files of other keys alone. May take long. */
  default void compactDeletedRanges() {}

  /** The outcome of one step of a reclaim. */
  enum Reclaim {
    /** The reclaim is complete. The next step begins another. */
    DONE,
    /** A part is done, and its old files are free once no checkpoint has them. */
    ADVANCED,
    /** No progress: the disk has no space for the step. */
    STOPPED
  }

  /**
   * Takes the next step in freeing dead rows, by compacting a part of the files. May take long:
   * meant for a dedicated thread.
   */
  default Reclaim freeUseless() {
    return Reclaim.DONE;
  }

  /** Has the next step begin a reclaim that frees all, even where that costs more than it gains. */
  default void demandFullReclaim() {}

  /** Whether compactions are suspended for lack of disk space. Never blocks. */
  default boolean awaitsSpace() {
    return false;
  }

  /**
   * Reads {@code file}, a table or blob file of a checkpoint, and compares the checksums in it.
   * Takes as long as that takes: meant for a background thread.
   *
   * @throws StorageException when it is damaged; a fault
   */
  default void verify(Path file) {}

  /** Whether {@code file} of a checkpoint is still one of this tablet's own, by a hard link. */
  default boolean shares(Path file) {
    return false;
  }

  /** Bytes on disk and counters of the store, for metrics. */
  TabletStats figures();

  /** Flushes and closes. Idempotent. */
  @Override
  void close();
}
