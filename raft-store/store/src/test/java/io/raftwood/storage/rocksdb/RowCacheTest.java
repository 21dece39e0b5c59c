package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Slot;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RowCacheTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Optional<Bytes> OLD = Optional.of(Bytes.utf8("old"));
  private static final Optional<Bytes> NEW = Optional.of(Bytes.utf8("new"));
  private static final Optional<Bytes> LARGE = Optional.of(Bytes.wrap(new byte[10_000]));

  private final RowCache cache = new RowCache();
  private final long owner = cache.owner();

  @Test
  void aRowIsReadOnceUntilItChanges() {
    assertThat(read(owner, OLD)).isEqualTo(OLD);
    assertThat(read(owner, NEW)).isEqualTo(OLD);
    cache.changed(owner, KEY, Optional.empty());
    assertThat(read(owner, NEW)).isEmpty();
    cache.changed(owner, KEY, NEW);
    assertThat(read(owner, OLD)).isEqualTo(NEW);
  }

  @Test
  void aReaderThatACommitOvertakesKeepsNothing() {
    // The place is empty, holds the key, or holds something else when the reader looks.
    for (Optional<Bytes> change : List.of(NEW, Optional.<Bytes>empty(), LARGE)) {
      RowCache fresh = new RowCache();
      long tablet = fresh.owner();
      Optional<Bytes> seen =
          fresh.get(
              tablet,
              KEY,
              key -> {
                fresh.changed(tablet, key, change);
                return OLD;
              });
      assertThat(seen).isEqualTo(OLD);
      assertThat(fresh.get(tablet, KEY, key -> change)).isEqualTo(change);
    }
  }

  @Test
  void prefetchingChangesNothing() {
    List<Bytes> keys = IntStream.range(0, 1000).mapToObj(RowCacheTest::rowKey).toList();
    keys.subList(0, 500).forEach(key -> cache.changed(owner, key, OLD));
    long bytes = cache.bytes();
    cache.prefetch(keys);
    cache.prefetch(List.of());
    assertThat(cache.bytes()).isEqualTo(bytes);
    assertThat(keys.subList(0, 500)).allMatch(key -> cache.get(owner, key, k -> NEW).equals(OLD));
    assertThat(keys.subList(500, 1000))
        .allMatch(key -> cache.get(owner, key, k -> NEW).equals(NEW));
  }

  @Test
  void aLargeRowIsReadEachTimeAndDrivesOutTheSmallOneBefore() {
    cache.changed(owner, KEY, OLD);
    cache.changed(owner, KEY, LARGE);
    assertThat(read(owner, LARGE)).isEqualTo(LARGE);
    assertThat(read(owner, NEW)).isEqualTo(NEW);
  }

  @Test
  void keysThatCountUpSeldomDriveEachOtherOut() {
    List<Bytes> keys = IntStream.range(0, 20_000).mapToObj(RowCacheTest::rowKey).toList();
    keys.forEach(key -> cache.changed(owner, key, OLD));
    long driven =
        keys.stream().filter(key -> cache.get(owner, key, gone -> NEW).equals(NEW)).count();
    assertThat(driven).as("by chance 2: three in the same two of 1,048,576 places").isLessThan(20);
  }

  /** As a record's: a kind, the slot, the name. */
  private static Bytes rowKey(int number) {
    Bytes name = Bytes.utf8(String.format("bench:%010d", number));
    return new ByteWriter(20).u8(1).u16(Slot.of(name)).raw(name).toBytes();
  }

  @Test
  void anotherGenerationHasItsOwnRows() {
    cache.changed(owner, KEY, OLD);
    assertThat(read(cache.owner(), NEW)).isEqualTo(NEW);
  }

  @Test
  void allTogetherStayWithinTheBudgetAndTheNewestAreThere() {
    Optional<Bytes> value = Optional.of(Bytes.wrap(new byte[2000]));
    int rows = 3 * RowCache.BYTES_MAX / 2000;
    for (int i = 0; i < rows; i++) {
      cache.changed(owner, Bytes.utf8("key-" + i), value);
    }
    assertThat(cache.bytes()).isEqualTo(RowCache.BYTES_MAX);
    assertThat(cache.get(owner, Bytes.utf8("key-" + (rows - 1)), key -> OLD)).isEqualTo(value);
    assertThat(cache.get(owner, Bytes.utf8("key-0"), key -> OLD)).isEqualTo(OLD);
  }

  @Test
  void anEmptyCacheTakesNoRoomAndRowsThatChangeTakeNoMore() {
    assertThat(cache.bytes()).isZero();
    cache.changed(owner, KEY, OLD);
    long first = cache.bytes();
    for (int i = 0; i < 10_000; i++) {
      cache.changed(owner, KEY, i % 2 == 0 ? NEW : Optional.empty());
    }
    assertThat(cache.bytes()).isEqualTo(first).isLessThan(RowCache.BYTES_MAX / 1000);
  }

  /** Rows of all lengths drive each other out, some with what looks like a row in their values. */
  @Test
  void whatIsHereIsWhatWasWrittenLast() {
    Random random = new Random(7);
    Map<Bytes, Optional<Bytes>> stored = new HashMap<>();
    int found = 0;
    for (int i = 0; i < 400_000; i++) {
      Bytes key = Bytes.utf8("key-" + random.nextInt(60_000));
      if (random.nextBoolean()) {
        Optional<Bytes> value =
            random.nextInt(9) == 0 ? Optional.empty() : Optional.of(any(random));
        stored.put(key, value);
        cache.changed(owner, key, value);
      } else {
        boolean[] asked = {false};
        Optional<Bytes> expected = stored.getOrDefault(key, Optional.empty());
        Optional<Bytes> got =
            cache.get(
                owner,
                key,
                missing -> {
                  asked[0] = true;
                  return expected;
                });
        assertThat(got).isEqualTo(expected);
        found += asked[0] ? 0 : 1;
      }
    }
    assertThat(found).as("so much was here").isBetween(20_000, 180_000);
  }

  private static Bytes any(Random random) {
    byte[] value = new byte[random.nextInt(random.nextInt(12) == 0 ? 10_000 : 1000)];
    Arrays.fill(value, (byte) random.nextInt(3));
    return Bytes.wrap(value);
  }

  /** Each value says which key it is under, and how often that was written. */
  @Test
  void readersBesideAWriterGetNoOlderRowsAndNobodyElses() throws Exception {
    int keys = 5000;
    AtomicLongArray written = new AtomicLongArray(keys);
    AtomicBoolean ended = new AtomicBoolean();
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      List<Future<Long>> readers =
          List.of(
              threads.submit(() -> readUntil(ended, written, 1)),
              threads.submit(() -> readUntil(ended, written, 2)));
      Random random = new Random(3);
      for (int i = 0; i < 2_000_000; i++) {
        int number = random.nextInt(keys);
        long version = written.get(number) + 1;
        // First the store has it, then the cache.
        written.set(number, version);
        cache.changed(owner, rowKey(number), versioned(number, version));
      }
      ended.set(true);
      for (Future<Long> reader : readers) {
        assertThat(reader.get()).isPositive();
      }
    } finally {
      ended.set(true);
      threads.shutdownNow();
    }
    for (int number = 0; number < keys; number++) {
      Optional<Bytes> newest = versioned(number, written.get(number));
      assertThat(cache.get(owner, rowKey(number), key -> newest)).isEqualTo(newest);
    }
  }

  private long readUntil(AtomicBoolean ended, AtomicLongArray written, int seed) {
    Random random = new Random(seed);
    long reads = 0;
    while (!ended.get()) {
      int number = random.nextInt(written.length());
      long atLeast = written.get(number) - 1;
      Bytes value =
          cache
              .get(owner, rowKey(number), key -> versioned(number, written.get(number)))
              .orElseThrow();
      ByteReader reader = new ByteReader(value);
      assertThat(reader.u64()).isEqualTo(number);
      assertThat(reader.u64()).isGreaterThanOrEqualTo(atLeast);
      reads++;
    }
    return reads;
  }

  private static Optional<Bytes> versioned(long number, long version) {
    int padding = (int) (version * 31 % 200);
    return Optional.of(
        new ByteWriter(16 + padding)
            .u64(number)
            .u64(version)
            .raw(Bytes.wrap(new byte[padding]))
            .toBytes());
  }

  private Optional<Bytes> read(long tablet, Optional<Bytes> stored) {
    return cache.get(tablet, KEY, key -> stored);
  }

  @Test
  void keysThatDifferInABinaryCounterDoNotDriveEachOtherOut() {
    RowCache rows = new RowCache();
    List<Bytes> keys =
        IntStream.range(0, 20_000)
            .mapToObj(number -> new ByteWriter().u8(9).u64(number).text("field").toBytes())
            .toList();
    keys.forEach(key -> rows.changed(1, key, Optional.of(key)));
    assertThat(keys.stream().filter(key -> rows.peek(1, key).isEmpty()).count()).isLessThan(100);
  }
}
