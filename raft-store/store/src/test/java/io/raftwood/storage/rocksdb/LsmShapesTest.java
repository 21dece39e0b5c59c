package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.storage.DiskReads;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class LsmShapesTest {
  private static final long MIB = 1 << 20;
  private static final long LIST_BYTES = 64 << 10;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "128, 1, 99999, 64, 4",
    "128, 3, 99999, 32, 4",
    "128, 64, 99999, 16, 4",
    "64, 1, 99999, 32, 4",
    "512, 7, 99999, 64, 4",
    "128, 1, 1024, 32, 4",
    "128, 1, 511, 16, 2",
    "128, 3, 1024, 16, 2",
    "128, 1, -1, 16, 2"
  })
  void largeTabletsShareMemoryAndFreeDisk(
      long bufferMib, int tablets, long freeMib, long memtableMib, int level0Files) {
    RocksDbSettings settings = new RocksDbSettings(MIB, bufferMib * MIB, 16 * MIB, 2, false);
    LsmShape shape = LsmShape.large(settings, tablets, freeMib * MIB);

    assertThat(shape.memtableBytes()).isEqualTo(memtableMib * MIB);
    assertThat(shape.level0Files()).isEqualTo(level0Files);
  }

  @Test
  void aDatabaseFollowsItsSizeItsNeighboursAndTheDisk() throws RocksDBException {
    RocksDbLibrary.load(directory.resolve("native"));
    RocksDbSettings settings = new RocksDbSettings(MIB, 2 * MIB, 4 * LIST_BYTES, 2, false);
    AtomicLong free = new AtomicLong(Long.MAX_VALUE);
    LsmShapes shapes = new LsmShapes(settings, free::get);
    try (SharedResources shared = new SharedResources(settings, DiskReads.INLINE);
        RocksDB one = RocksDB.open(shared.creating(), directory.resolve("one").toString());
        RocksDB other = RocksDB.open(shared.creating(), directory.resolve("other").toString())) {
      assertThat(growth(shapes, one)).isEqualTo(1);
      fill(shared, one);
      RocksDbSettings fixed = new RocksDbSettings(MIB, 2 * MIB, 4 * LIST_BYTES, 2);
      assertThat(growth(new LsmShapes(fixed, free::get), one)).isEqualTo(1);
      assertThat(growth(shapes, one)).isEqualTo(4);

      fill(shared, other);
      assertThat(growth(shapes, other)).isEqualTo(2);
      assertThat(growth(shapes, one)).isEqualTo(2);
      shapes.forget(other);
      assertThat(growth(shapes, one)).isEqualTo(4);

      free.set(MIB);
      assertThat(growth(shapes, one)).isEqualTo(1);
    }
  }

  private static void fill(SharedResources shared, RocksDB db) throws RocksDBException {
    byte[] value = new byte[2 << 20];
    new Random(1).nextBytes(value);
    db.put(shared.writing(), new byte[1], value);
    db.flush(shared.flushing());
  }

  private static long growth(LsmShapes shapes, RocksDB db) throws RocksDBException {
    shapes.adjust(db);
    return db.getOptions().writeBufferSize() / LIST_BYTES;
  }
}
