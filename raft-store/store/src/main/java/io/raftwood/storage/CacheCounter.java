package io.raftwood.storage;

import java.util.concurrent.atomic.LongAdder;

/** The hits and misses of each cache above the disk, in all stores of this process. */
@SuppressWarnings("ImmutableEnumChecker") // Only metrics read the counts.
public enum CacheCounter {
  WINDOW,
  SCRIPT,
  TREE,
  UNWRITTEN,
  ROW,
  RANGE,
  BLOCK;

  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  public void count(boolean hit) {
    count(hit, 1);
  }

  public void count(boolean hit, long times) {
    if (times > 0) {
      (hit ? hits : misses).add(times);
    }
  }

  public long hits() {
    return hits.sum();
  }

  public long misses() {
    return misses.sum();
  }
}
