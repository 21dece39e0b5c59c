package io.raftwood.kv.machine;

import io.raftwood.backup.Archive;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.PageBuilder;
import io.raftwood.backup.RestoreRule;
import io.raftwood.backup.Unstored;
import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.EventName;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.object.ElementImport;
import io.raftwood.kv.object.ObjectArchive;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.SharedMark;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.OwnershipRow;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The backup archive of a group's records, by slot, then database, kind and row, and behind them
 * the elements of its objects: the same order however many groups there are. A cursor is the key of
 * the last record's row, or one of {@link ObjectArchive}, behind the prefix of its database.
 * Records that have expired are passed on like others: the restoring group applies its own clock.
 */
public final class RecordArchive implements Archive {
  /** Begins a cursor of {@link #pageAsStored} that is past the records by name; no key space. */
  private static final Bytes AFTER_NAMES = Bytes.of(0xff);

  @Override
  public int family() {
    return Family.KV.id();
  }

  @Override
  public ArchivePage page(StorageView view, Bytes after, int bytesMax) {
    return bySlot(view, after, List.of(RecordKind.values()), new PageBuilder(bytesMax));
  }

  /**
   * First the records that are stored by name, then sorted sets, objects and other databases by
   * slot.
   */
  @Override
  public ArchivePage pageAsStored(StorageView view, Bytes after, int bytesMax) {
    PageBuilder page = new PageBuilder(bytesMax);
    if (after.startsWith(AFTER_NAMES)) {
      return afterNames(view, after.slice(AFTER_NAMES.length()), page);
    }
    if (after.isEmpty() ? !isAllByName(view) : !RowKeys.BY_NAME.contains(after)) {
      return page(view, after, bytesMax);
    }
    Optional<Bytes> end =
        take(view, behind(RowKeys.BY_NAME, after), page, new ForeignRows(OwnershipRow.read(view)));
    return end.isPresent() ? page.page(end) : afterNames(view, Bytes.EMPTY, page);
  }

  private static ArchivePage afterNames(StorageView view, Bytes after, PageBuilder builder) {
    ArchivePage page = bySlot(view, after, List.of(RecordKind.SORTED_SET_MEMBER), builder);
    return new ArchivePage(page.items(), page.next().map(AFTER_NAMES::concat));
  }

  /** The move begins in the commit that allows the first row by name. */
  private static boolean isAllByName(StorageView view) {
    try (StorageCursor rows = view.scan(RowKeys.BY_NAME)) {
      return rows.next() && !RecordMove.isInProgress(view);
    }
  }

  /** {@code kinds} are those that are wanted of database 0; the others are taken whole. */
  private static ArchivePage bySlot(
      StorageView view, Bytes after, List<RecordKind> kinds, PageBuilder page) {
    int resumed = Databases.of(after);
    Bytes place = after.slice(Databases.prefix(resumed).length());
    int first = after.isEmpty() ? 0 : slotOfPlace(place);
    List<Integer> databases = Databases.used(view);
    ForeignRows foreign = new ForeignRows(OwnershipRow.read(view));
    for (int slot = first; slot < Slot.COUNT; slot++) {
      if (foreign.isExhausted()) {
        return page.page(Optional.of(RowKeys.slot(RecordKind.KEY, slot).from()));
      }
      for (int database : databases) {
        if (slot == first && database < resumed) {
          continue;
        }
        page.useHeader(DatabaseItem.header(database));
        foreign.enter(database);
        Optional<Bytes> end =
            takeSlot(
                Databases.in(database, view),
                slot,
                slot == first && database == resumed ? place : Bytes.EMPTY,
                database == 0 ? kinds : kindsIn(Databases.in(database, view)),
                page,
                foreign);
        if (end.isPresent()) {
          return page.page(end.map(Databases.prefix(database)::concat));
        }
      }
    }
    return page.page(Optional.empty());
  }

  private static List<RecordKind> kindsIn(StorageView database) {
    return Catalogue.tableRecords(database).count() > 0
        ? List.of(RecordKind.values())
        : List.of(RecordKind.KEY);
  }

  /** Adds one slot of one database to the page; returns the cursor if the page ends first. */
  private static Optional<Bytes> takeSlot(
      StorageView view,
      int slot,
      Bytes after,
      List<RecordKind> kinds,
      PageBuilder page,
      ForeignRows foreign) {
    for (RecordKind kind : kinds) {
      Optional<Bytes> end = take(view, behind(RowKeys.slot(kind, slot), after), page, foreign);
      if (end.isPresent()) {
        return end;
      }
    }
    return Catalogue.objects(view).count() > 0
        ? ObjectArchive.take(view, slot, after, page, foreign)
        : Optional.empty();
  }

  @Override
  public long count(StorageView view) {
    Ownership ownership = OwnershipRow.read(view);
    return Databases.used(view).stream()
        .map(database -> Databases.in(database, view))
        .mapToLong(rows -> Catalogue.records(rows, Catalogues.tables(rows, ownership)))
        .sum();
  }

  private static int slotOfPlace(Bytes place) {
    if (place.length() == 1 + Short.BYTES && RowKeys.keys(SlotRange.ALL).contains(place)) {
      // The beginning of a slot, where a page has ended after many foreign objects.
      return new ByteReader(place.slice(1)).u16();
    }
    try {
      return ObjectArchive.isPlace(place)
          ? ObjectArchive.slotOf(place)
          : RowKeys.recordId(place).slot();
    } catch (StorageException e) {
      throw new MalformedBytesException("a place in no records");
    }
  }

  /** Kinds are ordered by key space, so one cursor serves all kinds of its slot. */
  private static KeyRange behind(KeyRange range, Bytes place) {
    Bytes next = place.concat(Bytes.of(0));
    return place.isEmpty() || next.compareTo(range.from()) <= 0
        ? range
        : new KeyRange(next, range.to());
  }

  /** Adds the rows to the page; returns the cursor if the page ends first. */
  private static Optional<Bytes> take(
      StorageView view, KeyRange range, PageBuilder page, ForeignRows foreign) {
    if (range.isEmpty()) {
      return Optional.empty();
    }
    try (StorageCursor rows = view.scan(range)) {
      while (rows.next()) {
        if (foreign.skips(rows)) {
          if (foreign.isExhausted()) {
            return Optional.of(rows.key());
          }
          continue;
        }
        RecordId id = RowKeys.anyId(rows.key());
        RecordRow row = RecordLocation.of(view, id, rows.value());
        page.add(
            new RecordItem(id, row.version(), row.modRevision(), row.expiryMillis(), row.value())
                .encode());
        if (page.isFull()) {
          return Optional.of(rows.key());
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public int slotOf(Bytes bytes, SlotRule ofCluster) {
    DatabaseItem whole = DatabaseItem.decode(bytes);
    SlotRule rule = ofCluster.in(whole.database());
    Bytes item = whole.item();
    return ElementItem.isOne(item)
        ? rule.slotOf(ElementItem.decode(item).object())
        : RecordItem.decode(item).id().placement(rule);
  }

  @Override
  public int level(Bytes bytes) {
    DatabaseItem whole = DatabaseItem.decode(bytes);
    if (ElementItem.isOne(whole.item())) {
      return ElementItem.decode(whole.item()).type().level();
    }
    return whole.database() != 0 && RecordItem.decode(whole.item()).id().kind().inTable()
        ? Feature.HTTP_DATABASES.level()
        : FeatureLevel.FIRST;
  }

  @Override
  public boolean allows(RestoreRule rule) {
    return true;
  }

  @Override
  public Landing put(ApplyContext context, RestoreRule rule, Bytes bytes) {
    return putUnit(context, rule, List.of(bytes));
  }

  @Override
  public List<List<Bytes>> units(RestoreRule rule, List<Bytes> items) {
    return rule.isOfWholeKeys() || rule.continues()
        ? WholeKeys.of(items)
        : Archive.super.units(rule, items);
  }

  @Override
  public Landing putUnit(ApplyContext context, RestoreRule rule, List<Bytes> unit) {
    return putUnits(context, rule, List.of(unit)).getFirst();
  }

  @Override
  public List<Landing> putUnits(ApplyContext context, RestoreRule rule, List<List<Bytes>> units) {
    List<Landing> landings = new ArrayList<>(units.size());
    ElementImport elements = new ElementImport(rule);
    for (List<Bytes> unit : units) {
      DatabaseItem first = DatabaseItem.decode(unit.get(0));
      ApplyContext database = Databases.in(first.database(), context);
      if (!ElementItem.isOne(first.item())) {
        elements.save();
        landings.add(putRecord(database, rule, RecordItem.decode(first.item())));
      } else if (rule.isOfWholeKeys() || rule.continues()) {
        landings.add(putObject(database, rule, unit));
      } else {
        landings.add(putElement(database, elements, ElementItem.decode(first.item())));
      }
    }
    elements.save();
    return landings;
  }

  /** Most keys are new, and then the lookups of the name are all that a put reads. */
  @Override
  public void prefetch(ApplyContext scratch, RestoreRule rule, List<Bytes> unit) {
    DatabaseItem first = DatabaseItem.decode(unit.get(0));
    ApplyContext database = Databases.in(first.database(), scratch);
    RecordId id =
        ElementItem.isOne(first.item())
            ? RecordId.key(ElementItem.decode(first.item()).object())
            : RecordItem.decode(first.item()).id();
    if (id.kind().inTable()
        || StoredObject.stored(database, id.name()).isPresent()
        || StoredRecord.withoutValue(database, id).exists()) {
      putUnit(scratch, rule, unit);
    }
  }

  private static Landing putObject(ApplyContext database, RestoreRule rule, List<Bytes> unit) {
    List<ElementItem> elements =
        unit.stream().map(item -> ElementItem.decode(DatabaseItem.decode(item).item())).toList();
    return rule.continues()
        ? ObjectArchive.putPiece(database, rule, elements)
        : WholeKeys.put(database, rule, elements);
  }

  @Override
  public Optional<Unstored> unstored(Bytes bytes, Landing landing) {
    if (landing != Landing.REFUSED && landing != Landing.DEFERRED) {
      return Optional.empty();
    }
    DatabaseItem whole = DatabaseItem.decode(bytes);
    if (ElementItem.isOne(whole.item())) {
      long key = Unstored.ofKey(whole.database(), ElementItem.decode(whole.item()).object());
      return Optional.of(new Unstored(key, landing == Landing.DEFERRED));
    }
    RecordId id = RecordItem.decode(whole.item()).id();
    long digest =
        id.kind().inTable()
            ? Unstored.ofTable(whole.database(), id.table())
            : Unstored.ofKey(whole.database(), id.name());
    return Optional.of(new Unstored(digest, false));
  }

  @Override
  public boolean isRedisAlone(StorageView view) {
    return SharedMark.isRedisAlone(view);
  }

  @Override
  public void markShared(ApplyContext context, List<Bytes> items) {
    if (items.stream().anyMatch(item -> DatabaseItem.decode(item).database() == 0)) {
      SharedMark.set(context);
    }
  }

  private static Landing putElement(
      ApplyContext context, ElementImport elements, ElementItem element) {
    Landing landing = elements.put(context, element);
    if (landing == Landing.WRITTEN) {
      context.changes().event(EventName.RESTORE, element.type().number(), element.object());
    }
    return landing;
  }

  private static Landing putRecord(ApplyContext context, RestoreRule rule, RecordItem item) {
    StoredRecord stored = StoredRecord.withoutValue(context, item.id());
    long modRevision = rule == RestoreRule.RESTORE ? item.modRevision() : context.revision();
    RecordRow row = RecordRow.of(item.version(), modRevision, item.expiryMillis(), item.value());
    if (!row.liveAt(context.clockMillis())) {
      return Landing.EXPIRED;
    }
    boolean object = isObject(context, item, stored);
    boolean merges = rule == RestoreRule.IMPORT || rule == RestoreRule.CONTINUE;
    if (isOtherKind(context, item, stored) || object && merges) {
      return Landing.REFUSED;
    }
    if (stays(context, rule, row, stored, object)) {
      return Landing.KEPT;
    }
    stored.write(row, StoredObject::giveWay);
    stored.report(EventName.RESTORE);
    boolean existed = object || stored.liveAt(context.clockMillis()).isPresent();
    return existed && Feature.WHOLE_KEY_IMPORTS.isEnabledAt(context.level())
        ? Landing.REPLACED
        : Landing.WRITTEN;
  }

  /** Whether an object has the name of a key that is not there. */
  private static boolean isObject(ApplyContext context, RecordItem item, StoredRecord stored) {
    return item.id().kind() == RecordKind.KEY
        && !stored.exists()
        && StoredObject.find(context, item.id().name()).isPresent();
  }

  private static boolean isOtherKind(ApplyContext context, RecordItem item, StoredRecord stored) {
    if (item.id().kind() == RecordKind.KEY || stored.exists()) {
      return false;
    }
    Optional<RecordKind> kind = Catalogues.kindOf(context.asQuery(), item.id().table());
    return kind.isPresent() && kind.get() != item.id().kind();
  }

  private static boolean stays(
      ApplyContext context, RestoreRule rule, RecordRow row, StoredRecord stored, boolean object) {
    switch (rule) {
      case RESTORE:
        return object
            || stored.row().filter(there -> there.modRevision() >= row.modRevision()).isPresent();
      case KEEP:
        return object || stored.liveAt(context.clockMillis()).isPresent();
      case IMPORT:
      case CONTINUE:
        return stored
            .liveAt(context.clockMillis())
            .filter(there -> there.version() >= row.version())
            .isPresent();
      default:
        return false;
    }
  }
}
