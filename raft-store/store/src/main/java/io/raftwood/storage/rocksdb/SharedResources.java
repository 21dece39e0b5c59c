package io.raftwood.storage.rocksdb;

import io.raftwood.storage.DiskReads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksObject;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/**
 * The resources that all tablets of a node share: native objects, made once by the store and freed
 * after the last tablet, and the cache of rows. Used from any thread.
 */
final class SharedResources implements AutoCloseable {
  private static final int BLOOM_BITS = 10;

  /**
   * A shard of the cache must be larger than any block by far: what does not fit is not kept. A
   * value of 32 MiB is one block, and a walk over an empty range before it reads that, too.
   */
  private static final long SHARD_BYTES_MIN = 64 << 20;

  private static final int SHARD_BITS_MAX = 6;

  /** The part of the block cache that indexes and filters have to themselves. */
  private static final double FILTERS_SHARE = 0.5;

  /**
   * The size of an index partition, so most files have one. A filter partition gets only the
   * percent of it that {@link #BLOCK_FREE_PERCENT_MAX} leaves: 2.6 KiB.
   */
  private static final long METADATA_BYTES = 256 << 10;

  /** RocksDB looks for the blocks of a deleted file until hardly any of them is cached. */
  private static final int UNCACHE_AGGRESSIVENESS = 500;

  private static final int TABLE_FORMAT_VERSION = 7;

  /**
   * Compactions read and check block by block, and blocks of 4 KiB, RocksDB's own choice, cost them
   * twice as much. A lookup that finds no block in the cache pays a twentieth for it.
   */
  private static final long BLOCK_BYTES = 16 << 10;

  /**
   * A block ends before a row that does not fit, even if so many percent of it are free; 100 would
   * turn that off. By RocksDB's own 10, hundreds of small rows share a block with a large value,
   * and reading one of them from the disk decompresses all of it: up to 30 ms.
   */
  private static final int BLOCK_FREE_PERCENT_MAX = 99;

  private static final double MEMTABLE_FILTER_SHARE = 0.02;
  private static final int MEMTABLES_PER_FILE = 2;

  /**
   * One compaction reads at most so many memtables' worth of files, and needs as much free disk:
   * 256 MiB by default, half of the disk's reserve. RocksDB's own limit is three times as high.
   */
  private static final int MEMTABLES_PER_COMPACTION = 16;

  private static final int MEMTABLES_PER_BLOB_ROUND = 32;

  /** Short, because what a period has granted stays granted when the rate is lowered. */
  private static final long RATE_PERIOD_MICROS = 2000;

  /** Per second, in a write stall. RocksDB's own figure, unless it has a rate limiter. */
  private static final long DELAYED_WRITE_BYTES = 16 << 20;

  private static final long BLOB_FILE_BYTES = 32 << 20;
  private static final long LOG_FILE_BYTES = 1 << 20;
  private static final long LOG_FILES = 3;
  private static final long MANIFEST_BYTES = 4 << 20;
  private static final long MANIFEST_PREALLOCATION_BYTES = 64 << 10;

  private final Deque<RocksObject> owned = new ArrayDeque<>();
  private final LRUCache blockCache;
  private final LRUCache memtableAccount;
  private final LsmShapes shapes;
  private final Options creating;
  private final Options opening;
  private final Reading reading;
  private final WriteOptions writing;
  private final Flushes flushes;
  private final RocksDbSettings settings;
  private final RowCache rows = new RowCache();
  private final RangeCache ranges = new RangeCache(rows);
  private final ApplyView.Caches applying = new ApplyView.Caches(rows::owner);
  private final RowMemory unwritten = new RowMemory();
  private final CompactionBrake brake;

  private record Flushes(FlushOptions awaited, FlushOptions started) {}

  SharedResources(RocksDbSettings settings, DiskReads disk) {
    blockCache =
        own(
            new LRUCache(
                TinyCaches.blockCacheBytes(settings.blockCacheBytes()),
                shardBits(settings.blockCacheBytes()),
                false,
                FILTERS_SHARE));
    // The Java binding wants a cache to charge memtables to. Not the block cache: a burst of writes
    // must not push out what readers use. This one holds nothing, it only counts.
    memtableAccount = own(new LRUCache(settings.writeBufferBytes()));
    WriteBufferManager writeBuffers =
        own(new WriteBufferManager(settings.writeBufferBytes(), memtableAccount));
    opening = own(new Options(own(new DBOptions()), own(uncachingDeletedFiles())));
    RateLimiter rate = own(new RateLimiter(CompactionBrake.RATE_MAX, RATE_PERIOD_MICROS));
    brake =
        new CompactionBrake(
            rate::setBytesPerSecond, abort -> new Thread(abort, "compaction-abort").start());
    shapes = new LsmShapes(settings, brake::freeBytes);
    opening.setRateLimiter(rate).setDelayedWriteRate(DELAYED_WRITE_BYTES);
    setMemory(opening, settings, writeBuffers);
    setTables(opening, settings);
    setSafety(opening);
    setFiles(opening);
    opening.setMaxBackgroundJobs(settings.backgroundThreads());
    creating = own(new Options(opening)).setCreateIfMissing(true).setErrorIfExists(true);
    reading = Reading.of(disk);
    writing = own(new WriteOptions()).setDisableWAL(true);
    // Waiting is right even when it stalls writes: the callers want the data on disk.
    flushes =
        new Flushes(
            own(new FlushOptions()).setWaitForFlush(true).setAllowWriteStall(true),
            own(new FlushOptions()).setWaitForFlush(false).setAllowWriteStall(true));
    this.settings = settings;
  }

  /**
   * Evicts the blocks of compacted files, which would else stay until the cache is full, however
   * small the data is. The Java binding has no setter for this option.
   */
  private static ColumnFamilyOptions uncachingDeletedFiles() {
    Properties properties = new Properties();
    properties.setProperty("uncache_aggressiveness", Integer.toString(UNCACHE_AGGRESSIVENESS));
    return Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(properties));
  }

  private static int shardBits(long cacheBytes) {
    int bits = 0;
    while (bits < SHARD_BITS_MAX && cacheBytes >> (bits + 1) >= SHARD_BYTES_MIN) {
      bits++;
    }
    return bits;
  }

  private <T extends RocksObject> T own(T object) {
    owned.push(object);
    return object;
  }

  private static void setMemory(
      Options options, RocksDbSettings settings, WriteBufferManager writeBuffers) {
    LsmShape.small(settings).setIn(options);
    options
        .setWriteBufferManager(writeBuffers)
        // One thread writes to a tablet: RocksDB then begins each search where the last one ended.
        .setAllowConcurrentMemtableWrite(false)
        // Most lookups are of rows that the memtable does not have: a filter says so in one cache
        // miss, the list in a dozen.
        .setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_SHARE)
        .setMemtableWholeKeyFiltering(true);
  }

  private void setTables(Options options, RocksDbSettings settings) {
    options
        .setTableFormatConfig(
            new BlockBasedTableConfig()
                .setFormatVersion(TABLE_FORMAT_VERSION)
                .setBlockSize(BLOCK_BYTES)
                .setBlockSizeDeviation(BLOCK_FREE_PERCENT_MAX)
                .setFilterPolicy(own(new BloomFilter(BLOOM_BITS)))
                .setBlockCache(blockCache)
                // Otherwise indexes and filters lie outside of every budget.
                .setCacheIndexAndFilterBlocks(true)
                // And otherwise data blocks drive them out, and each lookup reads them again.
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setOptimizeFiltersForMemory(true)
                // In pieces: where the filters do not all fit, a lookup reads a few KiB of them.
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setMetadataBlockSize(METADATA_BYTES)
                .setPinTopLevelIndexAndFilter(true)
                .setPinL0FilterAndIndexBlocksInCache(true))
        // Level 0 is rewritten soon; below it LZ4 saves disk and snapshot transfer.
        .setCompressionPerLevel(
            List.of(CompressionType.NO_COMPRESSION, CompressionType.LZ4_COMPRESSION))
        .setTargetFileSizeBase(MEMTABLES_PER_FILE * settings.memtableBytes())
        .setMaxCompactionBytes(MEMTABLES_PER_COMPACTION * settings.memtableBytes())
        // BlobPolicy turns blob files on.
        .setMinBlobSize(BlobPolicy.VALUE_BYTES_MIN)
        .setBlobFileSize(BLOB_FILE_BYTES)
        .setBlobCompressionType(BlobFile.COMPRESSION);
  }

  private static void setSafety(Options options) {
    options
        .setCreateIfMissing(false)
        .setParanoidChecks(true)
        .setForceConsistencyChecks(true)
        .setAvoidFlushDuringShutdown(false);
  }

  private static void setFiles(Options options) {
    options
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(LOG_FILE_BYTES)
        .setKeepLogFileNum(LOG_FILES)
        .setMaxManifestFileSize(MANIFEST_BYTES)
        .setManifestPreallocationSize(MANIFEST_PREALLOCATION_BYTES)
        // Else each new file takes its full size at once, between two checks of the disk.
        .setAllowFAllocate(false)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0)
        // Closing a cursor on an I/O thread must not delete files there.
        .setAvoidUnnecessaryBlockingIO(true);
  }

  /** For a database that does not exist yet. */
  Options creating() {
    return creating;
  }

  /** For a database that must exist. */
  Options opening() {
    return opening;
  }

  /** For reads of the present moment. */
  Reading reading() {
    return reading;
  }

  WriteOptions writing() {
    return writing;
  }

  FlushOptions flushing() {
    return flushes.awaited();
  }

  /** Options that start a flush without waiting for it. */
  FlushOptions relieving() {
    return flushes.started();
  }

  /** From this size on a tablet may write blob files. */
  long blobTabletBytesMin() {
    return settings.blobFiles() ? settings.blockCacheBytes() : Long.MAX_VALUE;
  }

  /** What one compaction reads, as a rule. */
  long compactionBytes() {
    return MEMTABLES_PER_COMPACTION * settings.memtableBytes();
  }

  /** What one round of collecting blob files copies, at least. */
  long blobRoundBytes() {
    return MEMTABLES_PER_BLOB_ROUND * settings.memtableBytes();
  }

  LsmShapes shapes() {
    return shapes;
  }

  CompactionBrake brake() {
    return brake;
  }

  RowCache rows() {
    return rows;
  }

  ApplyView.Caches applying() {
    return applying;
  }

  RangeCache ranges() {
    return ranges;
  }

  /** On the heap, for rows that RocksDB does not have yet. */
  RowMemory unwritten() {
    return unwritten;
  }

  long blockCacheUsage() {
    return blockCache.getUsage();
  }

  /** Bytes of the memtables of all tablets, in steps of 256 KiB. */
  long memtableUsage() {
    return memtableAccount.getUsage();
  }

  /** Whether the memtables of all tablets take more than they may. */
  boolean memtablesOverspent() {
    return memtableUsage() > settings.writeBufferBytes();
  }

  @Override
  public void close() {
    brake.close();
    reading.close();
    while (!owned.isEmpty()) {
      owned.pop().close();
    }
  }
}
