package io.raftwood.kv.object;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.PageBuilder;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of {@link io.raftwood.kv.machine.RecordArchive} that is about objects. A cursor has the
 * name of an object and of its last element that was taken: numbers differ from group to group. In
 * an ordered hash it has an empty name, then the name of the hash and the serial of its last field.
 * Pure functions.
 */
public final class ObjectArchive {
  private static final int SLOT_AT = 1;

  private ObjectArchive() {}

  /** Whether {@code place} is a cursor among objects. */
  public static boolean isPlace(Bytes place) {
    return place.length() > SLOT_AT + Short.BYTES && place.at(0) == Keyspace.OBJECT.tag();
  }

  /** The slot of a place. */
  public static int slotOf(Bytes place) {
    return new ByteReader(place.slice(SLOT_AT)).u16();
  }

  private static Bytes place(int slot, FoundObject found, Bytes object, Bytes element) {
    ByteWriter place =
        new ByteWriter(8 + object.length() + element.length()).u8(Keyspace.OBJECT.tag()).u16(slot);
    if (found.isOrdered()) {
      place.sized(Bytes.EMPTY);
    }
    return place.sized(object).raw(element).toBytes();
  }

  /** Adds a slot's objects to the page; returns the cursor if the page ends first. */
  public static Optional<Bytes> take(
      StorageView view, int slot, Bytes after, PageBuilder page, ForeignRows foreign) {
    KeyRange heads = ObjectKeys.heads(new SlotRange(slot, slot + 1));
    if (!isPlace(after)) {
      return takeObjects(view, slot, heads, page, foreign);
    }
    ByteReader place = new ByteReader(after.slice(SLOT_AT + Short.BYTES));
    Bytes first = place.sized();
    boolean ordered = first.isEmpty();
    Bytes object = ordered ? place.sized() : first;
    Optional<Bytes> end =
        foreign.hasObject(object)
            ? Optional.empty()
            : takeRest(view, slot, object, ordered, place.rest(), page);
    Bytes next = ObjectKeys.head(object).concat(Bytes.of(0));
    return end.isPresent()
        ? end
        : takeObjects(view, slot, new KeyRange(next, heads.to()), page, foreign);
  }

  /** Adds the elements after {@code last} of an object, which may be gone. */
  private static Optional<Bytes> takeRest(
      StorageView view, int slot, Bytes object, boolean ordered, Bytes last, PageBuilder page) {
    Optional<ObjectRow> row = Heads.find(view, object);
    if (row.isEmpty()) {
      return Optional.empty();
    }
    FoundObject found = new FoundObject(view, row.get(), 0);
    // An export resumes in a later view. If the order is another by then, the object begins again.
    Optional<Bytes> after = found.isOrdered() == ordered ? Optional.of(last) : Optional.empty();
    return takeObject(found, object, after, page).map(end -> place(slot, found, object, end));
  }

  private static Optional<Bytes> takeObjects(
      StorageView view, int slot, KeyRange heads, PageBuilder page, ForeignRows foreign) {
    try (StorageCursor cursor = view.scan(heads)) {
      while (cursor.next()) {
        if (foreign.skips(cursor)) {
          continue;
        }
        FoundObject found = new FoundObject(view, ObjectRow.decode(cursor.value()), 0);
        Bytes object = ObjectKeys.name(cursor.key());
        Optional<Bytes> end = takeObject(found, object, Optional.empty(), page);
        if (end.isPresent()) {
          return Optional.of(place(slot, found, object, end.get()));
        }
      }
    }
    return Optional.empty();
  }

  /** Adds the elements after {@code last}; returns the last one added if the page ends first. */
  private static Optional<Bytes> takeObject(
      FoundObject found, Bytes object, Optional<Bytes> last, PageBuilder page) {
    return switch (found.type()) {
      case LIST -> ListArchive.take(new FoundList(found), object, last, page);
      case STREAM -> StreamArchive.take(found, object, last, page);
      case BLOOM ->
          takeElements(found, object, last.flatMap(at -> BloomArchive.element(found, at)), page)
              .map(element -> BloomArchive.place(found, element));
      case HASH, SET, SORTED_SET, JSON ->
          found.isOrdered()
              ? takeInOrder(found, object, last, page)
              : takeElements(found, object, last, page);
    };
  }

  /** Items carry no serial: a restore inserts them in the order in which they come. */
  private static Optional<Bytes> takeInOrder(
      FoundObject hash, Bytes object, Optional<Bytes> last, PageBuilder page) {
    long taken = last.map(serial -> new ByteReader(serial).u64()).orElse(0L);
    try (StorageCursor fields = hash.inOrder()) {
      while (fields.next()) {
        long serial = FieldRow.serial(fields.value());
        if (serial > taken) {
          page.add(item(hash.row(), object, fields));
        }
        if (page.isFull()) {
          return Optional.of(new ByteWriter(Long.BYTES).u64(serial).toBytes());
        }
      }
    }
    return Optional.empty();
  }

  private static Bytes item(ObjectRow head, Bytes object, StorageCursor rows) {
    Bytes row = rows.value();
    return new ElementItem(
            head.type(),
            object,
            head.created(),
            head.modRevision(),
            head.expiryMillis(),
            ObjectKeys.elementOf(rows.key()),
            head.type() == ObjectType.BLOOM
                ? BloomArchive.value(head.detail(), FieldRow.value(row))
                : FieldRow.value(row),
            FieldRow.expiryMillis(row))
        .encode();
  }

  private static Optional<Bytes> takeElements(
      FoundObject found, Bytes object, Optional<Bytes> last, PageBuilder page) {
    ObjectRow row = found.row();
    KeyRange all = ObjectKeys.elements(row.number(), 0);
    Bytes from =
        last.map(element -> ObjectKeys.element(row.number(), element).concat(Bytes.of(0)))
            .orElse(all.from());
    try (StorageCursor cursor = found.view().scan(new KeyRange(from, all.to()))) {
      while (cursor.next()) {
        page.add(item(row, object, cursor));
        if (page.isFull()) {
          return Optional.of(ObjectKeys.elementOf(cursor.key()));
        }
      }
    }
    return Optional.empty();
  }

  /** Puts adjacent elements of one object by a rule that continues keys. */
  public static Landing putPiece(ApplyContext context, RestoreRule rule, List<ElementItem> piece) {
    ElementItem first = piece.get(0);
    StoredObject before = new StoredObject(context, first.object());
    if (first.type() == ObjectType.STREAM
        && before.row().filter(row -> row.type() == ObjectType.STREAM).isPresent()
        && StreamArchive.mustWait(new StoredStream(context, before), first)) {
      return Landing.DEFERRED;
    }
    Set<Landing> landed = EnumSet.noneOf(Landing.class);
    ElementImport elements = new ElementImport(rule);
    piece.forEach(item -> landed.add(elements.put(context, item)));
    elements.save();
    StoredObject after = new StoredObject(context, first.object());
    // A client may have begun the key anew. An expiry that a client has set stays.
    boolean lacksExpiry =
        (landed.contains(Landing.WRITTEN) || landed.contains(Landing.KEPT))
            && first.expiryMillis() > context.clockMillis()
            && after.row().filter(row -> row.expiryMillis() == 0).isPresent();
    if (lacksExpiry) {
      after.expireAt(first.expiryMillis());
      after.save();
    }
    if (lacksExpiry || landed.contains(Landing.WRITTEN)) {
      after.report(EventName.RESTORE);
    }
    return Stream.of(Landing.REFUSED, Landing.WRITTEN, Landing.KEPT)
        .filter(landed::contains)
        .findFirst()
        .orElse(Landing.EXPIRED);
  }
}
