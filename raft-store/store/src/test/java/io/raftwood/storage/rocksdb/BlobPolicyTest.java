package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.Tablet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Large values in blob files: when they are written, and that their space comes back. */
class BlobPolicyTest {
  private static final int MIB = 1 << 20;

  @TempDir Path directory;
  private RocksDbTabletStore store;
  private Tablet tablet;

  private void open(long blockCacheBytes, boolean blobFiles) {
    RocksDbSettings settings =
        new RocksDbSettings(blockCacheBytes, 64 * MIB, 16 * MIB, 2, blobFiles);
    store = new RocksDbTabletStore(directory.resolve("store"), settings);
    tablet = store.open("g");
  }

  @AfterEach
  void close() {
    tablet.close();
    store.close();
  }

  @ParameterizedTest
  @CsvSource({"true, 1, 9, true", "false, 1, 9, false", "true, 64, 9, false", "true, 1, 2, false"})
  void areWrittenOnlyIfConfiguredLargeAndBusy(
      boolean configured, long cacheMib, int writtenMib, boolean expected) throws IOException {
    open(cacheMib * MIB, configured);
    put(0, writtenMib, MIB);
    put(100, 1, MIB);
    assertThat(blobFiles(directory.resolve("store/g@0")).isEmpty()).isNotEqualTo(expected);
    assertThat(tablet.figures().diskBytes()).isGreaterThan((writtenMib + 1L) * MIB);
  }

  @Test
  void aFewDeletedBlobsAmongManySmallRowsAreFoundAndFreed() {
    openWithBlobs();
    put(1000, 10_000, 100);
    tablet.freeUseless();
    assertThat(tablet.uselessBytes()).isZero();
    delete(0, 6);
    assertThat(tablet.uselessBytes()).isBetween(6L * MIB, 7L * MIB);
    tablet.freeUseless();
    assertThat(tablet.uselessBytes()).isZero();
    assertThat(tablet.figures().diskBytes()).isBetween(4L * MIB, 5L * MIB);
    assertThat(tablet.get(key(8))).contains(value(8, MIB));
  }

  /** The snapshot that measures deletes makes such a compaction keep their rows. */
  @Test
  void blobsAreFreedThoughACompactionRanBeforeTheirDeletesWereMeasured() {
    openWithBlobs();
    delete(0, 3);
    delete(3, 3);
    Await.until(
        Duration.ofMinutes(1),
        () -> "one table is left",
        () ->
            directory.resolve("store/g@0").toFile().list((in, name) -> name.endsWith(".sst")).length
                == 1);
    assertThat(tablet.uselessBytes()).isBetween(6L * MIB, 7L * MIB);
    tablet.freeUseless();
    assertThat(tablet.figures().diskBytes()).isLessThan(4L * MIB);
  }

  @Test
  void twoFlushesInARowDoNotTurnThemOff() throws IOException {
    open(MIB, true);
    put(0, 17, MIB);
    tablet.flush();
    put(100, 1, MIB);
    assertThat(blobFiles(directory.resolve("store/g@0"))).isNotEmpty();
  }

  @Test
  void overwrittenBlobsAreCollected() {
    openWithBlobs();
    put(0, 6, 100);
    tablet.freeUseless();
    assertThat(tablet.figures().diskBytes()).isBetween(3L * MIB, 4L * MIB);
    assertThat(tablet.get(key(8))).contains(value(8, MIB));
  }

  @ParameterizedTest
  @CsvSource({"100", "1048576"})
  void overwrittenBlobsCountBeforeACompactionHasFoundThem(int newSize) {
    openWithBlobs();
    put(0, 6, newSize);
    assertThat(tablet.uselessBytes()).isBetween(6L * MIB, 7L * MIB);
  }

  @Test
  void aRowThatIsOverwrittenOftenCountsOnceAndANewOneNever() {
    openWithBlobs();
    for (int round = 0; round < 5; round++) {
      StorageBatch batch = tablet.newBatch();
      batch.put(key(0), value(round, MIB));
      batch.put(key(100 + round), value(round, MIB));
      tablet.commit(batch);
    }
    tablet.flush();
    assertThat(tablet.uselessBytes()).isEqualTo(MIB);
  }

  /** A round copies 2 MiB here, and 8 MiB stay. */
  @Test
  void aFullReclaimGoesOnUntilTheGarbageIsGone() {
    store =
        new RocksDbTabletStore(
            directory.resolve("store"), new RocksDbSettings(MIB, 64 * MIB, 64 << 10, 2, true));
    tablet = store.open("g");
    put(0, 9, MIB);
    delete(0, 9);
    put(1000, 8, MIB);
    for (int file = 0; file < 16; file++) {
      put(2 * file, 2, MIB / 2);
    }
    delete(1000, 8);
    for (int file = 0; file < 16; file++) {
      delete(2 * file, 1);
    }

    tablet.demandFullReclaim();
    int steps = 1;
    while (tablet.freeUseless() == Tablet.Reclaim.ADVANCED) {
      steps++;
    }

    assertThat(steps).isGreaterThan(2);
    assertThat(tablet.figures().diskBytes()).isBetween(8L * MIB, 9L * MIB);
    assertThat(tablet.get(key(31))).contains(value(31, MIB / 2));
  }

  /** The C library would end a number at its point where the locale has decimal commas. */
  @Test
  void theirOptionsMeanTheSameInEveryLocale() throws RocksDBException {
    open(MIB, true);
    assertThat(BlobPolicy.options(true, 0.25).toString()).doesNotContain(".", ",");
    try (RocksDB db = RocksDB.open(directory.resolve("plain").toString())) {
      db.setOptions(BlobPolicy.options(true, 0.25));
      assertThat(db.getOptions().blobGarbageCollectionAgeCutoff()).isEqualTo(0.25);
    }
  }

  @Test
  void blobsThatWereDeletedBeforeAStartAreFoundToo() {
    openWithBlobs();
    delete(0, 6);
    close();
    open(MIB, false);
    assertThat(tablet.uselessBytes()).isGreaterThan(4L * MIB);
    tablet.freeUseless();
    assertThat(tablet.figures().diskBytes()).isLessThan(4L * MIB);
    assertThat(tablet.get(key(8))).contains(value(8, MIB));
  }

  @ParameterizedTest
  @CsvSource({"100", "1048576"})
  void blobsThatWereOverwrittenBeforeAStartAreFoundToo(int newSize) {
    openWithBlobs();
    StorageBatch batch = tablet.newBatch();
    for (int number = 0; number < 6; number++) {
      // Repetitions, so that the live blobs are compressed.
      ByteWriter repeating = new ByteWriter().u64(0).u64(number).raw(Bytes.wrap(new byte[30]));
      batch.put(key(number), repeating.raw(value(number, newSize - 46)).toBytes());
    }
    tablet.commit(batch);
    close();
    open(MIB, true);

    assertThat(tablet.uselessBytes()).isBetween(5L * MIB, 7L * MIB);
    tablet.freeUseless();
    assertThat(tablet.figures().diskBytes()).isLessThan(4L * MIB + 6L * newSize);
  }

  @Test
  void aCheckpointWithBlobFilesIsInstalled() throws IOException {
    openWithBlobs();
    Path checkpoint = directory.resolve("checkpoint");
    tablet.checkpoint(checkpoint);
    assertThat(blobFiles(checkpoint)).isNotEmpty().allMatch(tablet::shares);
    blobFiles(checkpoint).forEach(tablet::verify);
    SnapshotManifest.write(checkpoint, Map.of());
    try (Tablet copy = store.install("copy", checkpoint)) {
      assertThat(copy.get(key(8))).contains(value(8, MIB));
    }
  }

  /** Rows 0 to 8 are in one blob file. */
  private void openWithBlobs() {
    open(MIB, true);
    put(0, 9, MIB);
    tablet.freeUseless();
    put(0, 9, MIB);
    tablet.freeUseless();
  }

  private void put(int first, int count, int size) {
    StorageBatch batch = tablet.newBatch();
    for (int number = first; number < first + count; number++) {
      batch.put(key(number), value(number, size));
    }
    tablet.commit(batch);
    tablet.flush();
  }

  private void delete(int first, int count) {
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

  private static Bytes value(int number, int size) {
    byte[] value = new byte[size];
    new SplittableRandom(number).nextBytes(value);
    return Bytes.wrap(value);
  }

  private static List<Path> blobFiles(Path tabletDirectory) throws IOException {
    try (Stream<Path> files = Files.list(tabletDirectory)) {
      return files.filter(file -> file.toString().endsWith(".blob")).toList();
    }
  }
}
