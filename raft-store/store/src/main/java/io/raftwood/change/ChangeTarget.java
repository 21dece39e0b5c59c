package io.raftwood.change;

import io.raftwood.bytes.Bytes;

/**
 * The record or table that changed.
 *
 * @param table the hash, set, sorted set or tree; empty for keys
 * @param name the key, field, member or tree's key; empty = all of {@code table}
 */
public record ChangeTarget(ChangeKind kind, Bytes table, Bytes name) {
  public static ChangeTarget whole(ChangeKind kind, Bytes table) {
    return new ChangeTarget(kind, table, Bytes.EMPTY);
  }
}
