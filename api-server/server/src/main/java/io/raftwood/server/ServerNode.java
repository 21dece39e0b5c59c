package io.raftwood.server;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.HealthCheck;
import io.raftwood.backup.BackupViews;
import io.raftwood.backup.Backups;
import io.raftwood.backup.ReplicatedRestoreStore;
import io.raftwood.backup.WriteHolds;
import io.raftwood.cache.ReplicatedCacheStore;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.membership.control.ControlLoops;
import io.raftwood.membership.growth.GuardClient;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Deadline;
import io.raftwood.redis.store.LibraryRestores;
import io.raftwood.redis.store.LibrarySpread;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.admin.DivergenceAlarms;
import io.raftwood.server.admin.NodeMetrics;
import io.raftwood.server.admin.ProcessControls;
import io.raftwood.server.cache.CacheGroupClient;
import io.raftwood.server.cache.CacheLag;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.eviction.LimitedClient;
import io.raftwood.server.eviction.NodeEviction;
import io.raftwood.server.export.ViewService;
import io.raftwood.server.history.NodeHistory;
import io.raftwood.server.history.Replays;
import io.raftwood.server.http.HttpEndpoint;
import io.raftwood.server.http.Stores;
import io.raftwood.server.http.hustdb.CacheService;
import io.raftwood.server.member.Fence;
import io.raftwood.server.member.SnapshotEntries;
import io.raftwood.server.member.StandbyProgress;
import io.raftwood.server.replica.GroupMachines;
import io.raftwood.server.replica.LeadershipHandover;
import io.raftwood.server.replica.NodeExits;
import io.raftwood.server.replica.NodeSeeds;
import io.raftwood.server.route.DataGroupClient;
import io.raftwood.server.route.RestoreGroupClient;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.server.settings.StartFailedException;
import io.raftwood.server.warmup.WarmUp;
import io.raftwood.storage.DiskReads;
import io.raftwood.tls.TlsIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node: everything that runs in a process, made and started in order, stopped in reverse.
 *
 * <p>Order of the start: data directory (identity, lock), storage, Raft port, HTTP port (serves
 * {@code /livez}, not ready yet), handshake with the other nodes, replicas. The warm-up runs while
 * those catch up; in a new cluster it follows the founding.
 */
public final class ServerNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServerNode.class);

  public static final String TABLETS = "tablets";

  public static final String RAFT = "raft";

  /** The entries of a node's data directory besides its identity. */
  public static final List<String> STATE_ENTRIES = List.of(TABLETS, RAFT, NodeSeeds.DIRECTORY);

  private static final Duration DRAIN_TIME = Duration.ofSeconds(10);

  /** With {@link #DRAIN_TIME}, this leaves time to settle receipts before the process must end. */
  private static final Duration HANDOVER_TIME = Duration.ofSeconds(15);

  private final NodeReplication node;
  private final WarmUp warmUp;
  private final GuardClient guard;
  private final NodeEviction eviction;
  private final LeadershipHandover handover;
  private final NodeFeeds feeds;
  private final BackupViews backups;
  private final NodeHistory archives;
  private final HttpEndpoint http;
  private final NodeFailover failover;
  private final NodeRedis redis;
  private final Duration drainDelay;
  private final ControlLoops loops;
  private final Fence fence;

  /** What a member does twice a second, besides its control loops. */
  private final List<Runnable> periodic;

  /**
   * Opens what the node needs; nothing is served yet.
   *
   * @throws StartFailedException when a port or the storage cannot be used
   * @throws io.raftwood.membership.join.DataDirectoryException when the data directory cannot be
   *     used
   */
  ServerNode(LoadedConfig loaded, NodeExits endings) {
    ServerConfig config = loaded.config();
    Optional<TlsIdentity> identity = ConfigTranslation.identity(config.tls());
    node = new NodeReplication(loaded, identity, endings);
    fence = new Fence(node.data, node.runtime, endings);
    warmUp = new WarmUp(config, node.runtime);
    drainDelay = config.node().drainDelay();
    RequestRouter router = node.route(config, warmUp);
    feeds =
        NodeFeeds.start(
            config, node.cluster, node.board, node.runtime, node.replicas, node.longQueries);
    feeds.records().onWatch(node.demand::noteWatcher);
    feeds.objects().onWatch(node.demand::noteWatcher);
    guard = node.guard(router);
    eviction = new NodeEviction(config, node.cluster, node.replicas, node.runtime);
    loops = node.loops(config, router, guard);
    new ComponentMetrics(node, router, eviction, feeds).register();
    backups = new NodeBackups(node.replicas, node.cluster).views(node.registry);
    Replays replays = new Replays(node.replicas, node.tablets, backups, NodeBackups::whole);
    archives = new NodeHistory(config.history(), node.replicas, replays, node.disks.space());
    var readiness = new NodeReadiness(config, node, loops, warmUp);
    var controls = new ProcessControls(loaded, identity);
    var admin = new NodeAdmin(node, loops, router, readiness, controls, eviction, archives);
    NodeMetrics.register(admin, node.registry);
    identity.ifPresent(own -> NodeMetrics.registerCertificate(own, node.registry));
    Stores stores = stores(config, router, admin.divergence);
    node.runtime.serve(
        PeerMessageKind.BACKUP_VIEWS, new ViewService(stores.backups(), node.longQueries));
    http = new HttpEndpoint(ConfigTranslation.http(config, identity), stores, admin, node.registry);
    failover =
        new NodeFailover(
            config, node, () -> HealthCheck.passWithoutCache(admin.readiness()), endings);
    redis =
        new NodeRedis(
            config,
            identity,
            node,
            new NodeRedis.DataPath(eviction.gate(), router, feeds.events()),
            http,
            failover);
    handover = new LeadershipHandover(node.replicas, node.board, failover.election::isStopping);
    periodic =
        List.of(
            node.levels::tick,
            () -> node.demand.tick(node.levels.level()),
            node.lag::tick,
            followStandbys(config)::tick,
            new SnapshotEntries(node.replicas, router, node.runtime.ticker())::tick,
            guard::tick,
            backups::tick,
            admin::tick,
            redis::tick);
  }

  private StandbyProgress followStandbys(ServerConfig config) {
    node.runtime.onSucceeded(fence::raise);
    node.cluster.onChange(_ ->
        node.membership.later(() -> {
          ClusterMap newest = node.cluster.map().orElseThrow();
          node.runtime.standbysAt(newest.standbys().stream().map(NodeRecord::raft).toList());
          fence.follow(newest);
        }));
    var progress = new StandbyProgress(config.node().name(), node.cluster, node.replicas);
    node.membership.figures(() -> progress.addTo(node.disks.space().figures()));
    return progress;
  }

  private Stores stores(ServerConfig config, RequestRouter router, DivergenceAlarms alarms) {
    var groups = new ReplicatedKvGroups(new DataGroupClient(router, node.cluster));
    RestoreGroupClient restored = new RestoreGroupClient(router, node.cluster);
    CacheGroupClient cached = new CacheGroupClient(router, node.cluster);
    LimitedClient limited = new LimitedClient(eviction.gate(), router);
    return new Stores(
        database -> limited.stores(database, groups, alarms.in(database)),
        new CacheService(
            new ReplicatedCacheStore(cached),
            new CacheLag(cached, node.cluster, node.board),
            () -> cached.group().map(this::isHostedNowhere).orElse(true)),
        new Backups(
            backups,
            new WriteHolds(new NodeBackups(node.replicas, node.cluster)),
            new LibraryRestores(
                new ReplicatedRestoreStore(restored, GroupMachines.ARCHIVES),
                new LibrarySpread(router, groups)),
            archives,
            new NodeBackupStatus(node, router)),
        limited::bundle,
        limited,
        feeds.records(),
        feeds.objects(),
        new ReplicatedRedisStore(router, groups, config.redis()::mayFlush));
  }

  /** Other nodes may host the cache although this one does not, and be electing its leader. */
  private boolean isHostedNowhere(String cache) {
    return node.cache.isTurnedOff(cache)
        && node.board.replicas().stream()
            .noneMatch(replica -> replica.status().group().equals(cache));
  }

  /** Opens the ports and joins the cluster. The future completes when that has ended. */
  CompletableFuture<JoinOutcome> start() {
    node.disks.start();
    archives.start(node.registry);
    node.tablets.keepCompactionsWithin(node.disks.space()::compactionBytes);
    try {
      node.runtime.start();
      http.start();
      redis.start();
    } catch (IOException | IllegalStateException e) {
      throw new StartFailedException(e.getMessage(), e);
    }
    LOG.info("HTTP port {} is open", http.port());
    http.encryptedPort().ifPresent(port -> LOG.info("HTTPS port {} is open", port));
    eviction.start(http.shared().replies().account());
    warmUp.start(http);
    return fence
        .admit(node.membership::join)
        .thenCompose(node.levels.floor()::passed)
        .thenCompose(outcome -> node.membership.entered(outcome, loops, periodic))
        .thenApply(node.cache::entered);
  }

  /** Sends clients and leadership elsewhere, while the node still serves. Blocks. */
  void drain() {
    Deadline last = Deadline.after(HANDOVER_TIME.plus(drainDelay));

    handover.awaitSuccessors(!warmUp.isInProgress());
    Deadline delay = Deadline.after(drainDelay);
    http.failReadiness();
    failover.beginStop();
    handover.run(last);
    Deadline moved = redis.awaitSuccessor(last);
    last.await(() -> delay.passed() && moved.passed());
    http.drain();
    // An election may have brought leadership back meanwhile.
    handover.run(last);
    node.membership.reportNow();
  }

  @Override
  public void close() {
    warmUp.close();
    try {
      redis.stop(DRAIN_TIME);
      http.stop(DRAIN_TIME);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // The split guard must not miss a request of the last moment.
    Deadline.after(GuardRoute.TIMEOUT).await(guard.reportNews()::isDone);
    eviction.close();
    node.stopTasks();
    feeds.close();
    node.longQueries.shutdown();
    archives.close();
    backups.close();
    node.close();
  }

  PrometheusRegistry registry() {
    return node.registry;
  }

  DiskReads disk() {
    return node.tablets.disk();
  }
}
