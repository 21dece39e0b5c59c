package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.StorageCursor;

/** A walk over elements of an object in the order of their places. Begins before the first one. */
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

  /** Where the present element stands, 0..2^48 - 1. Others may stand there, too. */
  public long place() {
    return ObjectKeys.placeOf(rows.key());
  }

  /** The present element: a field, a member, a position, an ID. */
  public Bytes name() {
    return ofSequence ? ObjectKeys.suffixOf(rows.key()) : ObjectKeys.elementOf(rows.key());
  }

  /** What the present element has with it; empty in sets. */
  public Bytes value() {
    return FoundObject.value(rows.value());
  }

  @Override
  public void close() {
    rows.close();
  }
}
