package io.raftwood.change;

import io.raftwood.bytes.Bytes;

/**
 * What a change is about.
 *
 * @param table the hash, set, sorted set or tree; empty for keys
 * @param name the key, field, member or tree's key; empty = all of {@code table}
 */
public record ChangeTarget(ChangeKind kind, Bytes table, Bytes name) {
  /** All of {@code table}. */
  public static ChangeTarget whole(ChangeKind kind, Bytes table) {
    return new ChangeTarget(kind, table, Bytes.EMPTY);
  }
}
