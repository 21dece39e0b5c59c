package io.raftwood.server;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.raftwood.admin.NodeHealth;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.Event;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RetryKeys;
import io.raftwood.raft.SlotRule;
import io.raftwood.redis.blocking.Blocking;
import io.raftwood.redis.blocking.BlockingHost;
import io.raftwood.redis.pubsub.PubSub;
import io.raftwood.redis.store.DelegatingRedisStore;
import io.raftwood.redis.store.KeyedWrites;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.redis.store.StorePolicy;
import io.raftwood.redis.tracking.Invalidator;
import io.raftwood.redis.tracking.TrackingTable;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.client.ByteBudget;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.export.ClusterRdb;
import io.raftwood.server.gateway.RedisGateway;
import io.raftwood.server.http.HttpEndpoint;
import io.raftwood.server.member.NodeSubscriptions;
import io.raftwood.server.redis.RedisEndpoint;
import io.raftwood.server.redis.sentinel.SentinelPort;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.replica.LeaderRedisStore;
import io.raftwood.server.route.DataGroupClient;
import io.raftwood.server.route.DirectoryLocator;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.tls.TlsIdentity;
import io.raftwood.watch.EventFeed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles a node's Redis service: store, blocking calls, pub/sub, ports and HTTP gateway. */
final class NodeRedis {
  private static final Logger LOG = LoggerFactory.getLogger(NodeRedis.class);
  private static final Duration LAST_SETTLEMENT = Duration.ofSeconds(3);

  /** Time for Sentinel's events to reach their subscribers, and for those to reconnect. */
  private static final Duration CLIENTS_MOVE = Duration.ofSeconds(1);

  private final NodeReplication node;
  private final EventFeed events;
  private final Blocking blocking;
  private final PubSub pubSub;
  private final RedisEndpoint endpoint;
  private final NodeFailover failover;
  private final SentinelPort sentinel;

  private record WithBlocking(RedisStore store, Optional<Blocking> blocking)
      implements DelegatingRedisStore {}

  NodeRedis(
      ServerConfig config,
      Optional<TlsIdentity> identity,
      NodeReplication node,
      RequestRouter router,
      EventFeed events,
      HttpEndpoint http,
      NodeFailover failover) {
    this.failover = failover;
    sentinel = new SentinelPort(failover.election, config.redis().masterName());
    this.node = node;
    this.events = events;
    KvGroups groups = new ReplicatedKvGroups(new DataGroupClient(router, node.cluster));
    BlockingHost host =
        new BlockingHost(
            new DirectoryLocator(config.node().name(), node.cluster, node.board),
            node.replicas,
            router,
            groups,
            node.runtime.transport(),
            node.board::silence,
            this::follow);
    blocking = new Blocking(host, config.redis().redeliver());
    node.runtime.serve(PeerMessageKind.WAITS, blocking);
    registerMetrics();
    pubSub = pubSub(router, groups);
    RetryKeys keys = new RetryKeys(node.levels::level);
    endpoint =
        new RedisEndpoint(
            ConfigTranslation.redis(config, identity),
            http.shared(),
            store(config, router, keys, groups),
            new RedisEndpoint.Pushes(
                pubSub, invalidator(groups, http.shared().replies().account())),
            () -> router.bundle(keys),
            view(),
            node.registry);
    node.membership.alsoTick(
        () -> endpoint.context().metrics().statistics().sample(System.nanoTime()));
    endpoint.serveSync(
        new ClusterRdb(
            node.runtime.transport(),
            node.cluster::map,
            config.node().name(),
            name -> node.board.report(name, StatusBoard.FRESH).isPresent(),
            config.node().dataDir(),
            node.disk::spareBytes));
    http.serveRedis(new RedisGateway(endpoint));
  }

  private RedisStore store(
      ServerConfig config, RequestRouter router, RetryKeys keys, KvGroups groups) {
    RedisStore routed =
        new ReplicatedRedisStore(
            new KeyedWrites(router, keys),
            groups,
            new StorePolicy(
                config.redis()::mayFlush,
                config.redis().crossGroupWrites(),
                config.redis().workMax(),
                node.levels::level),
            node.cluster.crossings(),
            () ->
                !node.membership.meta().users().confirmed()
                    && node.levels.likelyLevel() >= SlotRule.PINS_LEVEL);
    return new WithBlocking(
        new LeaderRedisStore(routed, node.cluster, node.replicas), Optional.of(blocking));
  }

  private PubSub pubSub(RequestRouter router, KvGroups groups) {
    PubSub made =
        new PubSub(
            new PubSub.Node(
                node.subscriptions.self(),
                () -> NodeSubscriptions.life(node.data),
                groups,
                router,
                events,
                node.runtime.ticker()));
    node.membership.alsoTick(() -> node.subscriptions.closeIfCutOff(made));
    return made;
  }

  /** The table gets a sixth of the memory for clients, which is a sixteenth of the heap. */
  private Invalidator invalidator(KvGroups groups, ByteBudget memory) {
    TrackingTable table =
        new TrackingTable(
            memory.limit() / 6,
            bytes -> {
              if (bytes > 0) {
                memory.acquire(bytes);
              } else {
                memory.release(-bytes);
              }
            });
    return new Invalidator(table, events, groups, Invalidator.Timing.DEFAULT);
  }

  private NodeView view() {
    return new NodeView(
        failover.ready,
        failover.contact::isCutOff,
        () ->
            node.board.vitals().stream()
                .filter(NodeHealth::up)
                .map(NodeHealth::node)
                .filter(name -> !failover.election.isStopping(name))
                .collect(Collectors.toSet()),
        node.machines.expired(),
        node.levels::likelyLevel);
  }

  private void registerMetrics() {
    GaugeWithCallback.builder()
        .name("raftwood_redis_wait_bytes")
        .help("Memory for the waits of blocked clients in the groups that this node leads.")
        .callback(callback -> callback.call(blocking.waitBytes()))
        .register(node.registry);
    CounterWithCallback.builder()
        .name("raftwood_multi_slot_requests_total")
        .help("Atomic requests with keys in several slots, which a split could separate.")
        .callback(callback -> callback.call(node.cluster.crossings().total()))
        .register(node.registry);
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

  /** Opens the ports, once HTTP has started. */
  void start() throws IOException {
    endpoint.start(sentinel);
    for (RedisEndpoint.Kind kind : RedisEndpoint.Kind.values()) {
      endpoint
          .port(kind)
          .ifPresent(port -> LOG.info("port {} for {} is open", port, kind.clients()));
    }
    failover.start(endpoint, pubSub);
  }

  /** Blocks until Sentinel names another node; returns when its clients should have followed. */
  Deadline awaitSuccessor(Deadline last) {
    failover.awaitSuccessor(last);
    boolean moving =
        endpoint.clients().size() > 0
            && view().heard().get().stream()
                .anyMatch(name -> !name.equals(node.subscriptions.self()));
    return Deadline.after(moving ? CLIENTS_MOVE : Duration.ZERO);
  }

  /** Closes the ports, before HTTP stops. Blocks. */
  void stop(Duration grace) throws InterruptedException {
    endpoint.stop(grace);
    blocking.close(LAST_SETTLEMENT);
    failover.close();
  }
}
