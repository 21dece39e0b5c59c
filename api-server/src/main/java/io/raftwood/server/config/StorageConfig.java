package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.KIB;
import static io.raftwood.server.config.Units.MIB;

import java.time.Duration;
import java.util.List;

/**
 * What all tablets of the node share.
 *
 * @param blockCache cache of read blocks, in bytes
 * @param writeBuffer memory of unflushed writes of all tablets together, in bytes
 * @param memtable size at which one tablet's memtable is flushed, in bytes
 * @param backgroundThreads threads that flush and compact
 * @param flushInterval longest time that a write stays in memory only
 */
public record StorageConfig(
    long blockCache,
    long writeBuffer,
    long memtable,
    int backgroundThreads,
    Duration flushInterval) {

  /**
   * See {@link #blockCache()}. Two million small rows do not fit into 64 MiB: reads of them cost a
   * fifth more CPU there.
   */
  public static final Setting<Long> BLOCK_CACHE =
      new Setting<>(
          "storage.block-cache",
          SettingTypes.bytes(MIB, 1024 * GIB),
          "256MiB",
          "Memory for blocks read from disk, shared by all tablets on disk; outside the Java heap."
              + " Below 64 MiB a large value is read from disk each time.");

  public static final Setting<Long> WRITE_BUFFER =
      new Setting<>(
          "storage.write-buffer",
          SettingTypes.bytes(MIB, 64 * GIB),
          "64MiB",
          "Memory for the memtables of all tablets on disk; outside the Java heap.");

  public static final Setting<Long> MEMTABLE =
      new Setting<>(
          "storage.memtable",
          SettingTypes.bytes(64 * KIB, GIB),
          "16MiB",
          "A tablet's memtable is flushed at this size. At most storage.write-buffer.");

  public static final Setting<Integer> BACKGROUND_THREADS =
      new Setting<>(
          "storage.background-threads",
          SettingTypes.integer(1, 64),
          "2",
          "Threads that flush and compact, shared by all tablets.");

  public static final Setting<Duration> FLUSH_INTERVAL =
      new Setting<>(
          "storage.flush-interval",
          SettingTypes.duration(Duration.ofSeconds(1), Duration.ofDays(1)),
          "30s",
          "Longest time that a write is in a tablet's memory only. The Raft log has it on disk;"
              + " after a crash the node applies it again from there.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL =
      List.of(BLOCK_CACHE, WRITE_BUFFER, MEMTABLE, BACKGROUND_THREADS, FLUSH_INTERVAL);

  /** Checks the ranges and that a memtable fits into the write buffer. */
  public StorageConfig {
    BLOCK_CACHE.require(blockCache);
    WRITE_BUFFER.require(writeBuffer);
    MEMTABLE.require(memtable);
    BACKGROUND_THREADS.require(backgroundThreads);
    FLUSH_INTERVAL.require(flushInterval);
    if (memtable > writeBuffer) {
      throw new ConfigException(
          "storage.memtable: '"
              + Units.formatBytes(memtable)
              + "' is above storage.write-buffer, "
              + Units.formatBytes(writeBuffer));
    }
  }
}
