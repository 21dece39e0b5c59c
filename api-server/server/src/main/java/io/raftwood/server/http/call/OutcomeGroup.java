package io.raftwood.server.http.call;

/** A group of endpoints that map outcomes alike; the first column of the outcome table. */
public enum OutcomeGroup {
  /** {@code get exist hget hexist sismember}. */
  READ,
  /** {@code zscore zismember}. */
  SCORE,
  /** {@code zrangebyrank}. */
  RANK,
  /** {@code zrangebyscore}. */
  RANGE,
  /** {@code put hset sadd srem zadd zrem}. */
  PUT,
  /** {@code del hdel}. */
  DEL,
  /** {@code hincrby}. */
  INCR,
  /** {@code get2 hget2 zscore2}. */
  COMPARE,
  /** {@code sismember2}. */
  COMPARE_MEMBER,
  /** {@code cache/...} that read. */
  CACHE_READ,
  /** {@code cache/...} that write. */
  CACHE_WRITE,
  /** {@code keys hkeys smembers stat stat_all file_count}. */
  PEER,
  /** {@code scan range watch redis/...}. */
  SCAN,
  /** {@code version}, {@code status.html}, {@code peer_count}, {@code get_table}. */
  INFO,
  /** {@code set_table}. */
  TABLE,
  /** {@code sync_status sync_alive}. */
  SYNC,
  /** {@code livez readyz metrics health whoami}. */
  SERVICE,
  /** {@code console/...}, {@code openapi.json}. */
  CONSOLE,
  /** {@code admin/...}. */
  ADMIN,
  /** {@code dt/...} that change trees. */
  TREE,
  /** {@code dt/...} that read trees. */
  TREE_READ,
  /** {@code batch txn redis}. */
  BATCH,
  /** A request that belongs to no endpoint. */
  NONE;

  /** Whether requests change records, so that a late one may still take effect. */
  public boolean writes() {
    return this == PUT
        || this == DEL
        || this == INCR
        || this == CACHE_WRITE
        || this == TREE
        || this == TABLE
        || this == BATCH;
  }

  /** Whether each request writes one record, and so can depend on its revision. */
  public boolean writesOneRecord() {
    return this == PUT || this == DEL || this == INCR;
  }

  /** Whether requests only read records and trees, so that they can be retried. */
  public boolean readsOnly() {
    return switch (this) {
      case READ, SCORE, RANK, RANGE, COMPARE, COMPARE_MEMBER, CACHE_READ, PEER, SCAN, TREE_READ ->
          true;
      default -> false;
    };
  }

  /** The default access level of the group's endpoints. */
  Access access() {
    if (this == NONE || this == CONSOLE) {
      return Access.FREE;
    }
    if (this == BATCH) {
      // Each command is authorized separately.
      return Access.USER;
    }
    if (this == ADMIN || this == TABLE) {
      return Access.ADMIN;
    }
    return writes() ? Access.WRITE : Access.READ;
  }

  /** Whether the endpoints are hustdb's, which catch every path that begins like theirs. */
  public boolean ofHustdb() {
    return this != SCAN
        && this != SERVICE
        && this != CONSOLE
        && this != ADMIN
        && this != BATCH
        && !ofTrees();
  }

  private boolean ofTrees() {
    return this == TREE || this == TREE_READ;
  }
}
