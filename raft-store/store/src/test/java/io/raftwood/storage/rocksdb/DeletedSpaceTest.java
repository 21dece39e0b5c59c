package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.Tablet;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What deletes leave in a tablet's files, found and freed. */
class DeletedSpaceTest {
  private static final long MIB = 1 << 20;

  @TempDir Path directory;

  private final Random random = new Random(1);
  private RocksDbTabletStore store;
  private Tablet tablet;

  @BeforeEach
  void open() {
    store = new RocksDbTabletStore(directory.resolve("store"), RocksDbSettings.DEFAULT);
    tablet = store.open("g");
  }

  @AfterEach
  void close() {
    tablet.close();
    store.close();
  }

  private void put(int first, int count, int size) {
    for (int number = first; number < first + count; number++) {
      byte[] value = new byte[size];
      random.nextBytes(value);
      StorageBatch batch = tablet.newBatch();
      batch.put(key(number), Bytes.wrap(value));
      tablet.commit(batch);
    }
  }

  /** Out of level 0 first: with two files there, RocksDB would begin to free the rows by itself. */
  private void delete(int first, int count) {
    tablet.freeUseless();
    StorageBatch batch = tablet.newBatch();
    for (int number = first; number < first + count; number++) {
      batch.delete(key(number));
    }
    tablet.commit(batch);
    tablet.flush();
  }

  private static Bytes key(int number) {
    return new ByteWriter().u32(number).toBytes();
  }

  @Test
  void aFewLargeRowsAmongManySmallOnes() {
    put(0, 10_000, 100);
    put(20_000, 8, (int) MIB);
    tablet.flush();
    assertThat(tablet.uselessBytes()).isZero();
    delete(20_000, 8);
    assertThat(tablet.uselessBytes()).isBetween(7 * MIB, 9 * MIB);
    tablet.freeUseless();
    assertThat(tablet.uselessBytes()).isZero();
    assertThat(tablet.figures().diskBytes()).isLessThan(2 * MIB);
    assertThat(tablet.get(key(9_999))).isPresent();
  }

  @Test
  void manySmallRows() {
    put(0, 40_000, 200);
    tablet.flush();
    delete(0, 30_000);
    assertThat(tablet.uselessBytes()).isGreaterThan(2 * MIB);
    tablet.freeUseless();
    assertThat(tablet.figures().diskBytes()).isLessThan(3 * MIB);
  }

  @ParameterizedTest
  @CsvSource({"2000, 3000, false", "2000, 3000, true", "20000, 300, true", "6, 1000000, true"})
  void shortenedValuesAmongOtherRows(int count, int size, boolean restart) {
    put(0, count, size);
    put(100_000, 20_000, 100);
    tablet.freeUseless();
    assertThat(tablet.uselessBytes()).isZero();
    put(0, count, 4);
    tablet.flush();
    if (restart) {
      close();
      open();
    }

    assertThat(tablet.uselessBytes()).isBetween(5 * MIB, 7 * MIB);
    tablet.freeUseless();

    assertThat(tablet.uselessBytes()).isZero();
    assertThat(tablet.figures().diskBytes()).isLessThan(3 * MIB);
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void aDeletedRange(boolean inBlobs, boolean restart) {
    close();
    store =
        new RocksDbTabletStore(
            directory.resolve("store"), new RocksDbSettings(MIB, 64 * MIB, 16 * MIB, 2, inBlobs));
    tablet = store.open("g");
    for (int first : new int[] {0, 1000}) {
      put(first, 1000, 10_000);
      tablet.flush();
    }
    freeAll();
    assertThat(tablet.uselessBytes()).isZero();

    StorageBatch batch = tablet.newBatch();
    batch.deleteRange(KeyRange.of(key(100), key(1900)));
    tablet.commit(batch);
    tablet.flush();
    if (restart) {
      close();
      open();
    }

    // RocksDB may have begun to free them by itself.
    long useless = tablet.uselessBytes();
    assertThat(tablet.figures().diskBytes() - useless).isLessThan(5 * MIB);
    freeAll();
    assertThat(tablet.figures().diskBytes()).isLessThan(3 * MIB);
    assertThat(tablet.get(key(1899))).isEmpty();
    assertThat(tablet.get(key(1900))).isPresent();
  }

  @Test
  void aDeletedRangeIsCompactedByItself() {
    put(0, 2000, 10_000);
    tablet.flush();
    freeAll();
    long before = tablet.figures().diskBytes();
    StorageBatch batch = tablet.newBatch();
    batch.deleteRange(KeyRange.of(key(100), key(350)));
    tablet.commit(batch);
    put(200, 1, 1);
    tablet.flush();
    assertThat(tablet.deletedRangeBytes()).isBetween(2 * MIB, 3 * MIB);

    tablet.compactDeletedRanges();

    assertThat(tablet.deletedRangeBytes()).isZero();
    assertThat(tablet.figures().diskBytes()).isLessThan(before - 2 * MIB);
    assertThat(tablet.get(key(200))).isPresent();
    assertThat(tablet.get(key(350))).isPresent();
  }

  @Test
  void valuesThatGrowLeaveNothingToFree() {
    put(0, 2000, 4);
    tablet.freeUseless();
    put(0, 2000, 3000);
    tablet.flush();

    assertThat(tablet.uselessBytes()).isZero();
  }

  @Test
  void whatASnapshotKeepsCountsOnceItIsClosed() {
    put(0, 2000, 3000);
    tablet.freeUseless();
    try (StorageSnapshot held = tablet.snapshot()) {
      put(0, 2000, 4);
      tablet.freeUseless();

      assertThat(tablet.uselessBytes()).isZero();
      assertThat(held.get(key(0)).orElseThrow().length()).isEqualTo(3000);
    }
    assertThat(tablet.uselessBytes()).isGreaterThan(5 * MIB);
    tablet.freeUseless();
    assertThat(tablet.figures().diskBytes()).isLessThan(MIB);
  }

  /** A piece is 1 MiB here. */
  @Test
  void aLargeTabletIsFreedPieceByPiece() {
    close();
    RocksDbSettings small = new RocksDbSettings(MIB, 64 * MIB, 64 << 10, 2);
    store = new RocksDbTabletStore(directory.resolve("store"), small);
    tablet = store.open("g");
    put(0, 8000, 1000);
    freeAll();
    StorageBatch batch = tablet.newBatch();
    for (int number = 0; number < 8000; number += 2) {
      batch.delete(key(number));
    }
    tablet.commit(batch);

    assertThat(freeAll()).isGreaterThan(3);

    assertThat(tablet.figures().diskBytes()).isBetween(4_000_000L, 4_200_000L);
    assertThat(tablet.get(key(7999))).isPresent();
  }

  private int freeAll() {
    int steps = 1;
    while (tablet.freeUseless() == Tablet.Reclaim.ADVANCED) {
      steps++;
    }
    return steps;
  }

  @Test
  void whatWasDeletedBeforeAStartIsFoundToo() {
    put(0, 8, (int) MIB);
    tablet.flush();
    delete(0, 6);
    close();
    open();
    assertThat(tablet.uselessBytes()).isGreaterThan(4 * MIB);
    tablet.freeUseless();
    assertThat(tablet.uselessBytes()).isZero();
    assertThat(tablet.figures().diskBytes()).isLessThan(3 * MIB);
  }
}
