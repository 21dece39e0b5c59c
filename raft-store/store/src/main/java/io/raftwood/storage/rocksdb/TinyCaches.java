package io.raftwood.storage.rocksdb;

import java.util.concurrent.ThreadLocalRandom;

/**
 * The test fault {@code tiny-caches}, with which even a few hot keys are mostly read from files. No
 * setting can do that: they would stay in the row cache and the memtable.
 */
final class TinyCaches {
  /** Not by {@code TestFault}, which is in a higher layer; and a constant costs lookups nothing. */
  private static final boolean ACTIVE =
      System.getProperty("raftwood.test-faults", "").contains("tiny-caches");

  private static final int BLOCK_CACHE_BYTES = 1 << 10;
  private static final int ROW_HASHES = 4;
  private static final int COMMITS_PER_FLUSH = 2;

  private TinyCaches() {}

  static long blockCacheBytes(long configured) {
    return ACTIVE ? BLOCK_CACHE_BYTES : configured;
  }

  /** Lets all rows compete for a few places of the {@link RowCache}. */
  static int rowHash(int hash) {
    return ACTIVE ? Math.floorMod(hash, ROW_HASHES) : hash;
  }

  /** Whether to flush after this commit. */
  static boolean flushesNow() {
    return ACTIVE && ThreadLocalRandom.current().nextInt(COMMITS_PER_FLUSH) == 0;
  }
}
