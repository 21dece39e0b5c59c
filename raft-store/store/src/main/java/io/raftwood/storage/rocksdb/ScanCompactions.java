package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Daemons;
import io.raftwood.storage.KeyRange;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Compacts an object, or another section of one tablet, once passing its tombstones has cost scans
 * about as much as the compaction will. That helps where gaps do not: the members of a set stand at
 * random places, so removed ones leave thousands of short runs. Thread-safe.
 */
final class ScanCompactions {
  /** The fixed cost of a compaction, in tombstones: a flush, and a file of each level. */
  private static final long TOMBSTONES_MIN = 500_000;

  /** So many bytes are compacted in the time in which one tombstone is passed. */
  private static final long BYTES_PER_TOMBSTONE = 40;

  private static final int SECTIONS_MAX = 64;

  /** One thread for the process, alive only while it has work. */
  private static final Executor THREAD =
      new ThreadPoolExecutor(
          0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), Daemons.named("scan-compaction"));

  private final Compactor compactor;
  private final Map<Bytes, Cost> bySection = new HashMap<>();
  private boolean running;

  /** Does the work, and may block. */
  interface Compactor {
    /** Compacts the keys with {@code prefix}, unless they take more than {@code bytesMax}. */
    boolean compact(Bytes prefix, long bytesMax);
  }

  /** Tombstones passed in one section, and at how many it is looked at next. */
  private record Cost(long passed, long due) implements Comparable<Cost> {
    @Override
    public int compareTo(Cost other) {
      return Long.compare(passed, other.passed);
    }
  }

  ScanCompactions(Compactor compactor) {
    this.compactor = compactor;
  }

  /** A scan of {@code range} has passed so many {@code tombstones}. */
  synchronized void passed(KeyRange range, long tombstones) {
    Bytes section = KeySections.object(range).orElseGet(() -> KeySections.section(range.from()));
    if (bySection.size() == SECTIONS_MAX && !bySection.containsKey(section)) {
      bySection.remove(
          Collections.min(bySection.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
    Cost before = bySection.getOrDefault(section, new Cost(0, TOMBSTONES_MIN));
    Cost cost = new Cost(before.passed() + tombstones, before.due());
    bySection.put(section, cost);
    if (cost.passed() >= cost.due() && !running) {
      running = true;
      THREAD.execute(() -> compact(section, cost.passed()));
    }
  }

  private void compact(Bytes section, long passed) {
    boolean done = false;
    try {
      done = compactor.compact(section, passed * BYTES_PER_TOMBSTONE);
    } finally {
      finish(section, done);
    }
  }

  private synchronized void finish(Bytes section, boolean done) {
    running = false;
    bySection.computeIfPresent(
        section, (same, cost) -> done ? null : new Cost(cost.passed(), 2 * cost.due()));
  }
}
