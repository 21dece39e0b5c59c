package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.LogManager;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * JRaft 1.4.1 compacts its log up to the previous snapshot whenever it learns of a new one, even
 * while a follower copies the previous one: that follower then needs another snapshot, without end.
 * Here the log learns of a snapshot only when no entry is lost by it that is to be retained. Until
 * then it has all entries of that snapshot, so it needs to know nothing of it. Thread-safe.
 */
public final class RetainedLog {
  /** For {@link #retainFrom}: JRaft's own rules apply. */
  public static final long NOTHING = Long.MAX_VALUE;

  private final LogManager log;
  private final Queue<SnapshotMeta> deferred = new ArrayDeque<>();
  private volatile LogId known = new LogId(0, 0);
  private volatile long retained = NOTHING;
  private volatile boolean behind;

  RetainedLog(LogManager log) {
    this.log = log;
  }

  /** Keeps the term of entry {@code index}, and all entries after it. Never waits. */
  public void retainFrom(long index) {
    retained = index;
  }

  /** Whether {@link #compact} has something to do. Never waits. */
  public boolean isCompactionDue() {
    return behind && known.getIndex() < retained;
  }

  /** Makes up for the compactions that were deferred, as far as it may. Waits for the log. */
  public synchronized void compact() {
    while (!deferred.isEmpty() && known.getIndex() < retained) {
      announce(deferred.remove());
    }
    behind = !deferred.isEmpty();
  }

  /** The newest snapshot that the log knows of. */
  LogId known() {
    return known;
  }

  synchronized void setSnapshot(SnapshotMeta meta) {
    if (retained != NOTHING
        && log.getTerm(meta.getLastIncludedIndex()) == meta.getLastIncludedTerm()) {
      deferred.add(meta);
    } else {
      // Also one from a new leader, which replaces the log.
      deferred.forEach(this::announce);
      deferred.clear();
      announce(meta);
    }
    compact();
  }

  synchronized void clearBufferedLogs() {
    if (known.getIndex() <= retained) {
      log.clearBufferedLogs();
    }
  }

  private void announce(SnapshotMeta meta) {
    log.setSnapshot(meta);
    // JRaft changes its own in place. Only now does it know the term of this one.
    if (meta.getLastIncludedIndex() > known.getIndex()) {
      known = new LogId(meta.getLastIncludedIndex(), meta.getLastIncludedTerm());
    }
  }
}
