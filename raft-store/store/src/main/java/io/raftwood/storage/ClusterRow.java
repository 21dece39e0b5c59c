package io.raftwood.storage;

import io.raftwood.bytes.Bytes;

/**
 * The kinds of rows in {@link Keyspace#CLUSTER}, by the second byte of their keys ({@code
 * docs/internals/formats}). Numbers are never reused.
 */
public enum ClusterRow {
  MAP(0),
  /** A row for each retired incarnation. */
  RETIRED(1),
  USERS(2),
  /** The outstanding IDs for {@code set_table}. */
  TABLE_IDS(3),
  /** A row for the name of each removed node, and one for its Raft address. */
  NEXT_INDEX(4),
  /** The start of the observation, and a row for each kind of request. */
  SPLIT_GUARD(16),
  /** A row for the name of each removed node that had certificates revoked. */
  REVOCATION(28),
  DATABASE_LIMITS(109),
  BACKUP_STATUS(125);

  @SuppressWarnings("ImmutableEnumChecker") // nothing writes to its array
  private final Bytes key;

  ClusterRow(int tag) {
    key = Bytes.of(Keyspace.CLUSTER.tag(), tag);
  }

  /** The key of a single row, or the prefix of several. */
  public Bytes key() {
    return key;
  }
}
