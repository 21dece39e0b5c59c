package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.util.SegmentList;
import io.raftwood.raft.TestFault;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/**
 * JRaft 1.4.1 keeps entries in memory until they are applied, and refuses more from a bound on:
 * after a restart none is applied before those that are refused have come, so the group has no
 * leader for ever. Here those on the disk leave the memory, and are read again when they are
 * applied.
 */
final class UnappliedEntries {
  private static final PrivateField<SegmentList<LogEntry>> MEMORY =
      new PrivateField<>(LogManagerImpl.class, "logsInMemory");
  private static final PrivateField<Lock> LOCK =
      new PrivateField<>(LogManagerImpl.class, "writeLock");
  private static final PrivateField<LogId> WRITTEN =
      new PrivateField<>(LogManagerImpl.class, "diskId");

  private final LogManagerImpl log;

  UnappliedEntries(LogManagerImpl log) {
    this.log = log;
  }

  /** Evicts the entries that are on disk from memory. */
  void dropWritten() {
    drop(() -> WRITTEN.of(log), 0);
  }

  /** Evicts the entries up to {@code written}, if the log exceeds its share of memory. */
  void dropExcess(LogId written) {
    drop(() -> written, LogShare.bytes());
  }

  private void drop(Supplier<LogId> newestWritten, long keptBytes) {
    if (TestFault.UNAPPLIED_LOG_BOUNDED.active()) {
      return;
    }
    Lock lock = LOCK.of(log);
    lock.lock();
    try {
      SegmentList<LogEntry> memory = MEMORY.of(log);
      LogId written = newestWritten.get();
      if (memory.estimatedBytes() > keptBytes && holds(memory, written)) {
        memory.removeFromFirstWhen(entry -> entry.getId().getIndex() <= written.getIndex());
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Whether the entry itself is there, not one that has taken its place and is not written yet:
   * those before it were written before it.
   */
  @SuppressWarnings("ReferenceEquality") // an equal id may be that of the entry in its place
  private static boolean holds(SegmentList<LogEntry> memory, LogId written) {
    if (memory.isEmpty()) {
      return false;
    }
    long place = written.getIndex() - memory.peekFirst().getId().getIndex();
    return place >= 0 && place < memory.size() && memory.get((int) place).getId() == written;
  }
}
