package io.raftwood.server.http;

import io.raftwood.backup.Backups;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.compare.CompareStore;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.redis.store.GroupStore;
import io.raftwood.server.http.hustdb.CacheService;
import io.raftwood.tree.TreeStore;
import io.raftwood.watch.ChangeFeed;
import java.util.function.Supplier;

/**
 * The stores behind the endpoints.
 *
 * @param records keys, hashes, sets, sorted sets
 * @param compare compares a record on two replicas
 * @param groups operations that span several slots
 * @param trees DT's trees
 * @param cache the in-memory cache
 * @param backups backup and restore of whole groups
 * @param bundles creates the bundle that carries a batch's commands
 * @param transactions on keys, hashes, sets, sorted sets and trees
 * @param changes the change feed of all records
 * @param events the event feed of Redis keys
 * @param redis keys and objects as Redis clients see them
 */
public record Stores(
    KvStore records,
    CompareStore compare,
    KvGroups groups,
    TreeStore trees,
    CacheService cache,
    Backups backups,
    Supplier<Bundle> bundles,
    Transactions transactions,
    ChangeFeed changes,
    ChangeFeed events,
    GroupStore redis) {}
