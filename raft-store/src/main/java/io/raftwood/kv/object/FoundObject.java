package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/** An object that exists, and its elements as its view shows them. */
public final class FoundObject {
  /** So many elements are a short walk. */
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

  /** What it is. */
  public ObjectType type() {
    return row.type();
  }

  /** How many elements it has, from 1; a stream may have none. */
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

  /** What only its type knows of in its head. */
  public Bytes detail() {
    return row.detail();
  }

  /** The key of a row of a list or stream; elements are of {@code kind} 0. */
  public Bytes rowKey(int kind, Bytes suffix) {
    return ObjectKeys.row(row.number(), kind, suffix);
  }

  /** What {@code element} has with it, nothing in sets; absent if it is none of the object's. */
  public Optional<Bytes> get(Bytes element) {
    return view.get(ObjectKeys.element(row.number(), element)).map(FoundObject::value);
  }

  /** Whether {@code element} is one of the object's. */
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

  /** What stands in the row of an element. Behind the format is what belongs to it. */
  static Bytes value(Bytes stored) {
    return stored.isEmpty() ? Bytes.EMPTY : stored.slice(1);
  }
}
