package io.raftwood.kv.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.Command;
import io.raftwood.storage.StorageException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ObjectRowsTest {
  private static final Bytes OBJECT = Bytes.utf8("obj");
  private static final Bytes SET = Bytes.utf8("set");
  private static final Bytes FIELD = Bytes.utf8("f");
  private static final int MANY = 1000;

  private final GoldenFile golden = GoldenFile.read("rows-1.hex");
  private final ObjectRun run = new ObjectRun();

  private void write(Bytes name, ObjectType type, String element, long expiryMillis) {
    run.apply(context -> {
      StoredObject object = new StoredObject(context, name);
      if (object.found().isEmpty()) {
        object.begin(type);
      }
      object.expireAt(expiryMillis);
      object.put(Bytes.utf8(element), Bytes.utf8("v1"));
      object.save();
      return object;
    });
  }

  private void writeMany(int elements) {
    for (int i = 0; i < elements; i++) {
      write(OBJECT, ObjectType.HASH, "f" + i, run.clock + 1000);
    }
  }

  @Test
  void keepFormatOneByteForByte() {
    run.revision = 4;
    write(OBJECT, ObjectType.HASH, "f", 0);
    write(OBJECT, ObjectType.HASH, "f", run.clock + 600_000);
    write(SET, ObjectType.SET, "m", 0);
    Map<Bytes, Bytes> expected = new TreeMap<>();
    for (String name :
        List.of(
            "object-number",
            "object",
            "object-expiry",
            "object-field",
            "object-set",
            "object-member")) {
      expected.put(golden.get(name + "-key"), golden.get(name + "-row"));
    }
    expected.put(golden.get("totals-key"), golden.get("object-totals-row"));
    assertThat(run.rows()).isEqualTo(expected);
  }

  @Test
  void ofLargeObjectsAreRemovedSomeAtATime() {
    writeMany(MANY);
    run.put(OBJECT);
    assertThat(run.find(OBJECT)).isEmpty();
    ExpiryPurger purger = new ExpiryPurger();
    int steps = 0;
    while (purger.next(run.tablet, run.clock).isPresent()) {
      assertThat(run.rows()).hasSizeGreaterThan(MANY - steps * 300);
      KvResult.Purged purged = (KvResult.Purged) run.apply(new KvCommand.PurgeExpired(300));
      assertThat(purged.more()).isEqualTo(purger.next(run.tablet, run.clock).isPresent());
      steps++;
    }
    assertThat(steps).isEqualTo(4);
    assertThat(run.rows()).as("key in two orders, totals, last number").hasSize(4);
  }

  /** There are ten purges a second, and a client may replace a large object as often. */
  @Test
  void ofLargeObjectsAreRemovedAsFastAsTheyCome() {
    run.apply(context -> {
      StoredObject object = new StoredObject(context, OBJECT);
      object.begin(ObjectType.SET);
      for (int i = 0; i < 5 * MANY; i++) {
        object.put(Bytes.utf8("m" + i), Bytes.EMPTY);
      }
      object.save();
      object.drop();
      return object;
    });
    Command purge = new ExpiryPurger().next(run.tablet, run.clock).orElseThrow();
    run.apply(KvCommandCodec.decode(purge.payload()));
    assertThat(run.rows()).as("totals, last number").hasSize(2);
  }

  @Test
  void ofManySmallObjectsAreNotAllRemovedAtOnceEither() {
    for (int i = 0; i < 200; i++) {
      Bytes name = Bytes.utf8("o" + i);
      run.apply(context -> {
        StoredObject object = new StoredObject(context, name);
        object.begin(ObjectType.SET);
        for (int element = 0; element < 60; element++) {
          object.put(Bytes.utf8("m" + element), Bytes.EMPTY);
        }
        object.save();
        return object;
      });
    }
    run.apply(context -> {
      for (int i = 0; i < 200; i++) {
        new StoredObject(context, Bytes.utf8("o" + i)).drop();
      }
      return context;
    });
    assertThat(run.rows()).as("some elements, each object's purge").hasSize(2 + 34 * 60 + 34);
    run.apply(new KvCommand.PurgeExpired(10_000));
    assertThat(run.rows()).as("totals, last number").hasSize(2);
  }

  /** A member stands in the keys of its rows, and may have 2 MiB. */
  @Test
  void withLongMembersAreNotAllRemovedAtOnceEither() {
    String start = "x".repeat(1 << 20);
    for (int i = 0; i < 30; i++) {
      write(SET, ObjectType.SET, start + i, 0);
    }
    run.apply(context -> {
      new StoredObject(context, SET).drop();
      return context;
    });
    assertThat(run.rows()).as("members, purge, totals, last number").hasSize(30 - 8 + 3);
    run.apply(new KvCommand.PurgeExpired(1000));
    assertThat(run.rows()).hasSize(30 - 8 - 8 + 3);
    run.apply(new KvCommand.PurgeExpired(1000));
    run.apply(new KvCommand.PurgeExpired(1000));
    assertThat(run.rows()).as("totals, last number").hasSize(2);
  }

  /** To remove a record means to read it. */
  @Test
  void ofLongRecordsThatHaveExpiredAreNotAllRemovedAtOnceEither() {
    Bytes value = Bytes.wrap(new byte[1 << 20]);
    for (int i = 0; i < 20; i++) {
      run.apply(new KvCommand.Put(RecordId.key(Bytes.utf8("k" + i)), value, 1, 0));
    }
    run.clock += 1000;
    assertThat(run.apply(new KvCommand.PurgeExpired(1000))).isEqualTo(new KvResult.Purged(8, true));
    assertThat(run.apply(new KvCommand.PurgeExpired(1000))).isEqualTo(new KvResult.Purged(8, true));
    assertThat(run.apply(new KvCommand.PurgeExpired(1000)))
        .isEqualTo(new KvResult.Purged(4, false));
  }

  @Test
  void sayUpToWhereTheElementsAreRemoved() {
    run.plant(golden.get("dropped-key"), golden.get("dropped-row"));
    run.plant(golden.get("object-field-key"), golden.get("object-field-row"));
    Bytes next = golden.get("object-field-key").concat(Bytes.of(0));
    run.plant(next, golden.get("object-field-row"));
    run.apply(new KvCommand.PurgeExpired(1));
    assertThat(run.rows())
        .isEqualTo(
            Map.of(
                golden.get("dropped-key"),
                golden.get("dropped-begun-row"),
                next,
                golden.get("object-field-row")));
    run.apply(new KvCommand.PurgeExpired(1));
    run.apply(new KvCommand.PurgeExpired(1));
    assertThat(run.rows()).isEmpty();
  }

  @Test
  void goWithAnObjectThatHasExpired() {
    writeMany(10);
    write(SET, ObjectType.SET, "m", 0);
    run.clock += 1000;
    assertThat(run.find(OBJECT)).isEmpty();
    assertThat(run.apply(new KvCommand.PurgeExpired(5))).isEqualTo(new KvResult.Purged(1, false));
    assertThat(run.rows()).as("head, member, totals, last number").hasSize(4);
  }

  @Test
  void areAFaultInAnotherForm() {
    write(SET, ObjectType.SET, "m", 0);
    Bytes row = golden.get("object-set-row");
    for (Bytes damaged :
        List.of(
            row.slice(1),
            Bytes.of(2).concat(row.slice(1)),
            Bytes.of(1, 9).concat(row.slice(2)),
            Bytes.EMPTY)) {
      run.plant(golden.get("object-set-key"), damaged);
      assertThatThrownBy(() -> run.find(SET)).isInstanceOf(StorageException.class);
    }
  }

  @Test
  void standInNoOrderOfNamesButInThatOfPlaces() {
    writeMany(100);
    FoundObject object = run.find(OBJECT).orElseThrow();
    long half = ObjectKeys.PLACES / 2;
    int behind = 0;
    try (Elements elements = object.from(half)) {
      for (long last = half; elements.next(); last = elements.place()) {
        assertThat(elements.place()).isGreaterThanOrEqualTo(last).isLessThan(ObjectKeys.PLACES);
        assertThat(object.get(elements.name())).contains(elements.value());
        behind++;
      }
    }
    assertThat(behind).isBetween(30, 70);
    try (Elements none = object.from(ObjectKeys.PLACES)) {
      assertThat(none.next()).isFalse();
    }
    assertThat(object.has(FIELD)).isFalse();
  }
}
