package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import java.util.Optional;

/**
 * One change of one record, or of a whole tree or cached hash.
 *
 * @param type what has happened
 * @param kind what has changed
 * @param table the hash, set, sorted set or tree; empty for keys
 * @param name the key, field, member or tree's key; empty if all of {@code table} has changed: it
 *     was dropped, or a restore has brought it back
 * @param version the record's version after a put, before a removal; of a tree's entry the group's
 *     revision at its last write; 0 in the cache, and for a whole table
 * @param value as clients read it; empty after a removal, of a set's member, and if {@link
 *     #valueApart}
 * @param valueBytes the value's size
 * @param expiryMillis in the group's time, milliseconds since 1970; 0 = never
 * @param timeMillis the group's time at the change
 * @param next the position after this change, from which a reader resumes
 * @param more whether a later change for the same reader belongs to the same command or transaction
 */
public record Change(
    ChangeType type,
    ChangeKind kind,
    Bytes table,
    Bytes name,
    long version,
    Optional<Bytes> value,
    int valueBytes,
    long expiryMillis,
    long timeMillis,
    ChangePosition next,
    boolean more) {
  /** Larger values are not stored with the change. */
  public static final int VALUE_BYTES_MAX = 64 << 10;

  public Change withValue(Optional<Bytes> other) {
    return new Change(
        type, kind, table, name, version, other, valueBytes, expiryMillis, timeMillis, next, more);
  }

  public Change withMore(boolean other) {
    return new Change(
        type, kind, table, name, version, value, valueBytes, expiryMillis, timeMillis, next, other);
  }

  /** Whether the value is too large to be included, and must be read from the record. */
  public boolean valueApart() {
    return ChangeLayout.kept(kind, valueBytes) < valueBytes;
  }

  /**
   * Whether all of this kind has left the group's part of a database, in any table. A flush does
   * not report each of many records, and a new slot rule sends their next changes to another group.
   */
  public boolean isFlushMarker() {
    return whole() && new ChangeTarget(kind, table, name).isFlushMarker();
  }

  /** Whether all of {@link #table} has changed. */
  public boolean whole() {
    return name.isEmpty();
  }
}
