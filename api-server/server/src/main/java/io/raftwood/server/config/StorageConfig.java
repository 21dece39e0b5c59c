package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.KIB;
import static io.raftwood.server.config.Units.MIB;

import io.raftwood.raft.SnapshotSettings;
import java.time.Duration;

/** Settings of the RocksDB storage that all tablets of the node share. */
public record StorageConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Long> BLOCK_CACHE =
      SECTION.add(
          "storage.block-cache",
          SettingTypes.bytes(MIB, 1024 * GIB),
          "256MiB",
          "RocksDB block cache, shared by all tablets on disk; outside the Java heap. Below 64"
              + " MiB a large value is read from disk each time.");

  public long blockCache() {
    return values.get(BLOCK_CACHE);
  }

  public static final Setting<Long> WRITE_BUFFER =
      SECTION.add(
          "storage.write-buffer",
          SettingTypes.bytes(MIB, 64 * GIB),
          "128MiB",
          "Memory for the memtables of all tablets on disk; outside the Java heap.");

  public long writeBuffer() {
    return values.get(WRITE_BUFFER);
  }

  public static final Setting<Long> MEMTABLE =
      SECTION.add(
          "storage.memtable",
          SettingTypes.bytes(64 * KIB, GIB),
          "16MiB",
          "A small tablet's memtable is flushed at this size, a large tablet's at up to four times"
              + " this. At most storage.write-buffer, and capped at a quarter of it.");

  public long memtable() {
    return values.get(MEMTABLE);
  }

  public static final Setting<Integer> BACKGROUND_THREADS =
      SECTION.add(
          "storage.background-threads",
          SettingTypes.integer(1, 64),
          "2",
          "Threads that flush and compact, shared by all tablets.");

  public int backgroundThreads() {
    return values.get(BACKGROUND_THREADS);
  }

  public static final Setting<Integer> READ_THREADS =
      SECTION.add(
          "storage.read-threads",
          SettingTypes.integer(0, 1024),
          "32",
          "Reads in flight on a slow disk: so many for queries that miss the caches, as many for"
              + " apply's read-ahead, and a quarter as many for scans. With 0, each thread waits"
              + " for its own reads.");

  public int readThreads() {
    return values.get(READ_THREADS);
  }

  public static final Setting<Boolean> BLOB_FILES =
      SECTION.add(
          "storage.blob-files",
          SettingTypes.flag(),
          "true",
          "A group larger than storage.block-cache keeps values of 4 KiB"
              + " and more in blob files: far fewer writes to disk, but no block cache for them.");

  public boolean blobFiles() {
    return values.get(BLOB_FILES);
  }

  public static final Setting<Duration> FLUSH_INTERVAL =
      SECTION.add(
          "storage.flush-interval",
          SettingTypes.duration(Duration.ofSeconds(1), Duration.ofDays(1)),
          "30s",
          "Maximum time that a write stays in a memtable before it is flushed. The Raft log has"
              + " it on disk; after a crash the node replays it from there.");

  public Duration flushInterval() {
    return values.get(FLUSH_INTERVAL);
  }

  public static final Setting<Duration> SCRUB_INTERVAL =
      SECTION.add(
          "storage.scrub-interval",
          SettingTypes.duration(Duration.ofSeconds(1), Duration.ofDays(365)),
          Units.formatDuration(SnapshotSettings.DEFAULT.scrubInterval()),
          "Every file of a group's snapshot is read again and verified within this time. The node"
              + " reads its data about twice for that.");

  public Duration scrubInterval() {
    return values.get(SCRUB_INTERVAL);
  }

  /** Checks that a memtable fits into the write buffer. */
  public StorageConfig {
    long memtable = values.get(MEMTABLE);
    long writeBuffer = values.get(WRITE_BUFFER);
    if (memtable > writeBuffer) {
      throw new ConfigException(
          "storage.memtable: '"
              + Units.formatBytes(memtable)
              + "' is above storage.write-buffer, "
              + Units.formatBytes(writeBuffer));
    }
  }
}
