package io.raftwood.redis.eviction;

import io.raftwood.kv.object.SizeSurvey;
import io.raftwood.raft.Ownership;
import io.raftwood.storage.StorageView;

/**
 * Keeps the size of a database in one group current, by one survey after another. Not thread-safe.
 */
final class SizeMeter {
  private static final int DENSITY = 1024;
  private static final long WORK_MIN = 2048;
  private static final long WORK_MAX = 32_768;
  private static final long WORK_PER_WRITE = 16;

  private SizeSurvey running = new SizeSurvey(DENSITY);
  private SizeSurvey latest = running;
  private long begunAt = -1;
  private long measuredAt;

  /** Negative after a large object has cost more than one step's work. */
  private long credit;

  void forget(SizeSurvey.Weighed removed) {
    latest.forget(removed);
    if (!running.equals(latest)) {
      running.forget(removed);
    }
  }

  /** Takes a bounded step, and returns the bytes. A group without writes needs no new survey. */
  long measure(StorageView database, Ownership ownership, long revision) {
    if (running.isComplete() && revision != begunAt) {
      running = new SizeSurvey(DENSITY);
      begunAt = revision;
    }
    if (!running.isComplete()) {
      long earned =
          latest.isCurrent(database)
              ? WORK_MIN + WORK_PER_WRITE * (revision - measuredAt)
              : WORK_MAX;
      credit = Math.min(WORK_MAX, credit + earned);
      credit -= running.advance(database, ownership, credit);
    }
    measuredAt = revision;
    if (running.isComplete()) {
      latest = running;
    }
    return latest.bytes(database);
  }
}
