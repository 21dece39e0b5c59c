package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UnwrittenRowsTest {
  private static final Optional<Bytes> ELSEWHERE = Optional.of(Bytes.utf8("elsewhere"));
  private static final Optional<Bytes> VALUE = Optional.of(Bytes.wrap(new byte[100]));

  private final RowMemory memory = new RowMemory();
  private final UnwrittenRows rows = new UnwrittenRows(memory);

  @Test
  void aShortWalkNeedsNoWriteOutIfSomeMoreRowsAreDeletedThanPut() {
    for (int i = 0; i < 99; i++) {
      rows.change(Bytes.of(i), i % 3 == 0 ? VALUE : Optional.empty());
    }

    assertThat(UnwrittenStart.read(KeyRange.ALL, false, 10, new UnwrittenRows(memory), rows))
        .isPresent();
  }

  /** Rows of all lengths, that grow, shrink, go and come back. */
  @Test
  void hasTheLastChangeOfEachKeyAndAsksElsewhereForTheRest() {
    Random random = new Random(5);
    Map<Bytes, Optional<Bytes>> changed = new HashMap<>();
    for (int i = 0; i < 60_000; i++) {
      Bytes key = key(random.nextInt(9000));
      Optional<Bytes> value = random.nextInt(5) == 0 ? Optional.empty() : Optional.of(any(random));
      rows.change(key, value);
      changed.put(key, value);
    }

    assertThat(rows.changes()).isEqualTo(changed.size());
    for (int i = 0; i < 10_000; i++) {
      assertThat(read(key(i))).isEqualTo(changed.getOrDefault(key(i), ELSEWHERE));
    }
    Map<Bytes, Optional<Bytes>> handed = new HashMap<>();
    rows.forEach(handed::put);
    assertThat(handed).isEqualTo(changed);
  }

  /** Of two sets of rows, as while the older ones are being written. */
  @Test
  void theStartOfARangeHasEveryChangeOfWhatItCoversInOrder() {
    Random random = new Random(6);
    UnwrittenRows newer = new UnwrittenRows(memory);
    NavigableMap<Bytes, Optional<Bytes>> changed = new TreeMap<>();
    int cut = 0;
    for (int i = 0; i < 3000; i++) {
      Bytes key = key(random.nextInt(600));
      Optional<Bytes> value = random.nextInt(5) == 0 ? Optional.empty() : Optional.of(any(random));
      (i < 500 ? rows : newer).change(key, value);
      changed.put(key, value);

      KeyRange range = KeyRange.of(key(random.nextInt(600)), key(random.nextInt(600)));
      boolean backward = random.nextBoolean();
      int least = 1 + random.nextInt(40);
      Optional<UnwrittenStart> start = UnwrittenStart.read(range, backward, least, rows, newer);
      if (start.isPresent()) {
        KeyRange covered = start.get().covered();
        List<UnwrittenStart.Row> expected =
            (backward ? changed.descendingMap() : changed)
                .entrySet().stream()
                    .filter(row -> covered.contains(row.getKey()))
                    .map(row -> new UnwrittenStart.Row(row.getKey(), row.getValue()))
                    .toList();
        assertThat(start.get().rows()).as("change %d", i).isEqualTo(expected);
        if (!covered.equals(range)) {
          cut++;
          assertThat(expected.stream().filter(row -> row.value().isPresent()))
              .hasSizeGreaterThanOrEqualTo(least);
        }
      }
    }
    assertThat(cut).isGreaterThan(500);
  }

  private static Bytes any(Random random) {
    byte[] value = new byte[random.nextInt(random.nextInt(50) == 0 ? 8000 : 200)];
    random.nextBytes(value);
    return Bytes.wrap(value);
  }

  private static Bytes key(int number) {
    return new ByteWriter().u32(number * 0x9E3779B9).toBytes();
  }

  private Optional<Bytes> read(Bytes key) {
    return rows.get(key, missing -> ELSEWHERE);
  }

  @Test
  void handsThemOverInTheOrderOfTheirFirstFourBytes() {
    for (int i = 0; i < 5000; i++) {
      rows.change(key(i), VALUE);
    }
    List<Bytes> handed = new ArrayList<>();
    rows.forEach((key, value) -> handed.add(key));
    // Those above 0x7fffffff come first: near each other is all that is wanted.
    List<Bytes> high = handed.stream().filter(key -> key.at(0) > 127).toList();
    assertThat(handed.subList(0, high.size())).isEqualTo(high).isSorted();
    assertThat(handed.subList(high.size(), handed.size())).isSorted();
  }

  @Test
  void aRowThatChangesTakesNoMoreRoom() {
    rows.change(key(1), VALUE);
    long bytes = rows.bytes();
    for (int i = 0; i < 10_000; i++) {
      rows.change(key(1), i % 3 == 0 ? Optional.empty() : VALUE);
    }
    assertThat(rows.bytes()).isEqualTo(bytes).isLessThan(200);
  }

  @Test
  void prefetchingNamesThoseThatMayBeElsewhere() {
    List<Bytes> here = new ArrayList<>();
    List<Bytes> elsewhere = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      rows.change(key(i), VALUE);
      here.add(key(i));
      elsewhere.add(key(i + 100));
    }
    assertThat(rows.prefetch(elsewhere)).isEqualTo(elsewhere);
    assertThat(rows.prefetch(here)).hasSizeLessThan(50);
  }

  @Test
  void knowsWhatRangesItSurelyHasNothingOf() {
    assertThat(rows.mayHave(KeyRange.ALL)).isFalse();
    rows.change(Bytes.of(6, 1), VALUE);

    assertThat(rows.mayHave(KeyRange.ALL)).isTrue();
    assertThat(rows.mayHave(KeyRange.prefix(Bytes.of(6)))).isTrue();
    assertThat(rows.mayHave(KeyRange.of(Bytes.of(2), Bytes.of(6, 2)))).isTrue();
    assertThat(rows.mayHave(KeyRange.of(Bytes.EMPTY, Bytes.of(6)))).isFalse();
    assertThat(rows.mayHave(KeyRange.prefix(Bytes.of(5)))).isFalse();
    assertThat(rows.mayHave(KeyRange.prefix(Bytes.of(7)))).isFalse();

    rows.change(Bytes.EMPTY, VALUE);
    assertThat(rows.mayHave(KeyRange.of(Bytes.EMPTY, Bytes.of(0)))).isTrue();
    assertThat(rows.mayHave(KeyRange.prefix(Bytes.of(5)))).isFalse();
  }

  @Test
  void tellsDatabasesApartAndTheHeadsOfObjectsFromDroppedOnes() {
    int database = Keyspace.DATABASE.tag();
    int object = Keyspace.OBJECT.tag();
    rows.change(Bytes.of(database, 3, object, 1, 9), VALUE);

    assertThat(rows.mayHave(Keyspace.DATABASE.range())).isTrue();
    assertThat(rows.mayHave(KeyRange.prefix(Bytes.of(database, 3, object, 1, 9)))).isTrue();
    assertThat(rows.mayHave(KeyRange.prefix(Bytes.of(database, 3, object, 2)))).isFalse();
    assertThat(rows.mayHave(KeyRange.prefix(Bytes.of(database, 3, 6)))).isFalse();
    assertThat(rows.mayHave(KeyRange.prefix(Bytes.of(database, 4)))).isFalse();
  }

  @Test
  void waitsForMoreAsLongAsRowsChangeAgain() {
    for (int i = 0; i < UnwrittenRows.ROWS_WORTH_WRITING; i++) {
      assertThat(rows.isDue()).isFalse();
      rows.change(key(i), VALUE);
    }
    assertThat(rows.isDue()).as("no row came twice").isTrue();
    for (int i = 0; i < UnwrittenRows.ROWS_WORTH_WRITING; i++) {
      rows.change(key(i), VALUE);
    }
    for (int i = 0; i < UnwrittenRows.ROWS_MAX; i++) {
      assertThat(rows.isDue()).as("after %d rows", rows.changes()).isFalse();
      rows.change(key(i), VALUE);
    }
    assertThat(rows.isDue()).as("as many as RocksDB takes at once").isTrue();
  }

  @Test
  void isDueWhenAllTabletsTogetherHaveNoMemoryLeft() {
    UnwrittenRows others = new UnwrittenRows(memory);
    Optional<Bytes> large = Optional.of(Bytes.wrap(new byte[8000]));
    int many = 0;
    while (!others.isDue()) {
      others.change(key(many), large);
      many++;
    }
    assertThat((long) many * 8000)
        .isBetween(RowMemory.BYTES_MAX * 9L / 10, RowMemory.BYTES_MAX + 0L);
    assertThat(rows.isDue()).as("it has none").isFalse();
    rows.change(key(1), VALUE);
    assertThat(rows.isDue()).isTrue();

    others.leave();
    assertThat(rows.isDue()).as("they are being written").isFalse();
    UnwrittenRows next = new UnwrittenRows(memory);
    while (!next.isDue()) {
      next.change(key(many), large);
      many++;
    }
    assertThat(rows.isDue()).as("as many again").isTrue();
    next.leave();
    assertThat(rows.isDue()).as("nothing is written any more").isTrue();
    others.release();
    assertThat(rows.isDue()).isFalse();
  }
}
