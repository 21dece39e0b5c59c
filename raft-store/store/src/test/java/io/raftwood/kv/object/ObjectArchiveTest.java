package io.raftwood.kv.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.level.Feature;
import io.raftwood.slot.SlotRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ObjectArchiveTest {
  private static final Bytes NAME = Bytes.utf8("h1");

  private final RecordArchive archive = new RecordArchive();
  private final ObjectRun source = new ObjectRun();
  private final ObjectRun target = new ObjectRun();

  private static void add(ObjectRun run, Bytes name, ObjectType type, String element) {
    run.apply(context -> {
      StoredObject object = new StoredObject(context, name);
      if (object.found().isEmpty()) {
        object.begin(type);
        object.expireAt(type == ObjectType.SET ? run.clock + 60_000 : 0);
      }
      object.put(Bytes.utf8(element), type == ObjectType.HASH ? name : Bytes.EMPTY);
      object.save();
      return object;
    });
  }

  private void fill() {
    for (int i = 0; i < 300; i++) {
      source.put(Bytes.utf8("key" + i));
      add(source, Bytes.utf8("h" + i % 20), ObjectType.HASH, "f" + i);
      add(source, Bytes.utf8("s" + i % 30), ObjectType.SET, "m" + i);
    }
  }

  private List<Bytes> items(ObjectRun run, int pageBytes) {
    List<Bytes> items = new ArrayList<>();
    Optional<Bytes> place = Optional.of(Bytes.EMPTY);
    while (place.isPresent()) {
      ArchivePage page = archive.page(run.tablet, place.get(), pageBytes);
      items.addAll(page.items());
      place = page.next();
    }
    return items;
  }

  private Landing put(RestoreRule rule, Bytes item) {
    return target.apply(context -> archive.put(context, rule, item));
  }

  @Test
  void whatIsRestoredIsEqualWhateverThePagesAndHoweverOften() {
    fill();
    List<Bytes> all = items(source, 1 << 20);
    assertThat(all).hasSize(900).hasSize((int) archive.count(source.tablet));
    assertThat(all).allMatch(item -> archive.slotOf(item, SlotRule.WHOLE_NAME) >= 0);
    for (int pageBytes : new int[] {1, 100, 3000}) {
      assertThat(items(source, pageBytes)).isEqualTo(all);
    }
    for (Bytes item : all) {
      assertThat(put(RestoreRule.RESTORE, item)).isEqualTo(Landing.WRITTEN);
    }
    assertThat(all).allMatch(item -> put(RestoreRule.RESTORE, item) == Landing.KEPT);
    assertThat(items(target, 1 << 20)).isEqualTo(all);
  }

  @Test
  void theStoredOrderHasTheSameItems() {
    fill();
    for (int pageBytes : new int[] {1, 3000}) {
      List<Bytes> items = new ArrayList<>();
      Optional<Bytes> cursor = Optional.of(Bytes.EMPTY);
      while (cursor.isPresent()) {
        ArchivePage page = archive.pageAsStored(source.tablet, cursor.get(), pageBytes);
        items.addAll(page.items());
        cursor = page.next();
      }
      assertThat(items.subList(0, 300)).noneMatch(ElementItem::isOne);
      assertThat(items).containsExactlyInAnyOrderElementsOf(items(source, 1 << 20));
    }
  }

  /** A page can be asked of a replica whose objects have changed, or are gone. */
  @Test
  void aPageGoesOnBehindWhatIsGone() {
    fill();
    List<Bytes> all = items(source, 1 << 20);
    ArchivePage first = archive.page(source.tablet, Bytes.EMPTY, 20_000);
    Bytes last = first.items().get(first.items().size() - 1);
    assertThat(ElementItem.isOne(last)).isTrue();
    ElementItem gone = ElementItem.decode(last);
    source.apply(context -> {
      new StoredObject(context, gone.object()).drop();
      return context;
    });
    List<Bytes> rest = archive.page(source.tablet, first.next().orElseThrow(), 1 << 20).items();
    assertThat(rest)
        .isEqualTo(
            all.subList(first.items().size(), all.size()).stream()
                .filter(item -> !isOf(gone.object(), item))
                .toList());
  }

  private static boolean isOf(Bytes object, Bytes item) {
    return ElementItem.isOne(item) && ElementItem.decode(item).object().equals(object);
  }

  private static Bytes item(ObjectType type, Bytes name, String element, long expiry) {
    Bytes value = type == ObjectType.SORTED_SET ? ScoreValue.of(0.5) : Bytes.EMPTY;
    return new ElementItem(type, name, 7, 9, expiry, Bytes.utf8(element), value).encode();
  }

  @Test
  void whatClientsMakeDuringARestoreStays() {
    add(target, NAME, ObjectType.HASH, "newer");
    target.put(Bytes.utf8("key"));
    for (Bytes item :
        List.of(
            item(ObjectType.HASH, NAME, "f", 0),
            item(ObjectType.SET, NAME, "m", 0),
            item(ObjectType.HASH, Bytes.utf8("key"), "f", 0))) {
      assertThat(put(RestoreRule.RESTORE, item)).isEqualTo(Landing.KEPT);
    }
    assertThat(target.find(NAME).orElseThrow().size()).isEqualTo(1);
  }

  @Test
  void anImportAddsToWhatIsThere() {
    target.put(Bytes.utf8("key"));
    Bytes item = item(ObjectType.HASH, NAME, "f", 0);
    assertThat(put(RestoreRule.IMPORT, item)).isEqualTo(Landing.WRITTEN);
    assertThat(put(RestoreRule.IMPORT, item)).isEqualTo(Landing.KEPT);
    assertThat(put(RestoreRule.OVERWRITE, item)).isEqualTo(Landing.WRITTEN);
    assertThat(put(RestoreRule.IMPORT, item(ObjectType.HASH, NAME, "g", 0)))
        .isEqualTo(Landing.WRITTEN);
    assertThat(target.find(NAME).orElseThrow().size()).isEqualTo(2);
    assertThat(put(RestoreRule.OVERWRITE, item(ObjectType.SET, NAME, "g", 0)))
        .isEqualTo(Landing.REFUSED);
    assertThat(put(RestoreRule.OVERWRITE, item(ObjectType.SET, Bytes.utf8("key"), "g", 0)))
        .isEqualTo(Landing.REFUSED);
    assertThat(put(RestoreRule.IMPORT, item(ObjectType.SET, Bytes.utf8("s"), "g", target.clock)))
        .isEqualTo(Landing.EXPIRED);
  }

  @Test
  void aKeyTakesTheNameOfAnObjectOnlyIfItIsToOverwrite() {
    add(target, NAME, ObjectType.HASH, "f");
    Bytes key = new RecordItem(RecordId.key(NAME), 1, 9, 0, Bytes.utf8("v")).encode();
    assertThat(put(RestoreRule.RESTORE, key)).isEqualTo(Landing.KEPT);
    assertThat(put(RestoreRule.IMPORT, key)).isEqualTo(Landing.REFUSED);
    assertThat(target.find(NAME)).isPresent();
    assertThat(put(RestoreRule.OVERWRITE, key)).isEqualTo(Landing.WRITTEN);
    assertThat(target.find(NAME)).isEmpty();
  }

  @Test
  void itemsKeepFormatOneByteForByte() {
    Bytes golden = GoldenFile.read("restore-1.hex").get("element-item");
    ElementItem item =
        new ElementItem(ObjectType.HASH, NAME, 7, 9, 0x44, Bytes.utf8("f"), Bytes.utf8("v1"));
    assertThat(item.encode()).isEqualTo(golden);
    assertThat(ElementItem.decode(golden)).isEqualTo(item);
    assertThat(archive.level(golden)).isEqualTo(Feature.OBJECTS.level());
    for (int length = 0; length < golden.length() - 2; length++) {
      Bytes cut = golden.slice(0, length);
      assertThatThrownBy(() -> ElementItem.decode(cut)).isInstanceOf(MalformedBytesException.class);
    }
    Bytes set = golden.slice(0, 2).concat(Bytes.of(2)).concat(golden.slice(3));
    assertThatThrownBy(() -> ElementItem.decode(set)).isInstanceOf(MalformedBytesException.class);
  }

  /** Members with a second zero would stand apart from those with the usual one. */
  @Test
  void anItemHasAScoreAsItIsStored() {
    Bytes item = item(ObjectType.SORTED_SET, NAME, "m", 0);
    Bytes start = item.slice(0, item.length() - Double.BYTES);
    long minusZero = Long.MAX_VALUE;
    long notANumber = -1;
    for (long bits : new long[] {minusZero, notANumber}) {
      Bytes other = new ByteWriter(Double.BYTES).u64(bits).toBytes();
      assertThatThrownBy(() -> ElementItem.decode(start.concat(other)))
          .isInstanceOf(MalformedBytesException.class);
    }
  }

  @Test
  void scoresSortAsTheirNumbers() {
    double[] scores = {
      Double.NEGATIVE_INFINITY, -1e300, -2, -0.5, 0, Double.MIN_VALUE, 3, 1e20, Double.MAX_VALUE
    };
    for (int i = 0; i < scores.length; i++) {
      assertThat(ScoreValue.score(ScoreValue.of(scores[i]))).isEqualTo(scores[i]);
      assertThat(i == 0 || ScoreValue.of(scores[i]).compareTo(ScoreValue.of(scores[i - 1])) > 0)
          .isTrue();
    }
    assertThat(ScoreValue.of(-0.0)).isEqualTo(ScoreValue.of(0));
  }
}
