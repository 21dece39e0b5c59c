package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A view of the groups that directs listings to one database. */
record DatabaseClient(int database, GroupClient client, KvGroups all)
    implements GroupClient, KvGroups {

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    return database == 0
        ? client.write(key, family, command, options)
        : client.write(
            key, Family.REDIS.id(), DatabaseCodec.wrap(database, family, command), options);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    if (database == 0) {
      return client.read(key, query, options);
    }
    Bytes wrapped = DatabaseCodec.wrap(database, query.family(), query.payload());
    return client.read(key, new Query(Family.REDIS.id(), wrapped), options);
  }

  @Override
  public List<Group> groups() {
    return KvGroups.holding(database, all.groups(), all.rule(), all.nextRule());
  }

  @Override
  public SlotRule rule() {
    return all.rule().in(database);
  }

  @Override
  public int slotEpoch() {
    return all.slotEpoch();
  }

  @Override
  public List<String> nodes() {
    return all.nodes();
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> query(
      String group, KvQuery query, RequestOptions options) {
    if (database == 0) {
      return all.query(group, query, options);
    }
    Group named =
        all.groups().stream().filter(one -> one.name().equals(group)).findFirst().orElseThrow();
    return read(
            named.slots().from(), new Query(Family.KV.id(), KvQueryCodec.encode(query)), options)
        .thenApply(done ->
            new Replicated<>(
                KvResultCodec.decode(done.value()), done.appliedIndex(), done.stale()));
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> queryReplica(
      String node, String group, KvQuery query, RequestOptions options) {
    throw new UnsupportedOperationException("listings of Redis ask no particular replica");
  }
}
