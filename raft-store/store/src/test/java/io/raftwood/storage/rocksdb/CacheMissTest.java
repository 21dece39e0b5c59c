package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Seeds;
import io.raftwood.storage.CacheMissException;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.Tablet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads of a tablet that is far larger than its block cache. */
class CacheMissTest {
  private static final int MIB = 1 << 20;
  private static final int KEYS = 3000;

  private final Random random = new Random(Seeds.chosen());
  private final DiskReads disk = new DiskReads(1);
  private RocksDbTabletStore store;
  private Tablet tablet;

  /** Several versions of most rows, tombstones and blobs, in several files; nothing is cached. */
  @BeforeEach
  void fill(@TempDir Path directory) {
    var settings = new RocksDbSettings(MIB, 64 * MIB, 16 * MIB, 2, true);
    store = new RocksDbTabletStore(directory, settings, disk);
    tablet = store.open("g");
    for (int rows : List.of(KEYS, KEYS / 4, KEYS / 4)) {
      StorageBatch batch = tablet.newBatch();
      for (int i = 0; i < rows; i++) {
        byte[] value = new byte[random.nextInt(4) == 0 ? 30_000 : random.nextInt(1000)];
        random.nextBytes(value);
        batch.put(key(random.nextInt(KEYS)), Bytes.wrap(value));
        batch.delete(key(random.nextInt(4 * KEYS)));
      }
      batch.put(key(0), key(0));
      tablet.commit(batch);
      tablet.flush();
    }
    tablet.close();
    tablet = store.open("g");
  }

  @AfterEach
  void close() {
    tablet.close();
    store.close();
  }

  @Test
  void aReadOfTheCachesIsRightOrMisses() {
    int trials = 4000;
    int misses = 0;
    for (int i = 0; i < trials; i++) {
      Function<StorageView, ?> read = anyRead(key((i / 2 + random.nextInt(100)) % KEYS));
      try (StorageSnapshot moment = tablet.snapshot()) {
        StorageView view = random.nextBoolean() ? moment : tablet;
        long before = DiskReads.ofThread();
        Optional<Object> cached = Optional.empty();
        try {
          cached = Optional.of(DiskReads.limited(0, () -> read.apply(view)));
        } catch (CacheMissException e) {
          misses++;
        }
        assertThat(DiskReads.ofThread()).isEqualTo(before);
        Object right = read.apply(moment);
        assertThat(cached.orElse(right)).isEqualTo(right).isEqualTo(read.apply(tablet));
      }
    }
    assertThat(misses).isBetween(trials / 50, trials - trials / 50);
  }

  @Test
  void aScanThatLeavesTheCachesIsLimitedAndTimed() {
    few(tablet.scan(KeyRange.ALL));
    List<Long> latencies = new ArrayList<>();
    disk.listen((reads, nanos) -> latencies.add(nanos));

    try (StorageCursor cursor = tablet.scan(KeyRange.ALL)) {
      assertThat(cursor.next()).isTrue();
      assertThatThrownBy(() ->
              DiskReads.limited(20, () -> IntStream.range(0, KEYS).allMatch(row -> cursor.next())))
          .isInstanceOf(CacheMissException.class);
    }
    assertThat(latencies).hasSizeBetween(2, 21);
    assertThat(latencies.subList(1, latencies.size())).allMatch(nanos -> nanos > 0);
  }

  /** Housekeepers scan their key spaces at every tick, and a block holds a whole value. */
  @Test
  void anEmptyRangeBeforeAValueThatIsTooLargeForTheCacheIsReadOnce() {
    try (Tablet large = withLargeValue()) {
      assertEmptyAndReadOnce(large);

      commit(large, batch -> batch.put(expiry(1), Bytes.EMPTY));
      assertThat(expiries(large)).isEqualTo(1);

      commit(large, batch -> batch.delete(expiry(1)));
      assertEmptyAndReadOnce(large);
    }
  }

  @Test
  void rowsThatArePutIntoSuchARangeDoNotCostASeekEach() {
    try (Tablet large = withLargeValue()) {
      assertEmptyAndReadOnce(large);
      for (int i = 0; i < 100; i++) {
        Bytes key = expiry(i);
        commit(large, batch -> batch.put(key, Bytes.EMPTY));
      }

      long before = DiskReads.ofThread();
      assertThat(expiries(large)).isEqualTo(100);
      assertThat(DiskReads.ofThread() - before).isLessThan(10);
    }
  }

  @Test
  void aCursorThatHasFailedDoesNotTakeItsRangeForEmpty() {
    try (Tablet large = withLargeValue()) {
      try (StorageCursor cursor = large.scan(Keyspace.OBJECT.range())) {
        assertThatThrownBy(() -> DiskReads.limited(0, cursor::next))
            .isInstanceOf(CacheMissException.class);
        assertThat(cursor.next()).isFalse();
      }
      try (StorageCursor cursor = large.scan(Keyspace.OBJECT.range())) {
        assertThat(cursor.next()).isTrue();
      }
    }
  }

  private Tablet withLargeValue() {
    byte[] value = new byte[4 * MIB];
    random.nextBytes(value);
    Tablet large = store.open("large");
    commit(large, batch -> batch.put(Bytes.of(Keyspace.OBJECT.tag()), Bytes.wrap(value)));
    large.flush();
    return large;
  }

  private static void commit(Tablet to, Consumer<StorageBatch> changes) {
    StorageBatch batch = to.newBatch();
    changes.accept(batch);
    to.commit(batch);
  }

  private static void assertEmptyAndReadOnce(StorageView view) {
    long before = DiskReads.ofThread();
    assertThat(expiries(view)).isZero();
    assertThat(DiskReads.ofThread()).isGreaterThan(before);
    assertThat(DiskReads.limited(0, () -> expiries(view))).isZero();
  }

  private static Bytes expiry(int time) {
    return Bytes.of(Keyspace.EXPIRY.tag(), time);
  }

  private static int expiries(StorageView view) {
    int count = 0;
    try (StorageCursor cursor = view.scan(Keyspace.EXPIRY.range())) {
      while (cursor.next()) {
        count++;
      }
    }
    return count;
  }

  @Test
  void aMissClosesTheCursorsOfItsWork() {
    List<StorageCursor> opened = new ArrayList<>();
    assertThatThrownBy(() ->
            DiskReads.limited(
                0, () -> opened.add(tablet.scan(KeyRange.ALL)) && tablet.get(key(0)).isPresent()))
        .isInstanceOf(CacheMissException.class);
    assertThat(opened.get(0).next()).isFalse();
  }

  @Test
  void aProbeThatIsCutShortLeavesNoCursorOpen() {
    List<StorageCursor> opened = new ArrayList<>();
    StorageBatch batch = tablet.newBatch();
    batch
        .readAhead()
        .orElseThrow()
        .expect(view -> {
          view.get(key(0));
          opened.add(view.scan(KeyRange.ALL));
          throw new IllegalStateException("cut short");
        });
    assertThat(batch.get(key(0))).contains(key(0));
    assertThat(few(opened.get(0))).isEmpty();
  }

  @Test
  void aCommitNeitherWaitsForAReadOfTheDiskNorRestartsIt() {
    AtomicInteger lookups = new AtomicInteger();
    disk.listen((reads, nanos) -> {
      lookups.incrementAndGet();
      CompletableFuture.runAsync(this::overwrite, Thread.ofPlatform().daemon()::start).join();
    });
    assertThat(tablet.get(key(0))).contains(key(0));
    assertThat(tablet.get(key(0))).contains(key(1));
    assertThat(lookups).hasValue(1);
  }

  private void overwrite() {
    StorageBatch batch = tablet.newBatch();
    batch.put(key(0), key(1));
    tablet.commit(batch);
    tablet.snapshot().close();
  }

  private Function<StorageView, ?> anyRead(Bytes key) {
    KeyRange above = new KeyRange(key, Optional.empty());
    KeyRange below = KeyRange.of(key(0), key);
    return switch (random.nextInt(6)) {
      case 0 -> view -> few(view.scan(above));
      case 1 -> view -> few(view.scanBackward(below));
      case 2 -> view -> few(view.first(above, false, 5));
      case 3 -> view -> view.neighbours(KeyRange.ALL, key);
      default -> view -> view.get(key);
    };
  }

  private static List<Bytes> few(StorageCursor cursor) {
    try (cursor) {
      List<Bytes> rows = new ArrayList<>();
      while (rows.size() < 5 && cursor.next()) {
        rows.add(cursor.key().concat(cursor.value()));
      }
      return rows;
    }
  }

  private static Bytes key(int number) {
    return Bytes.utf8("k" + (100_000 + number));
  }
}
