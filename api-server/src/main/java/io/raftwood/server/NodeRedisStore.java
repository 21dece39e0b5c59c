package io.raftwood.server;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.Event;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.KvGroups;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.redis.blocking.Blocking;
import io.raftwood.redis.blocking.BlockingHost;
import io.raftwood.redis.store.DelegatingRedisStore;
import io.raftwood.redis.store.KeyedTransactions;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.replica.LeaderRedisStore;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.watch.EventFeed;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;

/** Puts together the store of a node's Redis clients, with the node's part in blocking calls. */
record NodeRedisStore(
    ClusterDirectory cluster,
    StatusBoard board,
    ReplicaHost replicas,
    JRaftRuntime runtime,
    EventFeed events,
    IntSupplier level) {
  private record WithBlocking(RedisStore store, Optional<Blocking> blocking)
      implements DelegatingRedisStore {}

  /** Starts that part, which also serves the other nodes; {@link NodeRedis#stop} ends it. */
  RedisStore start(
      ServerConfig config, RequestRouter router, KvGroups groups, PrometheusRegistry registry) {
    BlockingHost host =
        new BlockingHost(
            new DirectoryLocator(config.node().name(), cluster, board),
            replicas,
            router,
            groups,
            runtime.transport(),
            board::silence,
            this::follow);
    Blocking blocking = new Blocking(host, config.redis().redeliver());
    runtime.serve(PeerMessageKind.WAITS, blocking);
    GaugeWithCallback.builder()
        .name("raftwood_redis_wait_bytes")
        .help("Memory for the waits of blocked clients in the groups that this node leads.")
        .callback(callback -> callback.call(blocking.waitBytes()))
        .register(registry);
    CounterWithCallback.builder()
        .name("raftwood_multi_slot_requests_total")
        .help("Atomic requests with keys in several slots, which a split could separate.")
        .callback(callback -> callback.call(cluster.crossings().total()))
        .register(registry);
    RedisStore routed =
        new ReplicatedRedisStore(
            new KeyedTransactions(router, level),
            groups,
            config.redis()::mayFlush,
            config.redis().crossGroupWrites(),
            cluster.crossings()::count);
    return new WithBlocking(new LeaderRedisStore(routed, cluster, replicas), Optional.of(blocking));
  }

  private Runnable follow(BlockingHost.Listener listener) {
    EventFeed.Following following =
        events.follow(
            Set.of(ChangeKind.OBJECT),
            new EventFeed.Listener() {
              @Override
              public void accept(String group, List<Event> changes, ChangePosition next) {
                for (Event change : changes) {
                  if (change instanceof KeyEvent event) {
                    listener.changed(group, event.database(), event.key());
                  }
                }
              }

              @Override
              public void lost(String group) {
                listener.missed();
              }
            });
    var unused = following.begun().thenRun(listener::missed);
    return following::close;
  }
}
