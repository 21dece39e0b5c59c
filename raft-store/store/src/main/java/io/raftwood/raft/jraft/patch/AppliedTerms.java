package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.storage.LogManager;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * JRaft 1.4.1 reads a whole entry from the disk to learn its term, and does so for each heartbeat
 * to a follower that is down: with the last entry that this one has, which may be 32 MiB. Here a
 * few terms are remembered, of applied entries only: no leader replaces those. Thread-safe.
 */
final class AppliedTerms {
  /** More than a group has followers. */
  private static final int PLACES = 16;

  private final LogManager log;
  private final AtomicReferenceArray<LogId> known = new AtomicReferenceArray<>(PLACES);
  private volatile long appliedIndex;

  AppliedTerms(LogManager log) {
    this.log = log;
  }

  void applied(long index) {
    appliedIndex = index;
  }

  /** The term of the entry at {@code index}; 0 if the log does not have it. */
  long term(long index) {
    if (index > appliedIndex) {
      return log.getTerm(index);
    }
    int place = Math.floorMod(index, PLACES);
    LogId entry = known.get(place);
    if (entry != null && entry.getIndex() == index && index >= log.getFirstLogIndex()) {
      return entry.getTerm();
    }
    long term = log.getTerm(index);
    if (term != 0) {
      known.set(place, new LogId(index, term));
    }
    return term;
  }
}
