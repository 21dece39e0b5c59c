package io.raftwood.server.http;

import io.raftwood.kv.DatabaseGroupClient;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.kv.compare.CompareStore;
import io.raftwood.kv.compare.DivergenceListener;
import io.raftwood.kv.compare.ReplicatedCompareStore;
import io.raftwood.raft.GroupClient;
import io.raftwood.tree.ReplicatedTreeStore;
import io.raftwood.tree.TreeStore;

/**
 * The stores of one database.
 *
 * @param records keys, hashes, sets, sorted sets
 * @param compare compares a record on two replicas
 * @param groups operations that span several slots
 * @param trees DT's trees
 */
public record DatabaseStores(
    KvStore records, CompareStore compare, KvGroups groups, TreeStore trees) {
  /** The replicated stores of {@code database}; the other arguments serve the whole cluster. */
  public static DatabaseStores of(
      int database, GroupClient client, ReplicatedKvGroups all, DivergenceListener divergences) {
    KvGroups groups = all.in(database);
    return new DatabaseStores(
        new ReplicatedKvStore(DatabaseGroupClient.of(database, client)),
        new ReplicatedCompareStore(groups, divergences),
        groups,
        new ReplicatedTreeStore(database, client));
  }
}
