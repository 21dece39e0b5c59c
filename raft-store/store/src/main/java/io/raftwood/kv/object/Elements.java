package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.storage.StorageCursor;
import java.util.Optional;

/** A cursor over an object's elements. Begins before the first one. */
public final class Elements implements AutoCloseable {
  private final StorageCursor rows;
  private final boolean ofSequence;

  /** Present if some elements have an expiry. */
  private final Optional<QueryClock> clock;

  Elements(StorageCursor rows, boolean ofSequence, Optional<QueryClock> clock) {
    this.clock = clock;
    this.rows = rows;
    this.ofSequence = ofSequence;
  }

  /** Goes to the next element; false if there is none. */
  public boolean next() {
    while (rows.next()) {
      if (isLive()) {
        return true;
      }
    }
    return false;
  }

  /** Like {@link #next}, but also stops at expired fields, for a caller that bounds its steps. */
  public boolean nextStored() {
    return rows.next();
  }

  /** Whether the current element has not expired. */
  public boolean isLive() {
    return clock.isEmpty() || clock.get().isLive(expiryMillis());
  }

  /** The current element's own expiry; 0 = none. */
  public long expiryMillis() {
    return clock.isEmpty() ? 0 : FieldRow.expiryMillis(rows.value());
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
    return FieldRow.value(rows.value());
  }

  @Override
  public void close() {
    rows.close();
  }
}
