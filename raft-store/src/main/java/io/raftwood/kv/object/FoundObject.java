package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/** A read-only view of an existing object and its elements. */
public final class FoundObject {
  /** Up to this many elements are read with a bounded scan. */
  private static final int SHORT_WALK = 1000;

  private final StorageView view;
  private final ObjectRow row;

  FoundObject(StorageView view, ObjectRow row) {
    this.view = view;
    this.row = row;
  }

  /** The object called {@code name}, unless it is absent or has expired. */
  public static Optional<FoundObject> find(QueryContext context, Bytes name) {
    if (context.level() < KvLimits.OBJECT_LEVEL) {
      return Optional.empty();
    }
    return ObjectRow.find(context.view(), name)
        .filter(row -> context.clock().isLive(row.expiryMillis()))
        .map(row -> new FoundObject(context.view(), row));
  }

  public ObjectType type() {
    return row.type();
  }

  /** The number of elements: at least 1, except in a stream. */
  public long size() {
    return row.size();
  }

  /** The replicated time from which on it counts as absent; 0 = never. */
  public long expiryMillis() {
    return row.expiryMillis();
  }

  /** The group's revision at the last write of it or one of its elements. */
  public long modRevision() {
    return row.modRevision();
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
    return view.get(ObjectKeys.element(row.number(), element)).map(FoundObject::value);
  }

  public boolean has(Bytes element) {
    return view.get(ObjectKeys.element(row.number(), element)).isPresent();
  }

  /** The elements from {@code place} on, 0..2^48. */
  public Elements from(long place) {
    return new Elements(view.scan(range(place)), type().isSequence());
  }

  /**
   * The first elements from {@code place} on: {@code least} of them, if there are so many. What
   * follows may be missing.
   */
  public Elements first(long place, int least) {
    return new Elements(view.first(range(place), false, least), type().isSequence());
  }

  /** Lists and streams have only the place 0. */
  private KeyRange range(long place) {
    return type().isSequence() ? row.sequence() : ObjectKeys.elements(row.number(), place);
  }

  /** All elements. */
  public Elements all() {
    return row.size() <= SHORT_WALK ? first(0, (int) row.size()) : from(0);
  }

  /** The value in an element's row, after the format byte. */
  static Bytes value(Bytes stored) {
    return stored.isEmpty() ? Bytes.EMPTY : stored.slice(1);
  }
}
