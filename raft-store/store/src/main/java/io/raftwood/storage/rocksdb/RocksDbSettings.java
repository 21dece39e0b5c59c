package io.raftwood.storage.rocksdb;

/**
 * The settings for the memory and threads that all tablets of a node share.
 *
 * @param blockCacheBytes blocks, indexes and filters read from disk, 1 MiB or more; shared
 * @param writeBufferBytes the memtables of all tablets together; at least four times {@code
 *     memtableBytes}. When nearly spent, the tablet that writes flushes its own, however small:
 *     allow a memtable for every group, or flush idle tablets from time to time
 * @param memtableBytes one memtable, 64 KiB..1 GiB; a full one is flushed
 * @param backgroundThreads flushes and compactions that run at once, 1..64. RocksDB's thread pool
 *     belongs to the process, so the largest wish in the process counts
 * @param blobFiles whether tablets that are allowed to may write blob files
 * @param memtablesGrow whether large tablets get larger memtables and levels ({@link LsmShape})
 */
public record RocksDbSettings(
    long blockCacheBytes,
    long writeBufferBytes,
    long memtableBytes,
    int backgroundThreads,
    boolean blobFiles,
    boolean memtablesGrow) {
  private static final long KIB = 1024;
  private static final long MIB = 1024 * KIB;

  /** The write buffer holds at least so many memtables. */
  public static final int MEMTABLES_MIN = 4;

  /**
   * A node's, unless it is configured otherwise. Two million small rows do not fit into a block
   * cache of 64 MiB: reads of them cost a fifth more CPU there.
   */
  public static final RocksDbSettings DEFAULT =
      new RocksDbSettings(256 * MIB, 128 * MIB, 16 * MIB, 2, true);

  public RocksDbSettings {
    check("blockCacheBytes", blockCacheBytes, MIB, Long.MAX_VALUE);
    check("memtableBytes", memtableBytes, 64 * KIB, KIB * MIB);
    check("writeBufferBytes", writeBufferBytes, MEMTABLES_MIN * memtableBytes, Long.MAX_VALUE);
    check("backgroundThreads", backgroundThreads, 1, 64);
  }

  /** For tablets on disk, of any size. */
  public RocksDbSettings(
      long blockCacheBytes,
      long writeBufferBytes,
      long memtableBytes,
      int backgroundThreads,
      boolean blobFiles) {
    this(blockCacheBytes, writeBufferBytes, memtableBytes, backgroundThreads, blobFiles, true);
  }

  /** Without blob files, and with memtables of a fixed size. */
  public RocksDbSettings(
      long blockCacheBytes, long writeBufferBytes, long memtableBytes, int backgroundThreads) {
    this(blockCacheBytes, writeBufferBytes, memtableBytes, backgroundThreads, false, false);
  }

  private static void check(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          name + " = " + value + " is not within " + min + ".." + max);
    }
  }
}
