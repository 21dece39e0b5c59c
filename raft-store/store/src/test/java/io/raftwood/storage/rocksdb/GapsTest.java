package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.Seeds;
import io.raftwood.fixtures.StorageWork;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.Tablet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scans seek past tombstones that they have passed before, and show the same rows as without. */
class GapsTest {
  private static final int ROWS = 2000;

  private final Random random = new Random(Seeds.chosen());
  private RocksDbTabletStore store;
  private Tablet tablet;
  private StorageWork work;

  @BeforeEach
  void fill(@TempDir Path directory) {
    store = new RocksDbTabletStore(directory.resolve("tablets"), RocksDbSettings.DEFAULT);
    tablet = store.open("g");
    work = new StorageWork(directory.resolve("counters"));
    commit(0, ROWS, true);
    tablet.flush();
  }

  @AfterEach
  void close() {
    tablet.close();
    store.close();
  }

  @Test
  void theSecondScanPassesNoTombstonesInEitherDirection() {
    commit(1, ROWS - 1, false);

    assertThat(work.of(() -> rows(tablet, KeyRange.ALL, false))).isGreaterThan(ROWS);
    for (boolean backward : List.of(false, true)) {
      assertThat(work.of(() -> assertThat(rows(tablet, KeyRange.ALL, backward)).hasSize(2)))
          .isLessThan(10);
    }
    try (StorageSnapshot moment = tablet.snapshot()) {
      assertThat(work.of(() -> moment.neighbours(KeyRange.ALL, key(5)))).isLessThan(10);
    }
  }

  @Test
  void rowsUnderARangeTombstoneAreFoundBehindManyLiveRows() {
    commit(0, 10 * ROWS, true);
    try (StorageSnapshot backup = tablet.snapshot()) {
      StorageBatch batch = tablet.newBatch();
      batch.deleteRange(KeyRange.of(key(100), key(10 * ROWS)));
      tablet.commit(batch);
      tablet.flush();
      tablet.compactDeletedRanges();

      assertThat(work.comparisonsOf(() -> rows(tablet, KeyRange.ALL, false))).isGreaterThan(ROWS);
      assertThat(work.comparisonsOf(() -> rows(tablet, KeyRange.ALL, false))).isLessThan(ROWS);
      assertThat(rows(backup, KeyRange.ALL, false)).hasSize(10 * ROWS);
    }
  }

  @Test
  void rowsThatASnapshotKeepsUnderARangeTombstoneArePassedOnce() {
    commit(0, 10 * ROWS, true);
    try (StorageSnapshot backup = tablet.snapshot()) {
      StorageBatch batch = tablet.newBatch();
      batch.deleteRange(KeyRange.of(key(0), key(10 * ROWS)));
      tablet.commit(batch);
      commit(ROWS, ROWS + 1, true);
      tablet.flush();
      tablet.compactDeletedRanges();

      assertThat(work.comparisonsOf(() -> rows(tablet, KeyRange.ALL, false))).isGreaterThan(ROWS);
      assertThat(
              work.comparisonsOf(
                  () -> assertThat(rows(tablet, KeyRange.ALL, false)).containsExactly(ROWS)))
          .isLessThan(500);
      assertThat(rows(backup, KeyRange.ALL, false)).hasSize(10 * ROWS);
    }
  }

  /** Each gap costs every later scan a seek. */
  @Test
  void aBackwardScanOverRowsThatWereOftenOverwrittenFindsNoGap() {
    for (int version = 0; version < 120; version++) {
      commit(0, ROWS, true);
      // Empties the write buffer into the memtable.
      tablet.snapshot().close();
    }
    for (int row = 2; row < ROWS; row++) {
      try (StorageCursor cursor = tablet.scanBackward(KeyRange.of(key(0), key(row)))) {
        assertThat(cursor.next()).isTrue();
      }
    }
    tablet.flush();

    assertThat(work.seeksOf(() -> rows(tablet, KeyRange.ALL, false))).isLessThan(10);
  }

  @Test
  void aSnapshotThatWritesHaveOvertakenLearnsItsOwnGaps() {
    commit(1, ROWS - 1, false);
    try (StorageSnapshot moment = tablet.snapshot()) {
      commit(7, 8, true);
      tablet.flush();
      rows(moment, KeyRange.ALL, false);

      assertThat(work.of(() -> rows(moment, KeyRange.ALL, false))).isLessThan(10);
      assertThat(rows(tablet, KeyRange.ALL, false)).containsExactly(0, 7, ROWS - 1);
    }
  }

  @Test
  void aGapIsLearntWhileEveryScanIsOvertakenByAWrite() {
    commit(1, ROWS - 1, false);
    long last = 0;
    for (int i = 0; i < 3; i++) {
      try (StorageSnapshot moment = tablet.snapshot()) {
        commit(0, 1, true);
        tablet.flush();
        last = work.of(() -> rows(moment, KeyRange.ALL, false));
      }
    }

    assertThat(last).isLessThan(10);
  }

  @Test
  void rowsThatComeAndGoInAGapDoNotMakeItsScansDearer() {
    commit(1, ROWS - 1, false);
    long last = 0;
    for (int row = 2; row < ROWS - 2; row += 7) {
      commit(row, row + 1, true);
      assertThat(rows(tablet, KeyRange.ALL, true)).containsExactly(ROWS - 1, row, 0);
      commit(row, row + 1, false);
      last = work.of(() -> rows(tablet, KeyRange.ALL, true));
    }

    assertThat(last).isLessThan(40);
  }

  @Test
  void scatteredTombstonesAreCompactedOnceScansHavePaidForThat() {
    commit(0, 10 * ROWS, true);
    tablet.flush();
    IntStream.range(0, 10 * ROWS / 8).forEach(run -> commit(8 * run + 1, 8 * run + 8, false));
    assertThat(work.of(() -> rows(tablet, KeyRange.ALL, false))).isGreaterThan(10 * ROWS);

    Await.until(
        Duration.ofMinutes(2),
        () -> "scans still pass tombstones",
        () ->
            work.of(() -> IntStream.range(0, 10).forEach(i -> rows(tablet, KeyRange.ALL, false)))
                    / 10
                <= 10 * ROWS / 8);
  }

  @Test
  void aBatchPassesItsOwnRemovalsOnceAndShowsWhatARollbackRestores() {
    OverlayBatch batch = (OverlayBatch) tablet.newBatch();
    Runnable rollBack = batch.savepoint();
    IntStream.range(1, ROWS - 1).forEach(row -> batch.delete(key(row)));
    IntStream.range(0, 5).forEach(i -> rows(batch, KeyRange.ALL, i % 2 == 0));

    assertThat(batch.usage().removedPassed()).isEqualTo(ROWS - 2);
    try (StorageCursor cursor = batch.scan(KeyRange.of(key(1), key(ROWS)))) {
      batch.put(key(9), Bytes.EMPTY);
      assertThat(cursor.next() ? cursor.key() : Bytes.EMPTY).isEqualTo(key(9));
    }
    rollBack.run();
    IntStream.range(0, 100).forEach(row -> batch.put(key(row), Bytes.EMPTY));
    assertThat(rows(batch, KeyRange.ALL, false)).hasSize(ROWS);
  }

  @Test
  @Tag("compute")
  void tabletsBatchesAndOldSnapshotsShowWhatAModelHas() {
    NavigableSet<Integer> model = new TreeSet<>(IntStream.range(0, ROWS).boxed().toList());
    for (int round = 0; round < 40; round++) {
      NavigableSet<Integer> before = new TreeSet<>(model);
      try (StorageSnapshot old = tablet.snapshot()) {
        for (int entry = 0; entry < 4; entry++) {
          StorageBatch batch = tablet.newBatch();
          IntStream.range(0, 4).forEach(command -> change(batch, model));
          tablet.commit(batch);
          compare(tablet, model);
          compare(old, before);
        }
      }
    }
  }

  private void change(StorageBatch batch, NavigableSet<Integer> model) {
    boolean puts = random.nextBoolean();
    int from = random.nextInt(ROWS);
    for (int row = from + random.nextInt(random.nextBoolean() ? 3 : 300); row >= from; row--) {
      if (puts) {
        batch.put(key(row), Bytes.EMPTY);
        model.add(row);
      } else {
        batch.delete(key(row));
        model.remove(row);
      }
    }
    compare(batch, model);
  }

  private void compare(StorageView view, NavigableSet<Integer> model) {
    for (int i = 0; i < 3; i++) {
      int from = random.nextInt(ROWS);
      int to = from + random.nextInt(ROWS);
      boolean backward = random.nextBoolean();
      NavigableSet<Integer> expected = model.subSet(from, true, to, false);
      KeyRange range = KeyRange.of(key(from), key(to));
      assertThat(rows(view, range, backward))
          .isEqualTo(List.copyOf(backward ? expected.descendingSet() : expected));
      try (StorageCursor cursor = view.scan(range)) {
        if (cursor.next()) {
          int least = expected.first() + 1 + random.nextInt(500);
          Integer found = cursor.skipTo(key(least)) ? row(cursor) : null;
          assertThat(found).isEqualTo(expected.ceiling(least));
        }
      }
    }
  }

  /** Each commit moves one row to another place among the tombstones. */
  @Test
  void concurrentScansNeverMissARowOrSeeHalfACommit() {
    commit(1, ROWS, false);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              int place = 0;
              for (int i = 0; i < 3000; i++) {
                StorageBatch batch = tablet.newBatch();
                batch.delete(key(place));
                place = random.nextInt(ROWS);
                batch.put(key(place), Bytes.EMPTY);
                tablet.commit(batch);
                rows(tablet, KeyRange.ALL, true);
              }
            },
            task -> new Thread(task).start());
    try {
      do {
        assertThat(rows(tablet, KeyRange.ALL, false)).hasSize(1);
        try (StorageSnapshot moment = tablet.snapshot()) {
          assertThat(rows(moment, KeyRange.ALL, false))
              .hasSize(1)
              .isEqualTo(rows(moment, KeyRange.ALL, true));
        }
      } while (!writer.isDone());
    } finally {
      writer.join();
    }
  }

  private void commit(int from, int to, boolean puts) {
    StorageBatch batch = tablet.newBatch();
    for (int row = from; row < to; row++) {
      if (puts) {
        batch.put(key(row), Bytes.EMPTY);
      } else {
        batch.delete(key(row));
      }
    }
    tablet.commit(batch);
  }

  private static List<Integer> rows(StorageView view, KeyRange range, boolean backward) {
    List<Integer> rows = new ArrayList<>();
    try (StorageCursor cursor = backward ? view.scanBackward(range) : view.scan(range)) {
      while (cursor.next()) {
        rows.add(row(cursor));
      }
    }
    return rows;
  }

  private static int row(StorageCursor cursor) {
    return new ByteReader(cursor.key()).u32();
  }

  private static Bytes key(int row) {
    return new ByteWriter().u32(row).toBytes();
  }
}
