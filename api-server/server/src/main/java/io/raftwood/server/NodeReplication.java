package io.raftwood.server;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.change.SharedBudget;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.concurrent.Daemons;
import io.raftwood.membership.control.ControlLoops;
import io.raftwood.membership.control.RuleDriver;
import io.raftwood.membership.growth.CensusTaker;
import io.raftwood.membership.growth.GuardClient;
import io.raftwood.membership.growth.Surveyor;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.DataDirectoryException;
import io.raftwood.membership.join.StoredLocalNode;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.GroupDiskSpace;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.membership.report.VoterLag;
import io.raftwood.memory.ByteBudget;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.raft.jraft.ReplicaDirectory;
import io.raftwood.recovery.RecoveryMark;
import io.raftwood.routing.ForwardService;
import io.raftwood.routing.LocalReplicas;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.admin.HealingAudit;
import io.raftwood.server.cache.CacheMembership;
import io.raftwood.server.config.HistoryConfig;
import io.raftwood.server.config.KeptSettings;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.disk.DiskGuard;
import io.raftwood.server.disk.DiskGuards;
import io.raftwood.server.disk.DiskProbe;
import io.raftwood.server.disk.StallGuard;
import io.raftwood.server.growth.GrowthMetrics;
import io.raftwood.server.growth.LocalUsage;
import io.raftwood.server.member.NodeLevels;
import io.raftwood.server.member.NodeMembership;
import io.raftwood.server.member.NodeSubscriptions;
import io.raftwood.server.member.WatchDemand;
import io.raftwood.server.replica.GroupMachines;
import io.raftwood.server.replica.NodeExits;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.replica.TreeMetrics;
import io.raftwood.server.route.DirectoryLocator;
import io.raftwood.server.route.QueryCost;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.server.warmup.WarmUp;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import io.raftwood.tls.TlsIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The lower half of a node: data directory, storage, Raft runtime, replicas and membership. Stores,
 * client ports and administration are built on its fields.
 */
final class NodeReplication implements AutoCloseable {
  private static final int LONG_QUERY_THREADS = 2;
  private static final int LONG_QUERIES_WAITING_MAX = 64;

  final PrometheusRegistry registry = new PrometheusRegistry();
  final ClusterDirectory cluster = new ClusterDirectory();
  final StatusBoard board = new StatusBoard(System::nanoTime);

  /** Runs the long queries that other nodes send. */
  final ThreadPoolExecutor longQueries =
      Daemons.pool(
          "long-queries", LONG_QUERY_THREADS, new ArrayBlockingQueue<>(LONG_QUERIES_WAITING_MAX));

  final DataDirectory data;
  final RocksDbTabletStore tablets;
  final JRaftRuntime runtime;
  final WatchDemand demand;
  final NodeSubscriptions subscriptions;
  final DiskGuards disks;
  final ReplicaHost replicas;
  final VoterLag lag;
  final NodeMembership membership;
  final NodeLevels levels;
  final CacheMembership cache;

  NodeReplication(LoadedConfig loaded, Optional<TlsIdentity> identity, NodeExits exits) {
    ServerConfig config = loaded.config();
    String self = config.node().name();
    Path directory = config.node().dataDir();
    longQueries.setRejectedExecutionHandler((task, pool) -> {
      throw new OverloadedException("too many long queries are queued");
    });
    data = open(loaded);
    tablets =
        new RocksDbTabletStore(
            directory.resolve(ServerNode.TABLETS),
            ConfigTranslation.storage(config.storage()),
            new DiskReads(config.storage().readThreads()));
    runtime =
        new JRaftRuntime(
            ConfigTranslation.address(config.raft().endpoint()),
            NodeTls.of(config, identity, cluster, data));
    demand = new WatchDemand(data, cluster::nodes, runtime.transport(), runtime.peerThreads());
    runtime.serve(PeerMessageKind.WATCHED, demand);
    subscriptions = new NodeSubscriptions(self, cluster, board);
    var machines =
        new GroupMachines(new TreeMetrics(registry), subscriptions::isGone)
            .counting(cluster.crossings(), this::leads);
    GroupDiskSpace space = new GroupDiskSpace(self, cluster, board);
    var disk = DiskGuard.of(directory, ConfigTranslation.thresholds(config.disk()), space::look);
    var probe = new DiskProbe(directory.resolve(ServerNode.TABLETS), runtime.disk());
    var peers =
        new StallGuard.Peers(
            self, cluster::primaries, board, runtime.transport(), runtime.slowLinks()::get);
    var stalls =
        new StallGuard(runtime.disk(), tablets.disk(), config.raft().electionTimeout(), peers);
    disks = new DiskGuards(disk, probe, stalls);
    replicas =
        new ReplicaHost(
            runtime,
            ConfigTranslation.groups(config.raft(), config.storage()),
            new ReplicaHost.Disk(
                directory.resolve(ServerNode.RAFT),
                tablets,
                group -> new ReplicaDiskSpace(disk::space, () -> space.of(group)),
                demand.budget(config.watch().memory()),
                new SharedBudget(demand.budget(config.watch().eventMemory())),
                config.history().enabled()),
            machines,
            cluster,
            new ByteBudget(config.raft().queueBytesMax()),
            (what, cause) -> exits.fault(what + disk.remark(), cause));
    lag =
        new VoterLag(
            cluster, board, System::nanoTime, ConfigTranslation.lagBounds(config.hustdb()));
    membership = new NodeMembership(runtime, data, wishes(loaded), cluster, board, replicas, exits);
    levels =
        new NodeLevels(
            runtime,
            data,
            cluster,
            replicas,
            exits,
            config.cluster().levelRaiseDelay(),
            () -> membership.meta().users().confirmed());
    runtime.identify(new StoredLocalNode(data, cluster));
    membership.serve(levels.newcomers());
    raiseLevelsAtOnce();

    if (config.raft().cliRpc()) {
      runtime.serveCli(membership.peerChanges());
    }
    cache = new CacheMembership(config, runtime, cluster, board, replicas, exits);
  }

  /**
   * A new group begins at the first level, and a new cluster is not ready before all are raised.
   */
  private void raiseLevelsAtOnce() {
    Runnable raise = () -> membership.soon(levels::tick);
    replicas.onFirstLeadership(raise);
    replicas.onApplied(
        ClusterMap.META_GROUP,
        () -> {
          if (data.isFounding()) {
            raise.run();
          }
        });
  }

  private static DataDirectory open(LoadedConfig loaded) {
    Path directory = loaded.config().node().dataDir();
    var data =
        DataDirectory.open(directory, loaded.config().node().name(), ServerNode.STATE_ENTRIES);
    try {
      if (new RecoveryMark(directory).exists()) {
        data.close();
        throw new DataDirectoryException(
            "an unsafe recovery of "
                + directory
                + " was interrupted: run 'raftwood admin unsafe-recover' on this node again");
      }
      // Release 1.3.0 has noted no retention that could be kept.
      if (loaded.resolved(HistoryConfig.RETENTION).isDefault()
          && ReplicaDirectory.anyHasHistory(directory.resolve(ServerNode.RAFT))) {
        data.close();
        throw new DataDirectoryException(
            directory
                + " has history, but history.retention is not set: set it as before to keep the"
                + " history, or to 0 to delete it");
      }
      KeptSettings.write(loaded);
      return data;
    } catch (IOException e) {
      data.close();
      throw new DataDirectoryException("cannot use " + IoErrors.describe(directory, e), e);
    }
  }

  private static NodeMembership.Wishes wishes(LoadedConfig loaded) {
    ServerConfig config = loaded.config();
    return new NodeMembership.Wishes(
        ConfigTranslation.plan(config),
        loaded::seedsOnlyItself,
        config.cluster().foundingWait(),
        config.cache().enabled());
  }

  /** Routes this node's requests, and serves those that other nodes forward. */
  RequestRouter route(ServerConfig config, WarmUp warmUp) {
    LocalReplicas here = group -> replicas.find(group).or(() -> warmUp.replica(group));
    runtime.serve(
        PeerMessageKind.FORWARD,
        new ForwardService(here, QueryCost::isLong, longQueries, runtime.peerThreads()));
    return new RequestRouter(
        new DirectoryLocator(config.node().name(), cluster, board),
        replicas,
        runtime.transport(),
        runtime.ticker(),
        ConfigTranslation.staleAfter(config),
        ConfigTranslation.leaderSilence(config),
        levels.rules(query -> !QueryCost.isLong(query)));
  }

  private boolean leads(String group) {
    return replicas.replica(group).filter(JRaftGroup::leads).isPresent();
  }

  /** Keeps the split guard told of this node's requests. */
  GuardClient guard(RequestRouter router) {
    GuardClient guard =
        new GuardClient(
            cluster.crossings(), new GuardRoute(router, runtime.peerThreads()), System::nanoTime);
    runtime.serve(
        PeerMessageKind.GUARD_FLUSH, request -> guard.flush().thenApply(done -> Bytes.EMPTY));
    return guard;
  }

  /** The control loops, on this node's ports. They start once it is a member. */
  ControlLoops loops(ServerConfig config, RequestRouter router, GuardClient guard) {
    var censuses = new CensusTaker(cluster, router, longQueries);
    ControlLoops loops =
        new ControlLoops(
            new Surveyor(
                membership.observer(),
                runtime.transport(),
                guard,
                censuses,
                longQueries,
                levels::level),
            replicas,
            membership.meta(),
            new RuleDriver.Groups(router::read, router::write),
            new HealingAudit(),
            new ControlLoops.Host(
                levels, System::nanoTime, System::currentTimeMillis, runtime.ticker()),
            new ControlLoops.Settings(
                config.node().name(),
                config.node().zone(),
                config.hustdb().strict(),
                config.raft().preferLeader(),
                config.raft().electionTimeout()));
    var local =
        new LocalUsage(cluster, replicas, disks.space()::figures, disks.space()::spareBytes);
    runtime.serve(PeerMessageKind.USAGE, Surveyor.service(local::usage));
    new GrowthMetrics(cluster, local, loops.growth()::isBlocked).register(registry);
    return loops;
  }

  /** Ends the background tasks, which would otherwise start replicas again. */
  void stopTasks() {
    membership.close();
    disks.close();
    cache.close();
  }

  @Override
  public void close() {
    replicas.close();
    cache.release();
    runtime.close();
    tablets.close();
    data.close();
  }
}
