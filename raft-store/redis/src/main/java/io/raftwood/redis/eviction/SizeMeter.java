package io.raftwood.redis.eviction;

import io.raftwood.kv.object.SizeSurvey;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageView;

/**
 * Keeps the estimate for the unmeasured objects of a database in one group current, by one survey
 * after another. Not thread-safe.
 */
final class SizeMeter {
  private static final int DENSITY = 1024;
  private static final long WORK_MIN = 2048;
  private static final long WORK_MAX = 32_768;
  private static final long WORK_PER_WRITE = 16;

  /** The first few slots may be far heavier than the rest, and must not evict keys. */
  private static final int TRUSTED_STEPS = 10;

  private SizeSurvey running = new SizeSurvey(DENSITY);
  private SizeSurvey latest = running;
  private long begunAt = -1;
  private long measuredAt;
  private long steps;

  /** Negative after a large object has cost more than one step's work. */
  private long credit;

  void forget(SizeSurvey.Weighed removed) {
    latest.forget(removed);
    if (!running.equals(latest)) {
      running.forget(removed);
    }
  }

  long bytes(StorageView database) {
    return latest.bytes(database, steps >= TRUSTED_STEPS);
  }

  /** Takes a bounded step. A group without writes needs no new survey. */
  void advance(StorageView database, Ownership ownership, long revision) {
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
    steps++;
    if (running.isComplete()) {
      latest = running;
    }
  }
}
