package io.raftwood.raft;

/**
 * The families of commands and queries: the ID in each says which state machine gets it ({@code
 * docs/internals/formats}). Numbers are never reused. 0 and those from 252 on are the kernel's own,
 * and have no state machine.
 */
public enum Family {
  KERNEL(0),
  KV(1),
  CACHE(2),
  CLUSTER(3),
  TREE(4),
  RESTORE(5),
  REDIS(6),
  SUBSCRIPTION(8),
  SWEEP(9),
  SPLIT_GUARD(10),
  /** As a query, a flush asks whether it would be refused. */
  FLUSH(11),
  DATABASE_LIMIT(13),
  EVICTION(14),
  MEASUREMENT(15),
  BACKUP_STATUS(19),
  KEY_LIMIT(20),

  /** {@link #KV} in a database other than 0. */
  DATABASE_KV(21),

  /** {@link #TREE} in a database other than 0. */
  DATABASE_TREE(22),
  WATCH_MARK(25),
  IF_CACHED(252),
  STAMP(253),
  TRANSACTION(254),
  BUNDLE(255);

  private final int id;

  Family(int id) {
    this.id = id;
  }

  public int id() {
    return id;
  }

  /** Whether {@code id} is the family of records or of trees, in any database. */
  public static boolean isOfRecordsOrTrees(int id) {
    return id == KV.id || id == TREE.id || id == DATABASE_KV.id || id == DATABASE_TREE.id;
  }
}
