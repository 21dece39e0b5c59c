package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.KeyRange;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.TableProperties;

class SharedResourcesTest {
  /** How tables of format 7 name the types of compression that they use, in hexadecimal. */
  private static final String NONE = ";;";

  private static final String LZ4 = "BuiltinV2;04;";

  @TempDir private Path directory;

  @Test
  void tablesBelowLevelZeroAreCompressedWithLz4AndAllHaveABloomFilter() throws RocksDBException {
    RocksDbLibrary.load(directory.resolve("native"));
    try (SharedResources shared = new SharedResources(RocksDbSettings.DEFAULT, DiskReads.INLINE);
        RocksDB db = RocksDB.open(shared.creating(), directory.resolve("db").toString())) {
      db.put(shared.writing(), new byte[] {1}, new byte[10_000]);
      db.flush(shared.flushing());
      assertThat(compressions(db)).isEqualTo(NONE);

      db.put(shared.writing(), new byte[] {0}, new byte[10_000]);
      db.put(shared.writing(), new byte[] {2}, new byte[10_000]);
      db.flush(shared.flushing());
      db.compactRange();
      assertThat(compressions(db)).isEqualTo(LZ4);
      assertThat(db.getPropertiesOfAllTables().values())
          .allMatch(table -> table.getFilterPolicyName().contains("bloomfilter"));
    }
  }

  @Test
  void smallRowsAreReadWithoutTheLargeValueBehindThem() throws RocksDBException {
    RocksDbLibrary.load(directory.resolve("native"));
    try (SharedResources shared = new SharedResources(RocksDbSettings.DEFAULT, DiskReads.INLINE);
        RocksDB db = RocksDB.open(shared.creating(), directory.resolve("db").toString())) {
      for (byte row = 0; row < 10; row++) {
        db.put(shared.writing(), new byte[] {1, row}, new byte[20]);
      }
      db.put(shared.writing(), new byte[] {2}, new byte[4 << 20]);
      db.put(shared.writing(), new byte[] {3}, new byte[20]);
      db.flush(shared.flushing());

      assertThat(db.get(new byte[] {1, 9})).hasSize(20);
      assertThat(db.get(new byte[] {3})).hasSize(20);
      assertThat(shared.blockCacheUsage()).isLessThan(1 << 20);
      assertThat(db.get(new byte[] {2})).hasSize(4 << 20);
      assertThat(shared.blockCacheUsage()).isGreaterThan(4 << 20);
    }
  }

  @Test
  void aFilterPartitionCoversThousandsOfKeys() throws RocksDBException {
    RocksDbLibrary.load(directory.resolve("native"));
    try (SharedResources shared = new SharedResources(RocksDbSettings.DEFAULT, DiskReads.INLINE);
        RocksDB db = RocksDB.open(shared.creating(), directory.resolve("db").toString())) {
      for (int row = 0; row < 40_000; row += 2) {
        db.put(shared.writing(), ByteBuffer.allocate(4).putInt(row).array(), new byte[1]);
      }
      db.compactRange();
    }
    try (SharedResources shared = new SharedResources(RocksDbSettings.DEFAULT, DiskReads.INLINE);
        RocksDB db = RocksDB.open(shared.opening(), directory.resolve("db").toString())) {
      db.setPerfLevel(PerfLevel.ENABLE_COUNT);
      long before = db.getPerfContext().getFilterBlockReadCount();
      for (int row = 1; row < 40_000; row += 20) {
        assertThat(db.get(ByteBuffer.allocate(4).putInt(row).array())).isNull();
      }
      assertThat(db.getPerfContext().getFilterBlockReadCount() - before).isBetween(5L, 20L);
    }
  }

  @Test
  void theCacheKeepsTheLargestValueThatAWalkRunsInto() throws RocksDBException {
    RocksDbLibrary.load(directory.resolve("native"));
    try (SharedResources shared = new SharedResources(RocksDbSettings.DEFAULT, DiskReads.INLINE);
        RocksDB db = RocksDB.open(shared.creating(), directory.resolve("db").toString())) {
      db.put(shared.writing(), new byte[] {1}, new byte[1000]);
      db.put(shared.writing(), new byte[] {9}, new byte[32 << 20]);
      db.flush(shared.flushing());
      db.put(shared.writing(), new byte[] {2}, new byte[1000]);
      db.flush(shared.flushing());
      db.compactRange();

      KeyRange between = KeyRange.prefix(Bytes.of(5));
      try (BoundedIterator walk = new BoundedIterator(db, shared.reading(), between)) {
        assertThat(walk.move(RocksIterator::seekToFirst)).isFalse();
      }
      assertThat(shared.blockCacheUsage()).isGreaterThan(32 << 20);
    }
  }

  @Test
  void theBlocksOfCompactedFilesLeaveTheCache() throws RocksDBException {
    RocksDbLibrary.load(directory.resolve("native"));
    try (SharedResources shared = new SharedResources(RocksDbSettings.DEFAULT, DiskReads.INLINE);
        RocksDB db = RocksDB.open(shared.creating(), directory.resolve("db").toString())) {
      db.put(shared.writing(), new byte[] {1}, new byte[4 << 20]);
      db.flush(shared.flushing());
      assertThat(db.get(new byte[] {1})).hasSize(4 << 20);
      assertThat(shared.blockCacheUsage()).isGreaterThan(4 << 20);

      db.put(shared.writing(), new byte[] {1}, new byte[1]);
      db.compactRange();
      Await.until(
          Duration.ofSeconds(30),
          () -> shared.blockCacheUsage() + " bytes",
          () -> shared.blockCacheUsage() < 1 << 20);
    }
  }

  private static String compressions(RocksDB db) throws RocksDBException {
    return db.getPropertiesOfAllTables().values().stream()
        .map(TableProperties::getCompressionName)
        .distinct()
        .collect(Collectors.joining(" "));
  }
}
