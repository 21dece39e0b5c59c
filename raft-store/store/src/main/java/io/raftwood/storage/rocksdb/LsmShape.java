package io.raftwood.storage.rocksdb;

import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;

/**
 * The sizes of one tablet's memtable and upper levels.
 *
 * <p>Small ones suit a small tablet: insertions are faster, and scans merge fewer files and old
 * versions. In a large tablet they make compactions write several times as much.
 *
 * @param listBytes a memtable consists of skip lists of this size
 * @param lists how many of them are flushed together
 * @param listsMax writes stall at so many
 * @param level0Files level 0 is compacted at so many
 */
record LsmShape(long listBytes, int lists, int listsMax, int level0Files) {
  /**
   * A list of 4 MiB takes half the time for an insertion that one of 16 MiB takes, since more of it
   * is in the processor's cache. Eight or sixteen lists gain nothing more.
   */
  private static final int LISTS = 4;

  /** RocksDB's least size of a list. */
  private static final long LIST_BYTES_MIN = 64 << 10;

  private static final int SMALL_MEMTABLES_MAX = 4;
  private static final int SMALL_LEVEL_0_FILES = 2;
  private static final int LARGE_LEVEL_0_FILES = 4;
  private static final int MEMTABLES_PER_BASE_LEVEL = 4;
  private static final int GROWTH_MAX = 4;

  /**
   * The free space that a large shape needs: level 0 and the base level, for a compaction's output
   * and in the last snapshot, and as much again so that it has shrunk before the disk is full.
   */
  private static final int MEMTABLES_FREE = 4 * (LARGE_LEVEL_0_FILES + MEMTABLES_PER_BASE_LEVEL);

  static LsmShape small(RocksDbSettings settings) {
    long listBytes = Math.max(LIST_BYTES_MIN, settings.memtableBytes() / LISTS);
    int lists = (int) (settings.memtableBytes() / listBytes);
    return new LsmShape(listBytes, lists, SMALL_MEMTABLES_MAX * lists, SMALL_LEVEL_0_FILES);
  }

  /** The shape for each of so many large {@code tablets}, which share memory and disk. */
  static LsmShape large(RocksDbSettings settings, int tablets, long freeDiskBytes) {
    LsmShape small = small(settings);
    // One more memtable is being flushed.
    long byMemory =
        Math.max(1, settings.writeBufferBytes() / (tablets + 1) / small.memtableBytes());
    long byDisk = freeDiskBytes / tablets / MEMTABLES_FREE / small.memtableBytes();
    if (byDisk < 1) {
      return small;
    }
    int growth = (int) Math.min(GROWTH_MAX, Math.min(byMemory, byDisk));
    // RocksDB slows writes down one list before the limit.
    int listsMax = Math.max(2 * small.lists + 1, small.listsMax / growth);
    return new LsmShape(growth * small.listBytes, small.lists, listsMax, LARGE_LEVEL_0_FILES);
  }

  long memtableBytes() {
    return lists * listBytes;
  }

  long baseLevelBytes() {
    return MEMTABLES_PER_BASE_LEVEL * memtableBytes();
  }

  void setIn(Options options) {
    options
        .setWriteBufferSize(listBytes)
        .setMinWriteBufferNumberToMerge(lists)
        .setMaxWriteBufferNumber(listsMax)
        .setLevel0FileNumCompactionTrigger(level0Files)
        .setMaxBytesForLevelBase(baseLevelBytes());
  }

  /** For an open database, where the number of {@link #lists} is fixed. */
  MutableColumnFamilyOptions asChange() {
    return MutableColumnFamilyOptions.builder()
        .setWriteBufferSize(listBytes)
        .setMaxWriteBufferNumber(listsMax)
        .setLevel0FileNumCompactionTrigger(level0Files)
        .setMaxBytesForLevelBase(baseLevelBytes())
        .build();
  }
}
