package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplyViewTest {
  private static final Bytes VALUE = Bytes.of(7);
  private static final int CACHE_BYTES = 48 << 10;

  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private final ApplyView view =
      new ApplyView(
          new Counting(),
          DiskReads.INLINE,
          new ApplyView.Caches(
              new ApplyCache<>(CACHE_BYTES),
              new ApplyCache<>(CACHE_BYTES),
              new AtomicLong()::incrementAndGet));
  private int reads;
  private int wholeLevels;

  private final class Counting implements StorageView {
    @Override
    public Optional<Bytes> get(Bytes key) {
      reads++;
      return tablet.get(key);
    }

    @Override
    public StorageCursor scan(KeyRange range) {
      reads++;
      wholeLevels += KeySections.isOfCounts(range.from()) ? 1 : 0;
      return tablet.scan(range);
    }

    @Override
    public StorageCursor scanBackward(KeyRange range) {
      reads++;
      return tablet.scanBackward(range);
    }
  }

  private static KeyRange rows(int object) {
    return KeyRange.prefix(new ByteWriter().u8(Keyspace.ELEMENT.tag()).u64(object).toBytes());
  }

  /** Each odd element is the immediate successor of an even one, and so a window's bound. */
  private static Bytes key(int object, int element) {
    return new ByteWriter()
        .raw(rows(object).from())
        .u16(element / 2)
        .raw(Bytes.wrap(new byte[element % 2]))
        .toBytes();
  }

  /** Makes the changes as a script does, in a transaction. */
  private void commit(Consumer<StorageBatch> changes) {
    OverlayBatch batch = new OverlayBatch(view);
    OverlayBatch transaction = new OverlayBatch(batch);
    changes.accept(transaction);
    transaction.moveTo(batch);
    tablet.commit(batch);
    view.committed(batch);
  }

  private void create(int object, int elements) {
    commit(batch -> {
      batch.assumeUnused(new KeyRange(rows(object).from(), Keyspace.ELEMENT.range().to()));
      IntStream.range(0, elements).forEach(i -> batch.put(key(object, i), VALUE));
    });
  }

  /** Keys and values in turn. */
  private static List<Bytes> read(StorageView from, KeyRange range, boolean backward, int most) {
    List<Bytes> found = new ArrayList<>();
    try (StorageCursor cursor = backward ? from.scanBackward(range) : from.scan(range)) {
      while (found.size() < 2 * most && cursor.next()) {
        found.addAll(List.of(cursor.key(), cursor.value()));
      }
    }
    return found;
  }

  @ParameterizedTest
  @CsvSource({"1, 8, 10", "2, 8, 20000", "3, 40, 3000", "4, 900, 50"})
  void showsWhatTheTabletHas(long seed, int elements, int valueBytes) {
    SplittableRandom random = new SplittableRandom(seed);
    int newest = 2;
    for (int step = 0; step < 3000; step++) {
      if (random.nextInt(100) == 0) {
        create(++newest, random.nextInt(elements));
      }
      int object = newest - random.nextInt(3);
      Bytes changed = key(object, random.nextInt(elements));
      Bytes value = Bytes.of(step).concat(Bytes.wrap(new byte[random.nextInt(valueBytes)]));
      commit(
          random.nextBoolean()
              ? batch -> batch.put(changed, value)
              : batch -> batch.delete(changed));

      Bytes from = key(object, random.nextInt(elements));
      KeyRange range =
          random.nextInt(4) == 0
              ? rows(object)
              : KeyRange.of(from, key(object, random.nextInt(elements)));
      boolean backward = random.nextBoolean();
      int most = random.nextInt(random.nextInt(4) == 0 ? elements : 4);
      assertThat(view.get(from)).isEqualTo(tablet.get(from));
      assertThat(read(view, range, backward, most)).isEqualTo(read(tablet, range, backward, most));
    }
  }

  @Test
  void aNewObjectIsReadWithoutTheTabletUntilOthersEvictIt() {
    read(view, rows(0), false, 1);
    create(1, 2);
    commit(batch -> batch.delete(key(1, 0)));
    reads = 0;

    assertThat(read(view, rows(1), false, 9)).containsExactly(key(1, 1), VALUE);
    assertThat(view.get(key(1, 5))).isEmpty();
    assertThat(reads).isZero();

    IntStream.range(2, 20).forEach(other -> create(other, 200));
    assertThat(view.get(key(1, 1))).contains(VALUE);
    assertThat(reads).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void popsFromALongQueueSeldomScanTheTablet(boolean backward) {
    create(1, 2000);
    KeyRange queue = KeyRange.of(key(1, 0), key(1, 2000));
    for (int i = 0; i < 1000; i++) {
      Bytes head = key(1, backward ? 1999 - i : i);
      assertThat(read(view, queue, backward, 1)).containsExactly(head, VALUE);
      commit(batch -> batch.delete(head));
    }
    assertThat(reads).isLessThan(20);
  }

  @Test
  void oneBatchCannotReadAheadWithoutBound() {
    create(1, 2000);
    List<Boolean> readAhead = new ArrayList<>();
    for (int first = 0; first < 2000; first += 100) {
      KeyRange rest = KeyRange.of(key(1, first), key(1, 2000));
      read(view, rest, false, 1);
      read(view, rest, false, 2);
      reads = 0;
      view.get(key(1, first + 2));
      readAhead.add(reads == 0);
    }
    assertThat(readAhead).startsWith(true).endsWith(false);
  }

  @Test
  void noWindowOutlivesATimeWithoutScans() {
    assertThat(read(view, rows(1), false, 1)).isEmpty();
    create(2, ApplyView.IDLE_CHANGES_MAX);
    commit(batch -> batch.put(key(1, 0), VALUE));

    assertThat(read(view, rows(1), false, 1)).containsExactly(key(1, 0), VALUE);
  }

  @Test
  void aCursorThatOutlivesACommitLeavesNoWindow() {
    create(1, 2);
    try (StorageCursor cursor = view.scan(rows(1))) {
      cursor.next();
      commit(batch -> batch.delete(key(1, 0)));
    }
    assertThat(view.get(key(1, 0))).isEmpty();
  }

  private static KeyRange level(int set) {
    return KeyRange.prefix(
        Bytes.of(Keyspace.SORTED_SET.tag(), 0, 0, Keyspace.SORTED_SET_COUNTS, set, 0, 1));
  }

  private static Bytes count(int set, int node) {
    return new ByteWriter().raw(level(set).from()).u32(node).toBytes();
  }

  private void createCounts(int set, int nodes, int valueBytes) {
    Bytes value = Bytes.wrap(new byte[valueBytes]);
    commit(batch -> IntStream.range(0, nodes).forEach(i -> batch.put(count(set, i), value)));
  }

  private void seekCount(int set, int node) {
    KeyRange before = KeyRange.of(level(set).from(), count(set, node + 1));
    assertThat(read(view, before, true, 1)).startsWith(count(set, node));
  }

  @Test
  void aLevelOfCountsThatIsTooLargeIsTriedOnceAndKeepsNoOtherOut() {
    createCounts(1, 400, ApplyView.COUNTS_BYTES_MAX / 300);
    createCounts(2, 400, 1);
    for (int i = 0; i < 2000; i++) {
      seekCount(1, i % 400);
      seekCount(2, i % 400);
    }
    reads = 0;

    IntStream.range(0, 400).forEach(node -> seekCount(2, node));
    assertThat(reads).isZero();
    IntStream.range(0, 2000).forEach(i -> seekCount(1, i % 400));
    assertThat(reads).isEqualTo(2000);
  }

  @Test
  void levelsOfCountsThatEvictEachOtherAreSeldomLoaded() {
    IntStream.range(1, 11).forEach(set -> createCounts(set, 1000, 1));

    IntStream.range(0, 1000).forEach(i -> seekCount(1 + i % 10, i));

    assertThat(wholeLevels).isBetween(1, 30);
  }

  private static Bytes mark(int name) {
    return Bytes.of(Keyspace.DATABASE.tag(), 9, Keyspace.RECEIPT.tag(), Keyspace.RECEIPT_MARKS)
        .concat(Bytes.utf8("key" + name));
  }

  @Test
  void marksAreFoundWithoutTheTabletWhileTheyAreFew() {
    commit(batch -> batch.put(mark(0), VALUE));
    IntStream.range(0, ApplyView.MARK_LOOKUPS_PER_SCAN).forEach(i -> view.get(mark(i)));
    reads = 0;

    assertThat(view.get(mark(0))).contains(VALUE);
    commit(batch -> batch.delete(mark(0)));
    assertThat(view.get(mark(0))).isEmpty();
    commit(batch -> batch.put(mark(1), VALUE));
    assertThat(view.get(mark(1))).contains(VALUE);
    assertThat(reads).isZero();

    commit(batch -> IntStream.range(0, 5000).forEach(i -> batch.put(mark(i), VALUE)));
    IntStream.range(0, 5000).forEach(i -> assertThat(view.get(mark(i))).contains(VALUE));
    assertThat(reads - 5000).as("scans").isEqualTo(5);
  }

  @Test
  void aScriptIsReadOnceUntilItIsRemoved() {
    Bytes key = Bytes.of(Keyspace.SCRIPT.tag(), 1);
    Bytes text = Bytes.wrap(new byte[26_000]);
    commit(batch -> batch.put(key, text));

    assertThat(List.of(view.get(key), view.get(key))).containsOnly(Optional.of(text));
    assertThat(reads).isOne();
    commit(batch -> batch.delete(key));
    assertThat(view.get(key)).isEmpty();
  }
}
