package io.raftwood.change;

import io.raftwood.bytes.Bytes;

/**
 * The record or table that changed.
 *
 * @param table the hash, set, sorted set or tree; empty for keys
 * @param name the key, field, member or tree's key; empty = all of {@code table}
 * @param database the one that has it; 0 for an event, which names its own
 */
public record ChangeTarget(ChangeKind kind, Bytes table, Bytes name, int database) {
  /** As a state machine reports it, to the sink of its database. */
  public ChangeTarget(ChangeKind kind, Bytes table, Bytes name) {
    this(kind, table, name, 0);
  }

  public static ChangeTarget whole(ChangeKind kind, Bytes table) {
    return new ChangeTarget(kind, table, Bytes.EMPTY);
  }

  ChangeTarget in(int other) {
    return new ChangeTarget(kind, table, name, other);
  }

  /** See {@link Change#isFlushMarker}. */
  boolean isFlushMarker() {
    return name.isEmpty()
        && (kind == ChangeKind.OBJECT || (table.isEmpty() && kind != ChangeKind.MESSAGE));
  }
}
