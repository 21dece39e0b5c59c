package io.raftwood.raft.jraft.patch;

import java.util.concurrent.locks.StampedLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * JRaft 1.4.1 looks whether an entry is in the log, and reads it later: one that a snapshot cuts
 * off between the two is taken for damage, which ends the node. Here nothing is cut off between.
 */
public final class TruncationRaces {
  private final StampedLock lock = new StampedLock();

  /** Runs {@code read}, which looks for an entry and reads it. Not within another one. */
  <T> T reading(Supplier<T> read) {
    long stamp = lock.readLock();
    try {
      return read.get();
    } finally {
      lock.unlockRead(stamp);
    }
  }

  /** Runs {@code cut}, which takes entries from the disk, while nobody reads. */
  public boolean cutting(BooleanSupplier cut) {
    long stamp = lock.writeLock();
    try {
      return cut.getAsBoolean();
    } finally {
      lock.unlockWrite(stamp);
    }
  }
}
