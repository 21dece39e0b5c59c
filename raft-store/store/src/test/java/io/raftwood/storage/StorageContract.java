package io.raftwood.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What every tablet promises; run by each implementation. */
public abstract class StorageContract {
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");
  private static final Bytes ONE = Bytes.utf8("1");
  private static final Bytes TWO = Bytes.utf8("2");

  @TempDir protected Path directory;

  private Tablet tablet;

  /** An empty tablet of the group {@code g}, generation 0. */
  protected abstract Tablet create();

  /** A tablet with the content of a checkpoint. */
  protected abstract Tablet load(Path checkpoint);

  /** Frees what {@link #create} and {@link #load} made beside the tablets. */
  protected void cleanUp() {}

  @BeforeEach
  void createTablet() {
    tablet = create();
  }

  @AfterEach
  void closeTablet() {
    tablet.close();
    cleanUp();
  }

  @Test
  void findsTheNeighboursOfAnyPointInAnyRange() {
    long seed = Seeds.chosen();
    Random random = new Random(seed);
    TreeSet<Bytes> keys = new TreeSet<>();
    StorageBatch batch = tablet.newBatch();
    for (int i = 0; i < 30; i++) {
      Bytes key = Bytes.of(random.nextInt(60));
      keys.add(key);
      batch.put(key, ONE);
    }
    tablet.commit(batch);
    try (StorageSnapshot moment = tablet.snapshot()) {
      for (int i = 0; i < 2000; i++) {
        KeyRange range = range(random);
        Bytes point = random.nextInt(20) == 0 ? Bytes.EMPTY : Bytes.of(random.nextInt(62));
        Neighbours expected =
            new Neighbours(
                keys.headSet(point).stream().filter(range::contains).reduce((a, b) -> b),
                keys.contains(point) && range.contains(point),
                keys.tailSet(point, false).stream().filter(range::contains).findFirst());
        for (StorageView view : List.of(moment, tablet, new OverlayBatch(tablet))) {
          assertThat(view.neighbours(range, point))
              .as("seed %d, %s in %s", seed, point, range)
              .isEqualTo(expected);
        }
      }
    }
  }

  private static KeyRange range(Random random) {
    int from = random.nextInt(62);
    Bytes low = random.nextInt(4) == 0 ? Bytes.EMPTY : Bytes.of(from);
    return random.nextInt(4) == 0
        ? new KeyRange(low, Optional.empty())
        : KeyRange.of(low, Bytes.of(from + random.nextInt(20)));
  }

  @Test
  void aCursorSkipsWithinItsRange() {
    StorageBatch batch = tablet.newBatch();
    List.of(1, 2, 3, 5, 7).forEach(key -> batch.put(Bytes.of(key), ONE));
    tablet.commit(batch);
    try (StorageCursor cursor = tablet.scan(KeyRange.of(Bytes.of(1), Bytes.of(7)))) {
      assertThat(cursor.next() && cursor.skipTo(Bytes.of(3))).isTrue();
      assertThat(cursor.key()).isEqualTo(Bytes.of(3));
      assertThat(cursor.skipTo(Bytes.of(4))).isTrue();
      assertThat(cursor.key()).isEqualTo(Bytes.of(5));
      assertThat(cursor.skipTo(Bytes.of(6))).isFalse();
    }
  }

  @Test
  void namesItsGroupAndGeneration() {
    assertThat(tablet.group()).isEqualTo("g");
    assertThat(tablet.generation()).isZero();
  }

  @Test
  void absentKeyReadsAsAbsentAndEmptyValueAsEmpty() {
    put(A, Bytes.EMPTY);

    assertThat(tablet.get(A)).contains(Bytes.EMPTY);
    assertThat(tablet.get(B)).isEmpty();
  }

  @Test
  void batchIsVisibleOnlyAfterCommitAndThenAsAWhole() {
    put(A, ONE);
    StorageBatch batch = tablet.newBatch();
    batch.put(B, TWO);
    batch.delete(A);

    assertThat(entries(tablet)).containsExactly(entry(A, ONE));
    assertThat(entries(batch)).containsExactly(entry(B, TWO));

    tablet.commit(batch);

    assertThat(entries(tablet)).containsExactly(entry(B, TWO));
  }

  @Test
  void emptyBatchChangesNothing() {
    put(A, ONE);
    tablet.commit(tablet.newBatch());

    assertThat(entries(tablet)).containsExactly(entry(A, ONE));
  }

  @Test
  void keysAreOrderedAsUnsignedBytes() {
    List<Bytes> ascending =
        List.of(
            Bytes.EMPTY,
            Bytes.of(0),
            Bytes.of(0, 0),
            Bytes.of(0x7f),
            Bytes.of(0x80),
            Bytes.of(0xff),
            Bytes.of(0xff, 0),
            Bytes.of(0xff, 0xff));
    for (int i : List.of(3, 7, 0, 5, 1, 6, 2, 4)) {
      put(ascending.get(i), ONE);
    }

    assertThat(keys(tablet.scan(KeyRange.ALL))).isEqualTo(ascending);
    assertThat(keys(tablet.scanBackward(KeyRange.ALL))).isEqualTo(reversed(ascending));
    assertThat(keys(tablet.scan(KeyRange.prefix(Bytes.of(0xff)))))
        .isEqualTo(ascending.subList(5, 8));
    assertThat(keys(tablet.scanBackward(KeyRange.prefix(Bytes.of(0)))))
        .isEqualTo(reversed(ascending.subList(1, 3)));
  }

  @Test
  void rangeIncludesItsBeginningAndExcludesItsEnd() {
    for (int i = 0; i < 10; i++) {
      put(Bytes.of(i), ONE);
    }

    assertThat(keys(tablet.scan(range(3, 6)))).containsExactly(key(3), key(4), key(5));
    assertThat(keys(tablet.scanBackward(range(3, 6)))).containsExactly(key(5), key(4), key(3));
    assertThat(keys(tablet.scan(range(4, 4)))).isEmpty();
    assertThat(keys(tablet.scan(range(6, 3)))).isEmpty();
    assertThat(keys(tablet.scanBackward(range(6, 3)))).isEmpty();
    assertThat(keys(tablet.scan(range(20, 30)))).isEmpty();
    assertThat(keys(tablet.scanBackward(range(20, 30)))).isEmpty();
  }

  @Test
  void exhaustedCursorStaysExhausted() {
    put(A, ONE);
    try (StorageCursor cursor = tablet.scan(KeyRange.ALL)) {
      assertThat(cursor.next()).isTrue();
      assertThat(cursor.next()).isFalse();
      assertThat(cursor.next()).isFalse();
    }
  }

  @Test
  void cursorShowsTheMomentOfItsMaking() {
    put(A, ONE);
    try (StorageCursor cursor = tablet.scan(KeyRange.ALL);
        StorageCursor backward = tablet.scanBackward(KeyRange.ALL)) {
      put(A, TWO);
      put(B, TWO);
      tablet.flush();

      assertThat(drain(cursor)).containsExactly(entry(A, ONE));
      assertThat(drain(backward)).containsExactly(entry(A, ONE));
    }
  }

  @Test
  void snapshotStaysAsItIsThroughWritesAndFlushes() {
    put(A, ONE);
    try (StorageSnapshot snapshot = tablet.snapshot()) {
      put(A, TWO);
      put(B, TWO);
      tablet.flush();
      put(A, ONE.concat(TWO));

      assertThat(snapshot.get(A)).contains(ONE);
      assertThat(snapshot.get(B)).isEmpty();
      assertThat(entries(snapshot)).containsExactly(entry(A, ONE));
      assertThat(drain(snapshot.scanBackward(KeyRange.ALL))).containsExactly(entry(A, ONE));
    }
    assertThat(entries(tablet)).containsExactly(entry(A, ONE.concat(TWO)), entry(B, TWO));
  }

  @Test
  void momentIsOneOfATabletAndTheViewItselfOfWhatStaysAsItIs() {
    put(A, ONE);
    StorageBatch batch = tablet.newBatch();
    batch.put(B, TWO);
    try (StorageSnapshot moment = tablet.moment();
        StorageSnapshot same = moment.moment();
        StorageSnapshot ofBatch = batch.moment()) {
      put(A, TWO);

      assertThat(moment.get(A)).contains(ONE);
      assertThat(entries(same)).containsExactly(entry(A, ONE));
      assertThat(ofBatch.get(B)).contains(TWO);
      assertThat(drain(ofBatch.scanBackward(KeyRange.prefix(B)))).containsExactly(entry(B, TWO));
    }
  }

  @Test
  void agreesWithASortedMapUnderRandomBatches() {
    long seed = Seeds.chosen();
    Random random = new Random(seed);
    NavigableMap<Bytes, Bytes> model = new TreeMap<>();
    for (int round = 0; round < 200; round++) {
      StorageBatch batch = tablet.newBatch();
      for (int change = random.nextInt(20); change > 0; change--) {
        changeBoth(random, batch, model);
      }
      tablet.commit(batch);
      if (random.nextInt(20) == 0) {
        tablet.flush();
      }
      KeyRange range = range(random.nextInt(256), random.nextInt(256));
      List<String> expected = Models.entries(model, range);
      assertThat(drain(tablet.scan(range))).as("seed %d", seed).isEqualTo(expected);
      assertThat(drain(tablet.scanBackward(range)))
          .as("seed %d", seed)
          .isEqualTo(reversed(expected));
    }
  }

  /** The rows are elements of objects, which have windows and cached ranges. */
  @Test
  void deletedRangesAreGoneForEveryKindOfReadUnlessRolledBack() {
    Random random = new Random(Seeds.chosen());
    NavigableMap<Bytes, Bytes> model = new TreeMap<>();
    for (int round = 0; round < 60; round++) {
      StorageBatch batch = tablet.newBatch();
      for (int command = 0; command < 3; command++) {
        NavigableMap<Bytes, Bytes> before = new TreeMap<>(model);
        Runnable rollBack = batch.savepoint();
        changeElements(random, batch, model, key(round));
        assertElements(batch, model);
        if (random.nextInt(3) == 0) {
          rollBack.run();
          model = before;
        }
      }
      tablet.commit(batch);
      assertElements(tablet, model);
      assertElements(tablet, model);
    }
  }

  private static void changeElements(
      Random random, StorageBatch batch, NavigableMap<Bytes, Bytes> model, Bytes value) {
    for (int change = 0; change < 12; change++) {
      int at = random.nextInt(48);
      if (random.nextInt(30) == 0) {
        Bytes end = element(at + 1 + random.nextInt(30));
        batch.deleteRange(KeyRange.of(element(at), end));
        model.subMap(element(at), end).clear();
      } else {
        batch.put(element(at), value);
        model.put(element(at), value);
      }
    }
  }

  private static Bytes element(int at) {
    return Bytes.of(Keyspace.ELEMENT.tag(), 0, 0, 0, 0, 0, 0, 0, at / 16, at % 16);
  }

  private static void assertElements(StorageView view, NavigableMap<Bytes, Bytes> model) {
    for (int at = 0; at < 48; at++) {
      assertThat(view.get(element(at)).orElse(null)).isEqualTo(model.get(element(at)));
    }
    for (int at = 0; at < 48; at += 16) {
      KeyRange object = KeyRange.prefix(element(at).slice(0, 9));
      List<String> expected = Models.entries(model, object);
      assertThat(drain(view.first(object, false, 20))).isEqualTo(expected);
      assertThat(drain(view.scan(object))).isEqualTo(expected);
      assertThat(drain(view.scanBackward(object))).isEqualTo(reversed(expected));
    }
  }

  private static void changeBoth(
      Random random, StorageBatch batch, NavigableMap<Bytes, Bytes> model) {
    Bytes key = Bytes.of(random.nextInt(256), random.nextInt(2));
    if (random.nextInt(150) == 0) {
      Bytes end = Bytes.of(Math.min(255, key.at(0) + random.nextInt(30)), 2);
      batch.deleteRange(KeyRange.of(key, end));
      model.subMap(key, end).clear();
    } else if (random.nextInt(3) == 0) {
      batch.delete(key);
      model.remove(key);
    } else {
      Bytes value = Bytes.of(random.nextInt(256));
      batch.put(key, value);
      model.put(key, value);
    }
  }

  @Test
  void theFirstEntriesOfARangeAreAllOrAtLeastAsManyAsWanted() {
    long seed = Seeds.chosen();
    Random random = new Random(seed);
    NavigableMap<Bytes, Bytes> model = new TreeMap<>();
    for (int round = 0; round < 300; round++) {
      StorageBatch batch = tablet.newBatch();
      for (int i = random.nextInt(40); i > 0; i--) {
        changeBoth(random, batch, model);
      }
      tablet.commit(batch);
      if (random.nextInt(20) == 0) {
        tablet.flush();
      }
      boolean backward = random.nextBoolean();
      KeyRange range = range(random);
      int least = 1 + random.nextInt(12);
      List<String> expected =
          (backward ? model.descendingMap() : model)
              .entrySet().stream()
                  .filter(entry -> range.contains(entry.getKey()))
                  .map(entry -> entry(entry.getKey(), entry.getValue()))
                  .collect(Collectors.toList());
      List<String> found = new ArrayList<>();
      try (StorageCursor cursor = tablet.first(range, backward, least)) {
        while (cursor.next()) {
          found.add(entry(cursor.key(), cursor.value()));
        }
      }
      assertThat(found)
          .as("seed %d round %d", seed, round)
          .hasSizeGreaterThanOrEqualTo(Math.min(least, expected.size()))
          .isEqualTo(expected.subList(0, Math.min(found.size(), expected.size())));
    }
  }

  @Test
  void aRangeThatWasUnusedShowsItsChangesAndHidesNothingBesideIt() {
    put(Bytes.of(1), Bytes.of(1));
    put(Bytes.of(5), Bytes.of(5));
    StorageBatch batch = tablet.newBatch();
    KeyRange unused = KeyRange.of(Bytes.of(2), Bytes.of(5));
    batch.assumeUnused(unused);
    batch.put(Bytes.of(2), Bytes.of(2));
    batch.put(Bytes.of(3), Bytes.of(3));
    batch.delete(Bytes.of(3));
    batch.delete(Bytes.of(1));
    try (StorageCursor within = batch.scanBackward(unused)) {
      assertThat(within.next()).isTrue();
      assertThat(within.key()).isEqualTo(Bytes.of(2));
      assertThat(within.next()).isFalse();
    }
    assertThat(batch.get(Bytes.of(5))).contains(Bytes.of(5));
    List<String> expected =
        List.of(entry(Bytes.of(2), Bytes.of(2)), entry(Bytes.of(5), Bytes.of(5)));
    assertThat(entries(batch)).isEqualTo(expected);
    tablet.commit(batch);
    assertThat(entries(tablet)).isEqualTo(expected);
  }

  @Test
  void checkpointIsAnExactCopyOfItsMoment() {
    for (int i = 0; i < 50; i++) {
      put(Bytes.of(i), Bytes.of(i, i));
    }
    List<String> before = entries(tablet);
    Path checkpoint = directory.resolve("checkpoint");
    tablet.checkpoint(checkpoint);
    put(A, ONE);

    try (Tablet copy = load(checkpoint)) {
      assertThat(entries(copy)).isEqualTo(before);
      StorageBatch batch = copy.newBatch();
      batch.put(B, TWO);
      copy.commit(batch);
      assertThat(copy.get(B)).contains(TWO);
    }
    assertThat(tablet.get(A)).contains(ONE);
    assertThat(tablet.get(B)).isEmpty();
  }

  @Test
  void checkpointIntoAnExistingDirectoryIsRefused() throws Exception {
    Path existing = Files.createDirectory(directory.resolve("existing"));

    assertThatThrownBy(() -> tablet.checkpoint(existing)).isInstanceOf(StorageException.class);
  }

  @Test
  void figuresGrowWithTheContent() {
    long before = tablet.figures().memtableBytes();
    put(A, Bytes.wrap(new byte[100_000]));

    assertThat(tablet.figures().memtableBytes()).isGreaterThan(before);
    assertThat(tablet.figures().estimatedKeys()).isEqualTo(1);
  }

  @Test
  void closedTabletRefusesEverythingAndClosesAgainWithoutHarm() {
    put(A, ONE);
    StorageBatch batch = tablet.newBatch();
    tablet.close();
    tablet.close();

    List<ThrowingCallable> uses =
        List.of(
            () -> tablet.get(A),
            () -> tablet.scan(KeyRange.ALL),
            () -> tablet.scanBackward(KeyRange.ALL),
            () -> tablet.snapshot(),
            () -> tablet.newBatch(),
            () -> tablet.commit(batch),
            () -> tablet.flush(),
            () -> tablet.figures(),
            () -> tablet.checkpoint(directory.resolve("never")),
            () -> batch.get(A));
    for (ThrowingCallable use : uses) {
      assertThatThrownBy(use).isInstanceOf(TabletClosedException.class).hasMessageContaining("g@0");
    }
  }

  @Test
  void closeWaitsForCursorsAndSnapshotsThatGoOnReading() throws Exception {
    put(A, ONE);
    put(B, TWO);
    Thread closing = new Thread(tablet::close, "closing");
    try (StorageSnapshot snapshot = tablet.snapshot();
        StorageCursor cursor = tablet.scan(KeyRange.ALL)) {
      closing.start();
      Models.await("close() waits", () -> closing.getState() == Thread.State.WAITING);

      assertThatThrownBy(() -> tablet.get(A)).isInstanceOf(TabletClosedException.class);
      assertThat(drain(cursor)).containsExactly(entry(A, ONE), entry(B, TWO));
      assertThat(entries(snapshot)).containsExactly(entry(A, ONE), entry(B, TWO));
      assertThat(closing.isAlive()).isTrue();
    }
    closing.join(10_000);
    assertThat(closing.isAlive()).isFalse();
  }

  private void put(Bytes key, Bytes value) {
    StorageBatch batch = tablet.newBatch();
    batch.put(key, value);
    tablet.commit(batch);
  }

  private static Bytes key(int first) {
    return Bytes.of(first);
  }

  private static KeyRange range(int from, int to) {
    return new KeyRange(key(from), Optional.of(key(to)));
  }

  private static String entry(Bytes key, Bytes value) {
    return Models.entry(key, value);
  }

  private static List<String> entries(StorageView view) {
    return Models.entries(view);
  }

  private static List<String> drain(StorageCursor cursor) {
    return Models.drain(cursor);
  }

  private static List<Bytes> keys(StorageCursor cursor) {
    List<Bytes> keys = new ArrayList<>();
    try (cursor) {
      while (cursor.next()) {
        keys.add(cursor.key());
      }
    }
    return keys;
  }

  private static <T> List<T> reversed(List<T> list) {
    return IntStream.range(0, list.size())
        .mapToObj(i -> list.get(list.size() - 1 - i))
        .collect(Collectors.toList());
  }
}
