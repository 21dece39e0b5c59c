package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Optional;
import java.util.OptionalLong;

/** A read-only view of an existing object and its elements, without expired fields. */
public final class FoundObject {
  /** Up to this many elements are read with a bounded scan. */
  private static final int SHORT_WALK = 1000;

  /** Above all revisions, and low enough for the numbers of JSON. */
  private static final long DERIVED_REVISIONS = 1L << 52;

  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private final StorageView view;
  private final ObjectRow row;
  private final HashDetail hash;
  private final QueryClock clock;

  /** See {@link #expiredFields()}; negative until it is needed. */
  private long expiredFields = -1;

  /** The value of a field, and its own expiry; 0 = none. */
  public record Field(Bytes value, long expiryMillis) {}

  /** The object as it is at {@code clockMillis}; at 0 no field has expired. */
  FoundObject(StorageView view, ObjectRow row, long clockMillis) {
    this(view, row, new QueryClock(clockMillis, QueryClock.APPLIED_ONLY));
  }

  private FoundObject(StorageView view, ObjectRow row, QueryClock clock) {
    this.view = view;
    this.row = row;
    this.hash = HashDetail.of(row);
    this.clock = clock;
  }

  /** The object called {@code name}, unless it is absent or has expired. */
  public static Optional<FoundObject> find(QueryContext context, Bytes name) {
    if (!Feature.OBJECTS.isEnabledAt(context.level())) {
      return Optional.empty();
    }
    return Heads.find(context.view(), name)
        .filter(row -> context.clock().isLive(row.endMillis()))
        .map(row -> new FoundObject(context.view(), row, context.clock()));
  }

  public ObjectType type() {
    return row.type();
  }

  /** The number of elements: at least 1, except in a stream. */
  public long size() {
    return row.size() - expiredFields();
  }

  /** Like {@link #size}, with the expired fields; so it reads nothing. */
  public long storedSize() {
    return row.size();
  }

  /** The bytes of its elements, expired fields included, if they are counted. */
  public OptionalLong bytes() {
    return row.count().measured() ? OptionalLong.of(row.count().bytes()) : OptionalLong.empty();
  }

  /** How many fields have expired and await the purge. */
  public long expiredFields() {
    if (expiredFields < 0) {
      expiredFields = clock.isLive(hash.earliest()) ? 0 : countExpired();
    }
    return expiredFields;
  }

  private long countExpired() {
    FieldExpiries expiries = new FieldExpiries(row, hash, BranchBuffer.writeThrough());
    // The count is outdated if the next field has expired by the leader's clock.
    clock.isLive(expiries.firstAfter(view, clock.appliedMillis()));
    return expiries.countExpired(view, clock.appliedMillis());
  }

  /** Whether it is a small hash, which {@link #all} lists in the order of insertion. */
  public boolean isOrdered() {
    return hash.isOrdered();
  }

  /** The replicated time from which on it counts as absent; 0 = never. */
  public long expiryMillis() {
    return row.expiryMillis();
  }

  /**
   * The group's revision at the last write of it or one of its elements. {@code WATCH} must notice
   * a field's expiry before the purge writes, so until then it is a number derived from both.
   */
  public long modRevision() {
    long derived = (row.modRevision() + expiredFields() * GOLDEN_RATIO) & (DERIVED_REVISIONS - 1);
    return expiredFields() == 0 ? row.modRevision() : DERIVED_REVISIONS + derived;
  }

  ObjectRow row() {
    return row;
  }

  /** Where its rows are read. */
  public StorageView view() {
    return view;
  }

  /** The suffix of the row at which the elements of a list or stream begin, or of one before. */
  public Bytes floor() {
    return row.tombstones().floor();
  }

  /** The type-specific part of the object's head. */
  public Bytes detail() {
    return row.detail();
  }

  /** The key of a row of a list or stream; elements are of {@code kind} 0. */
  public Bytes rowKey(int kind, Bytes suffix) {
    return ObjectKeys.row(row.number(), kind, suffix);
  }

  /** The value of {@code element}, empty in sets; absent if the object lacks the element. */
  public Optional<Bytes> get(Bytes element) {
    return liveRow(element).map(FieldRow::value);
  }

  /** Like {@link #get}, with the expiry. */
  public Optional<Field> field(Bytes name) {
    return liveRow(name).map(live -> new Field(FieldRow.value(live), FieldRow.expiryMillis(live)));
  }

  public boolean has(Bytes element) {
    return liveRow(element).isPresent();
  }

  private Optional<Bytes> liveRow(Bytes element) {
    Optional<Bytes> stored = view.get(ObjectKeys.element(row.number(), element));
    return hash.expiring() == 0
        ? stored
        : stored.filter(field -> clock.isLive(FieldRow.expiryMillis(field)));
  }

  /** The elements from {@code place} on, 0..2^48. */
  public Elements from(long place) {
    return elements(view.scan(range(place)));
  }

  /**
   * The first elements from {@code place} on: {@code least} of them, if there are so many. What
   * follows may be missing.
   */
  public Elements first(long place, int least) {
    return hash.isDue(clock.appliedMillis())
        ? from(place)
        : elements(view.first(range(place), false, least));
  }

  private Elements elements(StorageCursor rows) {
    return new Elements(
        rows, type().isSequence(), hash.expiring() == 0 ? Optional.empty() : Optional.of(clock));
  }

  /** Lists and streams have only the place 0. */
  private KeyRange range(long place) {
    return type().isSequence() ? row.sequence() : ObjectKeys.elements(row.number(), place);
  }

  /** All elements. */
  public Elements all() {
    if (isOrdered()) {
      return elements(inOrder());
    }
    return row.size() <= SHORT_WALK ? first(0, (int) row.size()) : from(0);
  }

  /** The rows of a hash that {@link #isOrdered}. */
  StorageCursor inOrder() {
    return new InsertionOrder(view.first(range(0), false, (int) row.size()), (int) row.size());
  }
}
