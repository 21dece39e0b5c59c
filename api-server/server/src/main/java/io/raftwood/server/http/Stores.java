package io.raftwood.server.http;

import io.raftwood.backup.Backups;
import io.raftwood.kv.KvGroups;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.redis.store.GroupStore;
import io.raftwood.server.http.hustdb.CacheService;
import io.raftwood.watch.ChangeFeed;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The stores behind the endpoints.
 *
 * @param databases makes the stores of a database
 * @param cache the in-memory cache
 * @param backups backup and restore of whole groups
 * @param bundles creates the bundle that carries a batch's commands
 * @param transactions on keys, hashes, sets, sorted sets and trees
 * @param changes the change feed of all records
 * @param events the event feed of Redis keys
 * @param redis keys and objects as Redis clients see them
 */
public record Stores(
    IntFunction<DatabaseStores> databases,
    CacheService cache,
    Backups backups,
    Supplier<Bundle> bundles,
    Transactions transactions,
    ChangeFeed changes,
    ChangeFeed events,
    GroupStore redis) {
  /** All groups, with the rule for all databases. Their queries are for database 0. */
  public KvGroups groups() {
    return databases.apply(0).groups();
  }
}
