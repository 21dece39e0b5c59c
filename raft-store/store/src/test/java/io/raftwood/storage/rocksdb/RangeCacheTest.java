package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Seeds;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.Tablet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranges that are asked for again come from memory, and never show an earlier state. */
class RangeCacheTest {
  private static final List<Bytes> PREFIXES =
      List.of(
          Bytes.of(0),
          Bytes.of(1),
          Bytes.of(Keyspace.OBJECT.tag(), 2),
          object(255),
          object(256),
          Bytes.of(Keyspace.DATABASE.tag(), 1).concat(object(255)));
  private static final int KEYS_PER_PREFIX = 12;
  private static final KeyRange SEVENS = KeyRange.prefix(Bytes.of(7));

  private final RangeCache cache = new RangeCache(new RowCache());
  private RocksDbTabletStore store;
  private Tablet tablet;
  private Tablet other;
  private int walks;

  @BeforeEach
  void open(@TempDir Path directory) {
    store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
    tablet = store.open("g");
    other = store.open("h");
  }

  @AfterEach
  void close() {
    tablet.close();
    other.close();
    store.close();
  }

  @Test
  void aRangeIsKeptWhenItIsAskedForTheSecondTime() {
    List<Map.Entry<Bytes, Bytes>> rows = List.of(put(1, 10), put(2, 0));
    assertThat(drain(walk(1))).isEqualTo(rows);
    assertThat(cache.bytes()).isZero();
    for (int i = 0; i < 3; i++) {
      assertThat(drain(walk(1))).isEqualTo(rows);
    }
    assertThat(walks).isEqualTo(2);
  }

  @Test
  void manyRangesThatComeInTurnsAreNearlyAllKept() {
    for (int round = 0; round < 10; round++) {
      walks = 0;
      for (int i = 0; i < 800; i++) {
        KeyRange range = KeyRange.prefix(Bytes.of(7, i >> 8, i & 0xff));
        drain(walk(new RangeCache.Scan(1, 1, false, range, false), 100));
      }
    }
    assertThat(walks).isLessThan(40);
  }

  @Test
  void aWalkThatWasGivenUpIsNotTakenForTheWholeRange() {
    List<Map.Entry<Bytes, Bytes>> rows = List.of(put(1, 10), put(2, 10));
    for (int i = 0; i < 3; i++) {
      StorageCursor cursor = walk(1);
      assertThat(cursor.next()).isTrue();
      cursor.close();
      assertThat(cursor.next()).isFalse();
    }
    assertThat(drain(walk(1))).isEqualTo(rows);
  }

  @Test
  void aLongRangeIsWholeAndNotKept() {
    List<Map.Entry<Bytes, Bytes>> rows =
        List.of(put(1, 10), put(2, RangeCache.RANGE_BYTES_MAX), put(3, 10));
    for (int i = 0; i < 3; i++) {
      assertThat(drain(walk(1))).isEqualTo(rows);
    }
    assertThat(cache.bytes()).isZero();
  }

  @Test
  void newRangesFindRoomWithinTheLimit() {
    put(1, RangeCache.RANGE_BYTES_MAX / 2);
    int states = 5 * RangeCache.BYTES_MAX / RangeCache.RANGE_BYTES_MAX;
    for (int state = 1; state <= states; state++) {
      for (int i = 0; i < 3; i++) {
        assertThat(drain(walk(state))).hasSize(1);
      }
      assertThat(cache.bytes()).isBetween(1L, (long) RangeCache.BYTES_MAX);
    }
    assertThat(walks).isEqualTo(2 * states);
  }

  @Test
  void tabletsThatListTheSamePrefixesAgainAndAgainAgreeWithSortedMaps() {
    long seed = Seeds.chosen();
    Random random = new Random(seed);
    List<Tablet> tablets = List.of(tablet, other);
    List<NavigableMap<Bytes, Bytes>> models = List.of(new TreeMap<>(), new TreeMap<>());
    for (int round = 0; round < 20_000; round++) {
      int which = random.nextInt(2);
      NavigableMap<Bytes, Bytes> model = models.get(which);
      if (random.nextInt(8) == 0) {
        change(random, tablets.get(which), model);
      }
      KeyRange range = KeyRange.prefix(prefix(random));
      boolean backward = random.nextBoolean();
      NavigableMap<Bytes, Bytes> part =
          model.subMap(range.from(), true, range.to().orElseThrow(), false);
      assertThat(drain(tablets.get(which).first(range, backward, KEYS_PER_PREFIX)))
          .as("seed %d round %d", seed, round)
          .isEqualTo(List.copyOf((backward ? part.descendingMap() : part).entrySet()));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 100})
  void theBeginningOfARangeServesThoseWhoNeedNoMore(int page) {
    IntStream.range(0, 2 * page).forEach(number -> put(number, 10));
    for (int i = 0; i < 5; i++) {
      assertThat(take(walk(1, page), page)).hasSize(page);
    }
    assertThat(walks).isEqualTo(2);
    assertThat(take(walk(1, page + 1), page + 1)).hasSize(page + 1);
  }

  @Test
  void pagesUnderChangesAreLongEnoughAndHaveNoGaps() {
    Random random = new Random(1);
    NavigableMap<Bytes, Bytes> model = new TreeMap<>();
    for (int round = 0; round < 30_000; round++) {
      if (random.nextInt(8) == 0) {
        change(random, tablet, model);
      }
      boolean backward = random.nextBoolean();
      int least = 1 + random.nextInt(8);
      List<Map.Entry<Bytes, Bytes>> all =
          List.copyOf((backward ? model.descendingMap() : model).entrySet());
      List<Map.Entry<Bytes, Bytes>> page =
          take(tablet.first(KeyRange.ALL, backward, least), least + random.nextInt(3));
      assertThat(page)
          .as("round %d", round)
          .hasSizeGreaterThanOrEqualTo(Math.min(least, all.size()))
          .isEqualTo(all.subList(0, page.size()));
    }
  }

  @Test
  void aSmallObjectIsKeptFromItsFirstReadUntilOneOfItsRowsIsWritten() {
    KeyRange elements = KeyRange.prefix(object(1));
    drain(walk(cache.scan(1, 0, elements, false), 3));
    cache.written(Bytes.of(7, 1));
    cache.written(object(2).concat(Bytes.of(0)));
    drain(walk(cache.scan(1, 1, elements, false), 3));
    assertThat(walks).isEqualTo(1);

    cache.written(object(1).concat(Bytes.of(0)));
    drain(walk(cache.scan(1, 2, elements, false), 3));
    assertThat(walks).isEqualTo(2);
  }

  @Test
  void aRangeOfSeveralObjectsIsInvalidatedByEveryWrite() {
    KeyRange both = KeyRange.of(object(1), object(3));
    assertThat(cache.scan(1, 1, both, false)).isNotEqualTo(cache.scan(1, 0, both, false));
  }

  private static Bytes object(long number) {
    return new ByteWriter(9).u8(Keyspace.ELEMENT.tag()).u64(number).toBytes();
  }

  private static Bytes prefix(Random random) {
    return PREFIXES.get(random.nextInt(PREFIXES.size()));
  }

  /** A row waits in memory, or reaches RocksDB by a scan, or at once because it is large. */
  private static void change(Random random, Tablet changed, Map<Bytes, Bytes> model) {
    Bytes key = prefix(random).concat(Bytes.of(random.nextInt(KEYS_PER_PREFIX)));
    StorageBatch batch = changed.newBatch();
    if (random.nextInt(3) == 0) {
      batch.delete(key);
      model.remove(key);
    } else {
      byte[] value = new byte[random.nextInt(10) == 0 ? UnwrittenRows.ROW_BYTES_MAX : 4];
      random.nextBytes(value);
      batch.put(key, Bytes.wrap(value));
      model.put(key, Bytes.wrap(value));
    }
    changed.commit(batch);
    if (random.nextInt(4) == 0) {
      changed.scan(KeyRange.ALL).close();
    }
  }

  private Map.Entry<Bytes, Bytes> put(int number, int valueBytes) {
    Map.Entry<Bytes, Bytes> row = Map.entry(Bytes.of(7, number), Bytes.wrap(new byte[valueBytes]));
    StorageBatch batch = tablet.newBatch();
    batch.put(row.getKey(), row.getValue());
    tablet.commit(batch);
    return row;
  }

  private StorageCursor walk(long state) {
    return walk(state, 3);
  }

  private StorageCursor walk(long state, int least) {
    return walk(new RangeCache.Scan(1, state, false, SEVENS, false), least);
  }

  private StorageCursor walk(RangeCache.Scan scan, int least) {
    return cache.open(
        scan,
        least,
        List.of(),
        () -> {
          walks++;
          return tablet.scan(scan.range());
        });
  }

  private static List<Map.Entry<Bytes, Bytes>> drain(StorageCursor cursor) {
    return take(cursor, Integer.MAX_VALUE);
  }

  private static List<Map.Entry<Bytes, Bytes>> take(StorageCursor cursor, int most) {
    List<Map.Entry<Bytes, Bytes>> entries = new ArrayList<>();
    try (cursor) {
      while (entries.size() < most && cursor.next()) {
        entries.add(Map.entry(cursor.key(), cursor.value()));
      }
    }
    return entries;
  }
}
