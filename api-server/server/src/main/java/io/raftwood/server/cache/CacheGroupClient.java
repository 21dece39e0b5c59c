package io.raftwood.server.cache;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.Command;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.routing.RequestRouter;
import io.raftwood.slot.RoutingKey;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The client of the cache, whose one group owns all cache slots, in the epoch that the cluster map
 * shows at each attempt.
 */
public record CacheGroupClient(RequestRouter router, ClusterDirectory cluster)
    implements GroupClient {
  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    return router.write(
        this::group, new Command(family, options.idempotencyKey(), command), options);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    return router.read(this::group, query, options);
  }

  /** The present epoch's group. */
  public Optional<String> group() {
    return cluster.map().stream()
        .map(ClusterMap::cache)
        .flatMap(cache -> cache.groups().stream())
        .filter(group -> group.epoch() > 0)
        .map(CacheGroup::name)
        .findFirst();
  }
}
