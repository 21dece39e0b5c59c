package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.StorageCursor;

/** A cursor over an object's elements in storage order. Begins before the first one. */
public final class Elements implements AutoCloseable {
  private final StorageCursor rows;
  private final boolean ofSequence;

  Elements(StorageCursor rows, boolean ofSequence) {
    this.rows = rows;
    this.ofSequence = ofSequence;
  }

  /** Goes to the next element; false if there is none. */
  public boolean next() {
    return rows.next();
  }

  /** The current element's hash position, 0..2^48 - 1. Not unique. */
  public long place() {
    return ObjectKeys.placeOf(rows.key());
  }

  /** The current element: a field, a member, a position, an ID. */
  public Bytes name() {
    return ofSequence ? ObjectKeys.suffixOf(rows.key()) : ObjectKeys.elementOf(rows.key());
  }

  /** The current element's value; empty in sets. */
  public Bytes value() {
    return FoundObject.value(rows.value());
  }

  @Override
  public void close() {
    rows.close();
  }
}
