package io.raftwood.server.cache;

import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.DiskThresholds;
import io.raftwood.raft.DiskThresholds.Disk;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The free space of the cache directory. While it is short, replicas take snapshots sooner; while
 * it is full, a leader rejects writes that add data. It is never exhausted, since that would stop
 * the snapshots, which alone free the log. One thread measures; any may read.
 */
final class CacheSpace {
  private static final Logger LOG = LoggerFactory.getLogger(CacheSpace.class);
  private static final long MIB = 1 << 20;
  private static final long SHORT_FREE_BYTES = 96 * MIB;

  /** Below this, a leader rejects writes, and a replica's fault is blamed on lack of space. */
  static final long FULL_FREE_BYTES = 32 * MIB;

  /** Below this, a replica stops: a follower cannot reject what its leader has accepted. */
  static final long STOP_FREE_BYTES = 8 * MIB;

  /** From this much free space on, a stopped replica restarts. */
  static final long RESTART_FREE_BYTES = 48 * MIB;

  private final Supplier<Optional<Disk>> meter;
  private final long neededBytes;
  private final DiskThresholds thresholds;
  private volatile DiskSpace space = DiskSpace.AMPLE;

  /**
   * Watches a directory that is expected to need {@code neededBytes}. Where the file system is
   * larger, a burst of writes may take up to twice as much before it is rejected.
   */
  CacheSpace(Supplier<Optional<Disk>> meter, long neededBytes) {
    this.meter = meter;
    this.neededBytes = neededBytes;
    thresholds = new DiskThresholds(SHORT_FREE_BYTES, FULL_FREE_BYTES, 2 * neededBytes);
  }

  /** Measures; keeps the previous state if the file system reports nothing. */
  void look() {
    meter.get().ifPresent(this::judge);
  }

  private void judge(Disk disk) {
    DiskSpace judged = thresholds.judge(space, disk);
    boolean full = judged.atMost(DiskSpace.FULL);
    if (full && space != DiskSpace.FULL) {
      LOG.warn(
          "cache.directory is full: {} MiB used, {} MiB free",
          disk.usedBytes() / MIB,
          disk.freeBytes() / MIB);
    }
    boolean large = disk.usedBytes() > neededBytes / 4 * 3;
    space = full ? DiskSpace.FULL : judged.orLess(large ? DiskSpace.SHORT : DiskSpace.AMPLE);
  }

  DiskSpace space() {
    return space;
  }
}
