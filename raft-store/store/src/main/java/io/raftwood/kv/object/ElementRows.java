package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The part of a {@link StoredObject} through which every type writes its elements. It counts their
 * bytes for the head, so each method has to be told what a row had before.
 */
final class ElementRows {
  /** What a lookup counts for against {@link io.raftwood.raft.machine.EntryBudget#peekBytes}. */
  private static final int PEEK_BYTES = 256;

  private final ApplyContext context;
  private final StoredObject object;

  /** Since the object was last saved, or its count was set. */
  private long change;

  ElementRows(ApplyContext context, StoredObject object) {
    this.context = context;
    this.object = object;
  }

  /** The bytes of an element's name and value; 0 for the other rows of an object. */
  static long bytes(ObjectType type, Bytes key, Bytes row) {
    return ObjectKeys.isElement(key)
        ? ObjectKeys.nameLength(key, type.isSequence()) + (long) FieldRow.valueLength(row)
        : 0;
  }

  private long bytes(Bytes key, Bytes row) {
    return bytes(head().type(), key, row);
  }

  private ObjectRow head() {
    return object.row().orElseThrow();
  }

  private boolean counts() {
    return Feature.BYTE_COUNTS.isEnabledAt(context.level());
  }

  /** The count of a new object. */
  ByteCount initial() {
    return counts() ? ByteCount.EMPTY : ByteCount.UNKNOWN;
  }

  /** Writes a row where there is none, or one that was {@linkplain #discount discounted}. */
  void add(Bytes key, Bytes row) {
    context.batch().put(key, row);
    change += bytes(key, row);
  }

  void put(Bytes key, Optional<Bytes> old, Bytes row) {
    change -= old.isPresent() ? bytes(key, old.get()) : 0;
    add(key, row);
  }

  void remove(Bytes key, Bytes old) {
    change -= bytes(key, old);
    removeDiscounted(key);
  }

  void removeDiscounted(Bytes key) {
    context.batch().delete(key);
  }

  /** Takes elements of so many {@code bytes} out of the count, before their rows go. */
  void discount(long bytes) {
    change -= bytes;
  }

  /** Takes all out of the count but elements of so many {@code bytes}, which measures it. */
  void discountAllBut(long bytes) {
    set(head().count().measuredAs(bytes));
  }

  /**
   * Takes {@code count} rows that the command has not read out of the count. Reading them is not
   * charged, so the log entry bounds it; beyond that bound the object is no longer measured.
   */
  void discountUnread(long count, LongFunction<Bytes> keys) {
    for (long i = 0; i < count && counts(); i++) {
      Bytes key = keys.apply(i);
      if (context.budget().peekBytes() < (count - i) * PEEK_BYTES) {
        set(head().count().restarted());
        return;
      }
      Bytes row = context.batch().peek(key).orElseThrow();
      context.budget().takePeeked(PEEK_BYTES + (long) row.length());
      change -= bytes(key, row);
    }
  }

  private void set(ByteCount count) {
    change = 0;
    if (counts()) {
      object.change(head().with(count), 0);
    }
  }

  /** {@code head} with the changes, which are then forgotten. */
  ObjectRow settle(ObjectRow head) {
    ObjectRow next = change != 0 && counts() ? head.with(head.count().plus(change)) : head;
    forget();
    return next;
  }

  void forget() {
    change = 0;
  }
}
