package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.KeyLimits;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The writer of one object within a command; also maintains the expiry index, the totals and the
 * object's number. A name is a key or an object, never both.
 *
 * <p>Changes of elements are complete with {@link #save}. An object without elements does not
 * exist, unless its type {@linkplain ObjectType#mayBeEmpty allows it}.
 */
public final class StoredObject {
  /** For {@link #overwrite}: there is no such element yet. */
  public static final int ABSENT = -1;

  /** Objects up to this size are removed at once if the budget allows; others by a purge. */
  private static final int REMOVED_AT_ONCE = 64;

  private final ApplyContext context;
  private final StorageBatch batch;
  private final Bytes name;
  private final BranchBuffer branches;
  private final ElementRows elements;
  private final StoredHash hash;

  /** The head as it stands in the batch, expired or not. */
  private Optional<ObjectRow> stored;

  /** The object with the changes of this command. */
  private Optional<ObjectRow> present;

  /** How many elements were removed, or got another score, since the last {@link #save}. */
  private long removals;

  /** The object {@code name} as it is for the command of {@code context}. */
  public StoredObject(ApplyContext context, Bytes name) {
    this(context, name, hasAny(context) ? Heads.find(context.batch(), name) : Optional.empty());
  }

  private StoredObject(ApplyContext context, Bytes name, Optional<ObjectRow> stored) {
    this.context = context;
    this.batch = context.batch();
    this.name = name;
    // Below that level, all replicas must charge a transaction one branch read per member.
    this.branches =
        Feature.METERED_WORK.isEnabledAt(context.level())
            ? BranchBuffer.writeBack()
            : BranchBuffer.writeThrough();
    this.elements = new ElementRows(context, this);
    this.hash = new StoredHash(context, this, branches);
    this.stored = stored;
    this.present = stored.filter(row -> row.liveAt(context.clockMillis()));
  }

  /** Whether the group has objects. It costs no read that a new key does not need anyway. */
  private static boolean hasAny(ApplyContext context) {
    return Catalogue.objects(context.batch()).count() > 0;
  }

  /** Drops any object called {@code name}, because a key of that name is being created. */
  public static void giveWay(ApplyContext context, Bytes name) {
    stored(context, name).ifPresent(StoredObject::dropForGood);
  }

  /** The key of the row that a write to the object {@code name} replaces. */
  public static Bytes row(Bytes name) {
    return ObjectKeys.head(name);
  }

  /** The object {@code name}, if there is one for the command of {@code context}. */
  public static Optional<StoredObject> find(ApplyContext context, Bytes name) {
    return stored(context, name).filter(object -> object.present.isPresent());
  }

  /** The object {@code name}, expired or not. */
  public static Optional<StoredObject> stored(ApplyContext context, Bytes name) {
    if (!hasAny(context)) {
      return Optional.empty();
    }
    Catalogue.chargeRepeat(context.batch());
    return Heads.find(context.batch(), name)
        .map(row -> new StoredObject(context, name, Optional.of(row)));
  }

  /** The object's current state; empty if absent or expired. */
  public Optional<FoundObject> found() {
    return present.map(row -> new FoundObject(batch, row, context.clockMillis()));
  }

  ElementRows elements() {
    return elements;
  }

  /** {@link #found} as a row. */
  Optional<ObjectRow> row() {
    return present;
  }

  /** Replaces the head after a change that has left {@code removed} tombstones. */
  void change(ObjectRow next, int removed) {
    present = Optional.of(next);
    removals += removed;
  }

  /** Makes it an empty object that never expires, in the place of whatever has its name. */
  public void begin(ObjectType type) {
    begin(type, context.revision());
  }

  /** Like {@link #begin(ObjectType)}, but also prevents the return of popped elements. */
  public void replace(ObjectType type) {
    PoppedKeys.forget(context, name);
    begin(type);
  }

  /** Leaves all elements of the object, which exists, to a purge. It keeps its type and expiry. */
  public void empty() {
    ObjectRow old = present.orElseThrow();
    begin(old.type(), old.created());
    expireAt(old.expiryMillis());
  }

  void begin(ObjectType type, long created) {
    removeRowsOfName();
    Bytes detail = HashDetail.initial(type, context.level());
    long number = Heads.nextNumber(batch);
    present =
        Optional.of(
            new ObjectRow(
                type, number, created, 0, 0, 0, Tombstones.NONE, detail, elements.initial()));
  }

  /**
   * Removes whatever has its name, a key too; returns whether that was a key that has not expired.
   */
  public boolean clearName() {
    PoppedKeys.forget(context, name);
    return removeRowsOfName();
  }

  private boolean removeRowsOfName() {
    drop();
    StoredRecord key = StoredRecord.withoutValue(context, RecordId.key(name));
    if (key.exists()) {
      key.remove();
    }
    return key.liveAt(context.clockMillis()).isPresent();
  }

  /**
   * Writes an element of the object, which exists.
   *
   * @param value the element's value; empty in sets, a {@link ScoreValue} in sorted ones
   * @return whether the element is new
   */
  public boolean put(Bytes element, Bytes value) {
    return put(element, value, 0);
  }

  /**
   * Like {@link #put(Bytes, Bytes)}; a hash's field gets an expiry in the future, or 0 for none.
   */
  public boolean put(Bytes element, Bytes value, long expiryMillis) {
    return switch (present.orElseThrow().type()) {
      case HASH -> hash.put(element, value, expiryMillis);
      case SET, SORTED_SET -> members().put(element, value);
      case LIST, STREAM, JSON, BLOOM ->
          throw new IllegalStateException("its elements have no names");
    };
  }

  /** Removes an element of the object, which exists; returns whether there was one. */
  public boolean remove(Bytes element) {
    return switch (present.orElseThrow().type()) {
      case HASH -> hash.remove(element);
      case SET, SORTED_SET -> members().remove(element);
      case LIST, STREAM, JSON, BLOOM ->
          throw new IllegalStateException("its elements have no names");
    };
  }

  /** Writes an element of a document or filter, whose value had {@code oldLength}, unread. */
  public void overwrite(Bytes element, int oldLength, Bytes value) {
    ObjectRow row = present.orElseThrow();
    if (oldLength == ABSENT) {
      present = Optional.of(row.plus(1));
    } else {
      elements.discount((long) element.length() + oldLength);
    }
    elements.add(ObjectKeys.element(row.number(), element), FieldRow.encode(0, 0, value));
  }

  /** Replaces the {@link FoundObject#detail} of the object, which exists. */
  public void describe(Bytes detail) {
    present = Optional.of(present.orElseThrow().withDetail(detail));
  }

  /** The members of the object, which exists and is a set or sorted set. */
  public StoredMembers members() {
    return new StoredMembers(context, this, branches);
  }

  /** Removes expired fields of the object, which exists, while {@code budget} lasts, and saves. */
  public void purgeFields(PurgeBudget budget) {
    ObjectRow row = present.orElseThrow();
    if (HashDetail.of(row).isDue(context.clockMillis())) {
      save(hash.purge(budget) ? context.revision() : row.modRevision());
    }
  }

  /**
   * Notes what the rows of a list or stream, which exists, are like now.
   *
   * @param floor see {@link FoundObject#floor}
   * @param detail see {@link FoundObject#detail}
   */
  public void reshape(long size, Bytes floor, Bytes detail) {
    present = Optional.of(present.orElseThrow().reshaped(size, floor, detail));
  }

  /** Sets from when on the object, which exists, counts as absent; 0 = never. */
  public void expireAt(long expiryMillis) {
    context.budget().notePurgeable(expiryMillis == 0 ? 0 : 1);
    present = Optional.of(present.orElseThrow().until(expiryMillis));
  }

  /** Completes the changes of this command. */
  public void save() {
    save(context.revision());
  }

  /** Saves and reports {@code event}, then {@code del} if the object has become empty. */
  public void save(EventName event) {
    int type = present.orElseThrow().type().number();
    save();
    context.changes().event(event, type, name);
    if (present.isEmpty()) {
      context.changes().event(EventName.DEL, type, name);
    }
  }

  /** Reports {@code event} of the object, which exists. */
  public void report(EventName event) {
    context.changes().event(event, present.orElseThrow().type().number(), name);
  }

  void save(long modRevision) {
    branches.flush(batch);
    if (present.isPresent() && hash.settle()) {
      removeElements(present.get());
      present = Optional.empty();
    }
    if (present.filter(row -> row.size() > 0 || row.type().mayBeEmpty()).isEmpty()) {
      forget();
      return;
    }
    ObjectRow next = elements.settle(present.get()).written(modRevision);
    if (removals > 0 && Feature.TOMBSTONE_BOUNDS.isEnabledAt(context.level())) {
      next = new ObjectCompaction(batch, context.budget()).after(next, removals);
    }
    removals = 0;
    Catalogue.Objects after = next.figures(name);
    Catalogue.Objects change =
        after.minus(stored.map(row -> row.figures(name)).orElse(Catalogue.Objects.NONE));
    context.limits().check(after.bytes() - change.bytes(), after.bytes());
    Catalogues.changeObjects(context, name, change);
    // Any object may be dropped later, and an element has up to two rows.
    context.budget().notePurgeable(2 * Math.max(0, change.elements()));
    indexExpiry(next);
    Heads.put(batch, name, next);
    stored = Optional.of(next);
    present = stored;
  }

  /** Removes the object, expired or not, if there is one. */
  public void drop() {
    Optional<ObjectRow> old = stored;
    forget();
    old.ifPresent(this::removeElements);
  }

  /** Like {@link #drop}, but also prevents the return of popped elements. */
  public void dropForGood() {
    if (stored.isPresent()) {
      PoppedKeys.forget(context, name);
    }
    drop();
  }

  /** Does not wait for a purge to remove an object that has expired. */
  public void dropIfExpired() {
    if (present.isEmpty()) {
      drop();
    }
  }

  /** Removes the head, but not the elements. */
  private void forget() {
    if (stored.isPresent()) {
      Catalogues.changeObjects(
          context, name, Catalogue.Objects.NONE.minus(stored.get().figures(name)));
      forgetExpiry();
      Heads.delete(batch, name);
      if (!stored.get().liveAt(context.clockMillis())) {
        PoppedKeys.forget(context, name);
        reportEnd(stored.get());
      }
    }
    elements.forget();
    stored = Optional.empty();
    present = Optional.empty();
  }

  /** Whether it is a hash whose last field expires before the hash itself would. */
  public boolean endsByFields() {
    return stored.filter(row -> row.endMillis() != row.expiryMillis()).isPresent();
  }

  private void reportEnd(ObjectRow row) {
    boolean byFields = endsByFields();
    if (byFields) {
      context.budget().noteExpiredFields(row.size());
      context.changes().event(EventName.HEXPIRED, row.type().number(), name);
    }
    context
        .changes()
        .event(byFields ? EventName.DEL : EventName.EXPIRED, row.type().number(), name);
  }

  private void indexExpiry(ObjectRow next) {
    if (Feature.FEWER_LOOKUPS.isEnabledAt(context.level())
        && stored.isPresent()
        && stored.get().expiryMillis() == next.expiryMillis()
        && stored.get().dueMillis() == next.dueMillis()) {
      return;
    }
    forgetExpiry();
    if (next.dueMillis() != 0) {
      batch.put(
          RowKeys.expiry(next.dueMillis(), row(name)),
          next.expiryMillis() == 0 ? ObjectKeys.ONLY_FIELDS_EXPIRE : Bytes.EMPTY);
    }
  }

  private void forgetExpiry() {
    if (stored.isPresent() && stored.get().dueMillis() != 0) {
      batch.delete(RowKeys.expiry(stored.get().dueMillis(), row(name)));
    }
  }

  /** If it has more than its elements, its size does not tell how many rows it has. */
  private void removeElements(ObjectRow row) {
    boolean few = row.size() <= REMOVED_AT_ONCE && !row.type().mayBeEmpty();
    if (!few || !context.budget().takeRemoved(row.size()) || !removeRows(row)) {
      ObjectPurge.ask(batch, row);
    }
  }

  /** Removes an object's rows while the budget lasts; returns whether it removed all. */
  private boolean removeRows(ObjectRow row) {
    try (StorageCursor rows = batch.scan(row.rows())) {
      while (rows.next()) {
        if (!context
            .budget()
            .takeRemovedBytes(rows.key().length() + (long) rows.value().length())) {
          return false;
        }
        batch.delete(rows.key());
      }
    }
    return true;
  }

  /**
   * Makes it a copy of {@code from}, row by row, which may be of another database.
   *
   * @param copied is given the key and the value of each row before anything is changed
   */
  public void copy(FoundObject from, BiConsumer<Bytes, Bytes> copied) {
    List<Map.Entry<Bytes, Bytes>> rows = new ArrayList<>();
    try (StorageCursor cursor = from.view().scan(from.row().rows())) {
      while (cursor.next()) {
        copied.accept(cursor.key(), cursor.value());
        rows.add(Map.entry(cursor.key(), cursor.value()));
      }
    }
    replace(from.type());
    long number = present.orElseThrow().number();
    // An emptied stream may still have the dead row of the highest ID.
    BiConsumer<Bytes, Bytes> put = from.size() == 0 ? batch::put : elements::add;
    rows.forEach(row -> put.accept(ObjectKeys.renumbered(row.getKey(), number), row.getValue()));
    reshape(from.size(), from.floor(), from.detail());
    expireAt(from.expiryMillis());
    save();
  }

  /** Gives the object, which exists, the name {@code to}, in the place of whatever has that. */
  public void rename(Bytes to) {
    StoredObject target = new StoredObject(context.with(KeyLimits.NONE), to);
    target.clearName();
    PoppedKeys.forget(context, name);
    Optional<ObjectRow> moved = present;
    forget();
    target.present = moved;
    target.save();
    // The elements are not new, and writers would be held back until as many are purged.
    context.budget().notePurgeable(-2 * moved.map(ObjectRow::size).orElse(0L));
  }
}
