package io.raftwood.server.cache;

import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.DiskThresholds;
import io.raftwood.raft.DiskThresholds.Disk;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The room in the cache's directory. While it is short, replicas take snapshots sooner; while it is
 * full, a leader rejects writes that add data. It is never exhausted, since that would stop the
 * snapshots, which alone free the log. One thread looks; any may ask.
 */
final class CacheSpace {
  private static final Logger LOG = LoggerFactory.getLogger(CacheSpace.class);
  private static final long MIB = 1 << 20;
  private static final long SHORT_FREE_BYTES = 96 * MIB;

  /** With less, a leader rejects writes, and a replica that fails is taken to have run out. */
  static final long FULL_FREE_BYTES = 32 * MIB;

  /** With less, a replica stops: a follower cannot reject what its leader has room for. */
  static final long STOP_FREE_BYTES = 8 * MIB;

  /** With so much, it starts again. */
  static final long RESTART_FREE_BYTES = 48 * MIB;

  private final Supplier<Optional<Disk>> meter;
  private final long neededBytes;
  private final DiskThresholds thresholds;
  private volatile DiskSpace space = DiskSpace.AMPLE;

  /**
   * Of a directory that is said to need {@code neededBytes}. Where the file system is larger, a
   * burst of writes may take up to twice as much before it is rejected.
   */
  CacheSpace(Supplier<Optional<Disk>> meter, long neededBytes) {
    this.meter = meter;
    this.neededBytes = neededBytes;
    thresholds = new DiskThresholds(SHORT_FREE_BYTES, FULL_FREE_BYTES, 2 * neededBytes);
  }

  /** Measures; a file system that tells nothing is taken to be as it was. */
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
