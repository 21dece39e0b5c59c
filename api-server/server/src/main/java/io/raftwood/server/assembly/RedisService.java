package io.raftwood.server.assembly;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.RetryKeys;
import io.raftwood.redis.blocking.Blocking;
import io.raftwood.redis.blocking.BlockingHost;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.redis.pubsub.PubSub;
import io.raftwood.redis.store.CrossingCounter;
import io.raftwood.redis.store.KeyedWrites;
import io.raftwood.redis.store.LibraryRepair;
import io.raftwood.redis.store.MissingKeys;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.redis.store.StorePolicy;
import io.raftwood.redis.tracking.Invalidator;
import io.raftwood.redis.tracking.TrackingTable;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.redis.RedisEndpoint;
import io.raftwood.server.redis.RedisSettings;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.store.RedisBackend;
import io.raftwood.server.replica.LeaderReads;
import io.raftwood.server.route.DataGroupClient;
import io.raftwood.server.route.DirectoryLocator;
import java.util.Optional;
import java.util.concurrent.Executor;

/** A Redis endpoint and what is behind it: store, blocking calls, pub/sub and tracking. */
public final class RedisService {
  private final RedisHost host;
  private final KvGroups groups;
  private final Blocking blocking;
  private final PubSub pubSub;
  private final RedisEndpoint endpoint;

  /** Starts the thread for blocking calls; binds nothing. */
  public RedisService(
      RedisConfig config,
      RedisSettings settings,
      SharedContext shared,
      RedisHost host,
      NodeView view,
      PrometheusRegistry registry) {
    this.host = host;
    RequestRouter router = host.router();
    groups = new ReplicatedKvGroups(new DataGroupClient(router, host.cluster()));
    blocking = new Blocking(blockingHost(), config.redeliver());
    pubSub =
        new PubSub(
            new PubSub.Node(host.name(), host.life(), groups, router, host.events(), host.timer()));
    endpoint =
        new RedisEndpoint(
            settings,
            shared,
            backend(config, view.limits()),
            new RedisEndpoint.Pushes(pubSub, invalidator(shared.replies().account())),
            view,
            registry);
  }

  public RedisEndpoint endpoint() {
    return endpoint;
  }

  public KvGroups groups() {
    return groups;
  }

  public Blocking blocking() {
    return blocking;
  }

  public PubSub pubSub() {
    return pubSub;
  }

  /** The task that completes interrupted changes of libraries, on {@code executor}. */
  public LibraryRepair libraryRepair(Executor executor) {
    return new LibraryRepair(
        host.router(),
        groups,
        group -> host.replicas().apply(group).filter(RaftGroup::leads).isPresent(),
        executor);
  }

  private BlockingHost blockingHost() {
    return new BlockingHost(
        new DirectoryLocator(host.name(), host.cluster(), host.board()),
        group -> host.replicas().apply(group).map(RaftGroup.class::cast),
        host.router(),
        groups,
        host.transport(),
        host.board()::silence);
  }

  private RedisBackend backend(RedisConfig config, LimitGate limits) {
    RetryKeys keys = new RetryKeys();
    StorePolicy policy =
        new StorePolicy(
            config::mayFlush,
            config.crossGroupWrites(),
            config.workMax(),
            () -> host.cluster().map().filter(ClusterMap::json).isPresent());
    return new RedisBackend(
        new ReplicatedRedisStore(
            new KeyedWrites(host.router(), keys), groups, policy, host.mayLackPins(), limits),
        new LeaderReads(host.cluster(), host.replicas()),
        () -> host.router().bundle(keys),
        Optional.of(blocking),
        new CrossingCounter(groups, policy, host.cluster().crossings()),
        new MissingKeys(groups, host.events(), host.timer()),
        limits,
        policy.json());
  }

  private Invalidator invalidator(ByteBudget memory) {
    TrackingTable table = new TrackingTable(MemoryPlan.TRACKED_KEYS.bytes(), memory);
    return new Invalidator(table, host.events(), groups, host.router(), Invalidator.Timing.DEFAULT);
  }
}
