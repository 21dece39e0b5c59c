package io.raftwood.server;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.HealthCheck;
import io.raftwood.backup.BackupViews;
import io.raftwood.backup.Backups;
import io.raftwood.backup.ReplicatedRestoreStore;
import io.raftwood.backup.WriteHolds;
import io.raftwood.cache.ReplicatedCacheStore;
import io.raftwood.change.SharedRoom;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.kv.compare.ReplicatedCompareStore;
import io.raftwood.membership.check.HashCheck;
import io.raftwood.membership.check.SnapshotRequests;
import io.raftwood.membership.join.ClusterHandshake;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.GroupDiskSpace;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.membership.report.VoterLag;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.pubsub.PubSub;
import io.raftwood.raft.AdmissionBudget;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.routing.ForwardService;
import io.raftwood.routing.LocalReplicas;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.cache.CacheGroupClient;
import io.raftwood.server.cache.CacheLag;
import io.raftwood.server.cache.CacheMembership;
import io.raftwood.server.cache.CacheMetrics;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.disk.DiskGuard;
import io.raftwood.server.disk.DiskMetrics;
import io.raftwood.server.history.NodeHistory;
import io.raftwood.server.http.HttpEndpoint;
import io.raftwood.server.http.Stores;
import io.raftwood.server.http.hustdb.CacheService;
import io.raftwood.server.redis.NodeView;
import io.raftwood.server.replica.DurationMetrics;
import io.raftwood.server.replica.GroupMachines;
import io.raftwood.server.replica.LeadershipHandover;
import io.raftwood.server.replica.NodeExits;
import io.raftwood.server.replica.NodeSeeds;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.replica.ReplicaMetrics;
import io.raftwood.server.replica.TreeMetrics;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.server.settings.StartFailedException;
import io.raftwood.server.time.NodeTime;
import io.raftwood.server.warmup.WarmUp;
import io.raftwood.server.warmup.WarmUpStatus;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import io.raftwood.tls.TlsIdentity;
import io.raftwood.tree.ReplicatedTreeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node: everything that runs in a process, made and started in order, stopped in reverse.
 *
 * <p>Order of the start: data directory (identity, lock), storage, Raft port, HTTP port (answers
 * {@code /livez}, not ready yet), handshake with the other nodes, replicas. The warm-up runs beside
 * the last two.
 */
public final class ServerNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServerNode.class);

  /** Where the tablets are in the data directory. */
  public static final String TABLETS = "tablets";

  /** Where the Raft state is in the data directory. */
  public static final String RAFT = "raft";

  /** What a node keeps in its data directory beside its identity. */
  public static final List<String> STATE_ENTRIES = List.of(TABLETS, RAFT, NodeSeeds.DIRECTORY);

  private static final Duration DRAIN_TIME = Duration.ofSeconds(10);
  private static final int LONG_QUERY_THREADS = 2;
  private static final int LONG_QUERIES_WAITING_MAX = 64;

  private final DataDirectory data;
  private final RocksDbTabletStore tablets;
  private final JRaftRuntime runtime;
  private final ReplicaHost replicas;
  private final NodeMembership membership;
  private final NodeLevels levels;
  private final CacheMembership cache;
  private final BackupViews backups;
  private final NodeFeeds feeds;
  private final ThreadPoolExecutor longQueries = longQueries();
  private final DiskGuard disk;
  private final HttpEndpoint http;
  private final NodeRedis redis;
  private final WarmUp warmUp;
  private final LeadershipHandover handover;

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
    Path directory = config.node().dataDir();
    data = DataDirectory.open(directory, config.node().name(), STATE_ENTRIES);
    tablets =
        new RocksDbTabletStore(
            directory.resolve(TABLETS), ConfigTranslation.storage(config.storage()));
    ClusterDirectory cluster = new ClusterDirectory();
    runtime =
        new JRaftRuntime(
            ConfigTranslation.address(config.raft().endpoint()),
            NodeTls.of(config, identity, cluster));
    PrometheusRegistry registry = new PrometheusRegistry();
    StatusBoard board = new StatusBoard(System::nanoTime);
    NodeSubscriptions holders = new NodeSubscriptions(config.node().name(), cluster, board);
    GroupMachines machines = machines(holders, board, registry);
    GroupDiskSpace rooms = new GroupDiskSpace(config.node().name(), cluster, board);
    disk = DiskGuard.of(directory, ConfigTranslation.room(config.disk()), rooms::look);
    replicas =
        new ReplicaHost(
            runtime,
            ConfigTranslation.groups(config.raft(), config.storage()),
            replicaDisk(config, directory, rooms),
            machines,
            cluster,
            new AdmissionBudget(config.raft().queueBytesMax()),
            (what, cause) -> endings.fault(what + disk.remark(), cause));
    VoterLag lag =
        new VoterLag(
            cluster, board, System::nanoTime, ConfigTranslation.lagBounds(config.hustdb()));
    membership =
        new NodeMembership(
            runtime,
            data,
            new NodeMembership.Wishes(ConfigTranslation.plan(config), config.raft().preferLeader()),
            cluster,
            board,
            replicas,
            endings);
    levels = levels(cluster, endings);
    membership.alsoTick(lag::tick);
    membership.figures(disk::figures);
    serveCli(config);
    cache = new CacheMembership(config, runtime, cluster, board, replicas, endings);
    warmUp = new WarmUp(directory, config.node().warmUp(), runtime);
    handover = new LeadershipHandover(replicas, board.warming()::contains);
    RequestRouter router = router(config, cluster, board);
    feeds = NodeFeeds.start(config, cluster, board, runtime, replicas, longQueries);
    show(registry, machines.trees(), lag, cluster);
    DivergenceAlarms alarms = new DivergenceAlarms(cluster, System::nanoTime, registry);
    backups = new NodeBackups(replicas, cluster).views(membership, registry);
    var operations = operations(cluster, board, new ProcessControls(loaded, identity), registry);
    Supplier<List<HealthCheck>> readiness = readiness(config, cluster, board, registry);
    NodeAdmin admin =
        admin(operations, readiness, cluster, board, lag, alarms, hashCheck(cluster, router));
    NodeMetrics.register(admin, registry);
    identity.ifPresent(own -> NodeMetrics.registerCertificate(own, registry));
    http =
        new HttpEndpoint(
            ConfigTranslation.http(config, identity),
            stores(router, cluster, alarms, cacheService(router, cluster, board)),
            admin,
            registry);
    NodeView view = NodeRedis.view(admin, board, machines, levels);
    redis = redis(config, identity, router, holders, board, view, registry);
  }

  private static GroupMachines machines(
      NodeSubscriptions holders, StatusBoard board, PrometheusRegistry registry) {
    return new GroupMachines(new TreeMetrics(registry), holders::isGone)
        .counting(holders.cluster().crossings(), holders.self(), board::leaderOf);
  }

  private NodeRedis redis(
      ServerConfig config,
      Optional<TlsIdentity> identity,
      RequestRouter router,
      NodeSubscriptions holders,
      StatusBoard board,
      NodeView view,
      PrometheusRegistry registry) {
    ClusterDirectory cluster = holders.cluster();
    KvGroups groups = new ReplicatedKvGroups(new DataGroupClient(router, cluster));
    RedisStore store =
        new NodeRedisStore(cluster, board, replicas, runtime, feeds.events(), levels::level)
            .start(config, router, groups, registry);
    PubSub pubSub =
        new PubSub(
            new PubSub.Node(
                holders.self(),
                () -> NodeSubscriptions.life(data),
                groups,
                router,
                feeds.events(),
                runtime.ticker()));
    membership.alsoTick(() -> holders.closeIfCutOff(pubSub));
    return new NodeRedis(
        ConfigTranslation.redis(config, identity),
        http,
        store,
        pubSub,
        router::bundle,
        view,
        registry);
  }

  private void show(
      PrometheusRegistry registry, TreeMetrics trees, VoterLag lag, ClusterDirectory cluster) {
    new ReplicaMetrics(replicas).register(registry);
    new CacheMetrics(replicas, cluster, cache.activity()).register(registry);
    new DurationMetrics(replicas).register(registry);
    DiskMetrics.register(disk, replicas, registry);
    trees.register(registry, replicas);
    SyncMetrics.register(lag, registry);
    ChangeMetrics.register(feeds.records(), replicas, registry);
  }

  private ReplicaHost.Disk replicaDisk(ServerConfig config, Path directory, GroupDiskSpace rooms) {
    return new ReplicaHost.Disk(
        directory.resolve(RAFT),
        tablets,
        group -> new ReplicaDiskSpace(disk::room, () -> rooms.of(group)),
        config.watch().memory(),
        new SharedRoom(config.watch().eventMemory()));
  }

  private void serveCli(ServerConfig config) {
    if (config.raft().cliRpc()) {
      runtime.serveCli(membership.peerChanges());
    }
  }

  private NodeLevels levels(ClusterDirectory cluster, NodeExits endings) {
    NodeLevels made =
        new NodeLevels(
            runtime, data, cluster, replicas, endings, () -> membership.meta().users().confirmed());
    membership.serve(made.newcomers());
    membership.alsoTick(made::tick);
    return made;
  }

  /** What leaves for other nodes, and what they send here. */
  private RequestRouter router(ServerConfig config, ClusterDirectory cluster, StatusBoard board) {
    LocalReplicas here = group -> replicas.find(group).or(() -> warmUp.replica(group));
    runtime.serve(
        PeerMessageKind.FORWARD,
        new ForwardService(here, QueryCost::isLong, longQueries, runtime.peerThreads()));
    RequestRouter router =
        new RequestRouter(
            new DirectoryLocator(config.node().name(), cluster, board),
            replicas,
            runtime.transport(),
            runtime.ticker(),
            ConfigTranslation.staleAfter(config),
            ConfigTranslation.leaderSilence(config),
            levels.rules(query -> !QueryCost.isLong(query)));
    membership.alsoTick(new SnapshotEntries(replicas, router, runtime.ticker())::tick);
    boolean strict = config.hustdb().strict();
    new RuleDriver(cluster, replicas, membership.meta(), router, longQueries, levels, strict)
        .start(membership, runtime.ticker());
    return router;
  }

  private static CacheService cacheService(
      RequestRouter router, ClusterDirectory cluster, StatusBoard board) {
    CacheGroupClient cached = new CacheGroupClient(router, cluster);
    return new CacheService(new ReplicatedCacheStore(cached), new CacheLag(cached, cluster, board));
  }

  private NodeAdmin.Operations operations(
      ClusterDirectory cluster,
      StatusBoard board,
      ProcessControls controls,
      PrometheusRegistry registry) {
    var history = new NodeHistory(controls.node(), runtime, cluster, board, replicas, registry);
    membership.alsoTick(history::tick);
    return new NodeAdmin.Operations(
        membership.changes(),
        membership.growth(levels::level, disk::spareBytes, longQueries, registry),
        new SnapshotRequests(cluster, runtime.transport()),
        controls,
        new NodeTime(runtime, cluster, replicas, longQueries, registry),
        cache,
        history);
  }

  private NodeAdmin admin(
      NodeAdmin.Operations operations,
      Supplier<List<HealthCheck>> readiness,
      ClusterDirectory cluster,
      StatusBoard board,
      VoterLag lag,
      DivergenceAlarms alarms,
      HashCheck hashes) {
    String self = operations.controls().node();
    membership.alsoTick(
        new ReplicaAudits(self, cluster, replicas, hashes, membership::later)::tick);
    NodeAdmin.Watches watches =
        new NodeAdmin.Watches(
            hashes,
            readiness,
            lag,
            alarms,
            new NodeAlarms(cluster, replicas, self, disk, cache::expected),
            membership.meta(),
            levels.control());
    return new NodeAdmin(self, cluster, board, replicas, watches, operations);
  }

  private Supplier<List<HealthCheck>> readiness(
      ServerConfig config,
      ClusterDirectory cluster,
      StatusBoard board,
      PrometheusRegistry registry) {
    WarmUpStatus warmth = warmth(config.node().name(), cluster, board);
    warmth.register(registry);
    var meta = membership.meta();
    FirstUser firstUser = new FirstUser(config, meta::users, meta::propose, longQueries);
    membership.alsoTick(firstUser::tick);
    Readiness readiness =
        new Readiness(
            config.node().name(),
            cluster,
            board,
            group -> replicas.replica(group).map(JRaftGroup::status),
            new Readiness.Meta(membership::startRecorded, firstUser::ready),
            new Readiness.Cache(cache.takesPart(), cache::awaited),
            NodeTls.checks(config));
    return () -> warmth.addTo(readiness.checks());
  }

  private WarmUpStatus warmth(String self, ClusterDirectory cluster, StatusBoard board) {
    WarmUpStatus warmth = new WarmUpStatus(self, warmUp::isUnderWay, cluster::nodes, board);
    // The first map comes before the replicas start: no leader takes them for warm successors.
    cluster.onChange(map -> warmth.tell(runtime.transport()));
    membership.alsoTick(() -> warmth.tell(runtime.transport()));
    return warmth;
  }

  private Stores stores(
      RequestRouter router,
      ClusterDirectory cluster,
      DivergenceAlarms alarms,
      CacheService cached) {
    KvGroups groups = new ReplicatedKvGroups(new DataGroupClient(router, cluster));
    RestoreGroupClient restored = new RestoreGroupClient(router, cluster);
    return new Stores(
        new ReplicatedKvStore(router),
        new ReplicatedCompareStore(groups, alarms),
        groups,
        new ReplicatedTreeStore(router),
        cached,
        new Backups(
            backups,
            new WriteHolds(new NodeBackups(replicas, cluster)),
            new ReplicatedRestoreStore(restored, GroupMachines.ARCHIVES)),
        router::bundle,
        router,
        feeds.records(),
        feeds.objects(),
        new ReplicatedRedisStore(router, groups, database -> false));
  }

  /** Threads for what takes long and other nodes have asked for. */
  private static ThreadPoolExecutor longQueries() {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            LONG_QUERY_THREADS,
            LONG_QUERY_THREADS,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(LONG_QUERIES_WAITING_MAX),
            task -> {
              Thread thread = new Thread(task, "long-queries");
              thread.setDaemon(true);
              return thread;
            },
            (task, pool) -> {
              throw new OverloadedException("too many long queries are queued");
            });
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  private HashCheck hashCheck(ClusterDirectory cluster, RequestRouter router) {
    return new HashCheck(
        cluster,
        (group, id, deadline) ->
            router
                .write(group, new KernelCommand.Barrier(id).toCommand(), unattended(deadline))
                .thenApply(Replicated::appliedIndex),
        runtime.transport(),
        runtime.ticker(),
        new SecureRandom()::nextLong);
  }

  private RequestOptions unattended(Deadline deadline) {
    return new RequestOptions(
        ReadConsistency.LINEARIZABLE, false, deadline, Optional.empty(), runtime.ticker());
  }

  /** Opens the ports and joins the cluster. The future completes when that has ended. */
  CompletableFuture<JoinOutcome> start() {
    disk.start();
    tablets.keepCompactionsWithin(disk::compactionBytes);
    try {
      runtime.start();
      http.start();
      redis.start();
    } catch (IOException | IllegalStateException e) {
      throw new StartFailedException(e.getMessage(), e);
    }
    LOG.info("HTTP port {} is open", http.port());
    http.encryptedPort().ifPresent(port -> LOG.info("HTTPS port {} is open", port));
    warmUp.start(http::privatePort);
    ClusterHandshake handshake = membership.handshake();
    return handshake
        .start(runtime.ticker())
        .thenCompose(membership::entered)
        .thenApply(cache::entered);
  }

  /** Hands leadership over and lets requests under way end. Blocks. */
  void drain() {
    if (!warmUp.isUnderWay()) {
      handover.awaitWarmSuccessors();
    }
    http.drain();
    handover.run();
    membership.reportNow();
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
    membership.close();
    disk.close();
    cache.close();
    feeds.close();
    longQueries.shutdown();
    backups.close();
    replicas.close();
    cache.release();
    runtime.close();
    tablets.close();
    data.close();
  }
}
