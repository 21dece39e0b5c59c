package io.raftwood.raft.jraft.log;

import com.alipay.sofa.jraft.entity.LogEntry;

/**
 * The newest entry that was appended to the log or read back from it. JRaft asks the log for the
 * term of the last entry before the next one, at every heartbeat and at every read index, and has
 * dropped it from its memory as soon as it was applied: without this, each of them reads, unpacks
 * and checks a whole entry (a quarter of a mebibyte behind a bulk load: a third of a leader's CPU
 * under linearizable reads).
 *
 * <p>Thread-safe. An entry read before the log was changed is never kept after it.
 */
final class NewestEntry {
  private volatile LogEntry kept;
  private long changes;

  /** The change count; get it before reading the log, and pass it to {@link #keep}. */
  synchronized long moment() {
    return changes;
  }

  /** The entry at {@code index}, or null if it is not the one kept. */
  LogEntry find(long index) {
    LogEntry entry = kept;
    return entry != null && entry.getId().getIndex() == index ? entry : null;
  }

  /**
   * Takes {@code read}, an entry read since {@code moment}, unless a newer one is kept or the log
   * was changed meanwhile.
   */
  synchronized void keep(LogEntry read, long moment) {
    boolean newer = kept == null || kept.getId().getIndex() < read.getId().getIndex();
    if (moment == changes && newer) {
      kept = read;
    }
  }

  /** Takes {@code newest}, which was just appended. */
  synchronized void appended(LogEntry newest) {
    kept = newest;
  }

  /** The log was cut, emptied or closed: to be called after it was done. */
  synchronized void forget() {
    changes++;
    kept = null;
  }
}
