package io.raftwood.storage;

import io.raftwood.bytes.Bytes;

/**
 * The key spaces of a tablet: the first byte of every key says what kind of row it is ({@code
 * docs/internals/formats}). Numbers are never reused.
 */
public enum Keyspace {
  /** The kernel's rows: position (applied index, revision, clock), format, idempotency table. */
  META(0),
  /** Key-value records: slot, key. */
  KV(1),
  /** Hash fields: slot, table, field. */
  HASH(2),
  /** Set members: slot, table, member. */
  SET(3),
  /** Sorted-set members, by member and by score. */
  SORTED_SET(4),
  /** Table catalogue and counters. */
  CATALOGUE(5),
  /** Expiry index: time, then the record's key. */
  EXPIRY(6),
  /** Trees: names, nodes, entries, properties (DT). */
  TREE(7),
  /** The cluster map (meta group only). */
  CLUSTER(8),
  /** The cache (cache groups only): names, fields, orders, figures. */
  CACHE(9),
  /** The mark of a restore in progress. */
  RESTORE(10),
  /** Key-value records in the order of their names: key. */
  KV_BY_NAME(11),
  /** Hash fields in the order of their names: table, field. */
  HASH_BY_NAME(12),
  /** Set members in the order of their names: table, member. */
  SET_BY_NAME(13),
  /** Objects of Redis' clients, without their elements: slot, name. */
  OBJECT(14),
  /** Elements of objects: number of the object, place. */
  ELEMENT(15),
  /** Texts of Lua scripts by SHA-1, and their order; libraries of functions. */
  SCRIPT(16),
  /** Databases from 1: the number, then the key that the row has in database 0. */
  DATABASE(17),
  /** Elements popped by blocking commands, kept until their clients have them. */
  RECEIPT(18),
  /** Subscriptions of Redis' clients, by node. */
  SUBSCRIPTION(19),
  /** The progress of counting or trimming for a split. */
  SWEEP(20);

  /** In {@link #RECEIPT}, the second byte of the rows that mark the keys with receipts. */
  public static final int RECEIPT_MARKS = 3;

  /** In {@link #SORTED_SET}, the byte behind the slot in the rows of members by score. */
  public static final int SORTED_SET_SCORES = 1;

  /** That byte in the rows that count them. */
  public static final int SORTED_SET_COUNTS = 2;

  private final int tag;

  Keyspace(int tag) {
    this.tag = tag;
  }

  /** The first byte of every key of this space. */
  public int tag() {
    return tag;
  }

  /** All keys of this space. */
  public KeyRange range() {
    return KeyRange.prefix(Bytes.of(tag));
  }
}
