package io.raftwood.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.TotalDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangeRingTest {
  private static final long CAPACITY = 64 << 10;

  private final PendingChanges pending = new PendingChanges();
  private final ChangeRing ring = new ChangeRing(() -> CAPACITY);
  private long revision;

  @BeforeEach
  void begin() {
    ring.restart(ChangePosition.behind(0));
  }

  @Test
  void keepsTheNewestAndSaysWhatIsGone() {
    put(5000, 100);
    assertThat(ring.begin())
        .isGreaterThan(ChangePosition.behind(4000))
        .isLessThan(ChangePosition.behind(4800));
    assertThat(ring.walk(ChangePosition.behind(0))).isEmpty();
    List<Change> kept = read(ring.begin());
    assertThat(kept).hasSize((int) (5000 - ring.begin().revision())).hasSize((int) ring.changes());
    assertThat(kept.getLast().name()).isEqualTo(name(5000));
    assertThat(read(ring.end())).isEmpty();
    assertThat(read(ChangePosition.behind(9000))).as("the replica is not there yet").isEmpty();
  }

  @Test
  void goesOnInTheMiddleOfACommand() {
    put(1, 10);
    revision++;
    pending.begin(revision, 7);
    for (int i = 0; i < 3; i++) {
      pending.removed(subject(i), ChangeType.EXPIRED, i);
    }
    show();
    List<Change> all = read(ChangePosition.behind(1));
    assertThat(all).extracting(Change::version).containsExactly(0L, 1L, 2L);
    assertThat(read(all.get(0).next())).isEqualTo(all.subList(1, 3));
    assertThat(read(all.get(2).next())).isEmpty();
    assertThat(ring.end()).isEqualTo(ChangePosition.behind(2));
  }

  @Test
  void aValueThatIsTooLongIsNotKept() {
    ChangeRing large = new ChangeRing(() -> 4 * CAPACITY);
    large.restart(ChangePosition.behind(0));
    pending.begin(1, 0);
    for (int bytes : new int[] {Change.VALUE_BYTES_MAX, Change.VALUE_BYTES_MAX + 1, 0}) {
      pending.put(subject(bytes), 1, 0, Bytes.wrap(new byte[bytes]));
    }
    large.add(pending, 1);
    List<Change> changes = read(large, ChangePosition.behind(0));
    assertThat(changes).extracting(Change::valueApart).containsExactly(false, true, false);
    assertThat(changes.get(0).value()).hasValueSatisfying(value -> hasLength(value, 65_536));
    assertThat(changes.get(1).value()).isEmpty();
    assertThat(changes.get(2).value()).contains(Bytes.EMPTY);
  }

  private static void hasLength(Bytes value, int length) {
    assertThat(value.length()).isEqualTo(length);
  }

  @Test
  void whatIsDroppedIsNeverShown() {
    revision++;
    pending.begin(revision, 0);
    pending.put(subject(1), 1, 0, Bytes.EMPTY);
    long mark = pending.mark();
    pending.put(subject(2), 1, 0, Bytes.EMPTY);
    pending.dropBehind(mark);
    show();
    assertThat(read(ChangePosition.behind(0))).extracting(Change::name).containsExactly(name(1));
  }

  @Test
  void moreThanCanBeKeptIsAGapAndNoAccident() {
    put(3, 10);
    revision++;
    pending.begin(revision, 0);
    long before = pending.mark();
    removeMoreThanIsKept();
    pending.dropBehind(before);
    ring.add(pending, 3);
    assertThat(read(ChangePosition.behind(0))).as("what was refused leaves no gap").hasSize(3);
    removeMoreThanIsKept();
    pending.dropBehind(pending.mark());
    show();
    assertThat(ring.walk(ChangePosition.behind(3))).isEmpty();
    put(1, 10);
    assertThat(read(ChangePosition.behind(4))).extracting(Change::name).containsExactly(name(5));
  }

  private void removeMoreThanIsKept() {
    Bytes name = Bytes.wrap(new byte[1 << 20]);
    for (int i = 0; i < 33; i++) {
      ChangeTarget member = new ChangeTarget(ChangeKind.SET_MEMBER, Bytes.utf8("set"), name);
      pending.removed(member, ChangeType.EXPIRED, 1);
    }
  }

  @Test
  void aNewGroupHasAllChangesFromTheFirstOn() {
    put(2, 10);
    assertThat(read(ChangePosition.FIRST)).hasSize(2);
  }

  @Test
  void beginsAnewAtAPlace() {
    put(10, 10);
    ring.restart(ChangePosition.behind(50));
    assertThat(ring.walk(ChangePosition.behind(10))).isEmpty();
    assertThat(read(ChangePosition.behind(50))).isEmpty();
    revision = 50;
    put(1, 10);
    assertThat(read(ChangePosition.behind(50))).extracting(Change::name).containsExactly(name(51));
  }

  @Test
  void takesOlderChangesOnlyWithoutAGap() {
    put(50, 100);
    List<Change> all = read(ChangePosition.behind(0));
    ChangeRing older = ring.older(ChangePosition.behind(0));
    older.add(
        encoded(ChangePosition.behind(0)).before(ChangePosition.behind(30)),
        ChangePosition.behind(30));
    ChangeRing late = new ChangeRing(() -> CAPACITY);
    late.restart(ChangePosition.behind(31));
    assertThat(late.prepend(older)).isFalse();
    late.restart(ChangePosition.behind(30));
    late.add(encoded(ChangePosition.behind(30)), ring.end());
    assertThat(late.prepend(older)).isTrue();
    assertThat(read(late, ChangePosition.behind(0))).isEqualTo(all);
    assertThat(late.changes()).isEqualTo(50);
  }

  private EncodedChanges encoded(ChangePosition from) {
    ByteWriter out = new ByteWriter();
    ChangeScan walk = ring.walk(from).orElseThrow();
    while (walk.next()) {
      walk.current().copyTo(out, walk.more());
    }
    return new EncodedChanges(out.toBytes());
  }

  /** Whoever reads while others write sees all changes in order, or is told that some are gone. */
  @Test
  void readersMissNothingWhileOthersWrite() {
    AtomicBoolean done = new AtomicBoolean();
    List<CompletableFuture<Long>> readers = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      readers.add(
          CompletableFuture.supplyAsync(
              () -> followUntil(done), Thread.ofPlatform().daemon()::start));
    }
    for (int i = 0; i < 200; i++) {
      put(200, 40);
    }
    done.set(true);
    assertThat(readers).allSatisfy(reader -> assertThat(reader.join()).isPositive());
  }

  private long followUntil(AtomicBoolean done) {
    ChangePosition next = ring.begin();
    long seen = 0;
    boolean last;
    do {
      last = done.get();
      Optional<ChangeScan> walk = ring.walk(next);
      if (walk.isEmpty()) {
        next = ring.begin();
        last = false;
        continue;
      }
      long expected = Math.max(1, next.revision() + (next.number() > 0 ? 1 : 0));
      while (walk.get().next()) {
        assertThat(walk.get().change().version()).isEqualTo(expected);
        expected++;
        seen++;
      }
      next = walk.get().end();
      assertThat(next.revision()).isGreaterThanOrEqualTo(expected);
    } while (!last);
    return seen;
  }

  @Test
  void whatAnotherNodeSendsIsReadOrRefused() {
    put(3, 20);
    revision++;
    pending.begin(revision, 5);
    pending.removed(ChangeTarget.whole(ChangeKind.TREE, Bytes.utf8("tree")), ChangeType.DELETED, 0);
    show();
    EncodedChanges encoded = encoded(ChangePosition.behind(0));
    assertThat(encoded.decode()).isEqualTo(read(ChangePosition.behind(0)));
    ChangeRing mirror = new ChangeRing(() -> CAPACITY);
    mirror.restart(ChangePosition.behind(0));
    mirror.add(encoded, ring.end());
    assertThat(mirror.end()).isEqualTo(ring.end());
    assertThat(read(mirror, ChangePosition.behind(0))).isEqualTo(read(ChangePosition.behind(0)));
    TotalDecoder decoder =
        new TotalDecoder(
            bytes -> new EncodedChanges(bytes).decode(), MalformedBytesException.class);
    decoder.survivesDamage(encoded.encoded(), new SplittableRandom(1), 1000);
    decoder.refuses(encoded.encoded().slice(0, 60));
  }

  @Test
  void aListenerHearsOfEachKeyThatHasAnEventUntilItIsReplaced() {
    List<String> heard = new ArrayList<>();
    KeyListener listener =
        new KeyListener() {
          @Override
          public void changed(int database, Bytes key) {
            heard.add(database + ":" + key.toUtf8());
          }

          @Override
          public void missed() {
            heard.add("any");
          }
        };
    pending.begin(1, 7);
    pending.event(3, EventName.DEL, KeyEvent.STRING, Bytes.utf8("k"));
    pending.event(3, EventName.DEL, KeyEvent.STRING, Bytes.EMPTY);

    for (KeyListener next : List.of(listener, listener, KeyListener.NONE)) {
      ring.reportKeysTo(next);
      ring.addEvents(pending, 1);
    }

    assertThat(heard).containsExactly("any", "3:k", "any", "3:k", "any");
  }

  private void put(int count, int valueBytes) {
    for (int i = 0; i < count; i++) {
      revision++;
      pending.begin(revision, 1000 + revision);
      pending.put(subject(revision), revision, 0, Bytes.wrap(new byte[valueBytes]));
      if (i % 7 == 0) {
        show();
      }
    }
    show();
  }

  private void show() {
    ring.add(pending, revision);
    pending.clear();
  }

  private static ChangeTarget subject(long number) {
    return new ChangeTarget(ChangeKind.KEY, Bytes.EMPTY, name(number));
  }

  private static Bytes name(long number) {
    return Bytes.utf8("name" + number);
  }

  private List<Change> read(ChangePosition from) {
    return read(ring, from);
  }

  private static List<Change> read(ChangeRing ring, ChangePosition from) {
    List<Change> changes = new ArrayList<>();
    ChangeScan walk = ring.walk(from).orElseThrow();
    while (walk.next()) {
      changes.add(walk.change());
    }
    return changes;
  }
}
