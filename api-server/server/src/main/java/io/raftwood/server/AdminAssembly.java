package io.raftwood.server;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.GrowthAdmin;
import io.raftwood.admin.HealthCheck;
import io.raftwood.level.Feature;
import io.raftwood.membership.check.HashCheck;
import io.raftwood.membership.check.SnapshotRequests;
import io.raftwood.membership.control.ZoneKeeper;
import io.raftwood.membership.growth.GuardClient;
import io.raftwood.membership.healing.Healer;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.admin.ChangeMetrics;
import io.raftwood.server.admin.DivergenceAlarms;
import io.raftwood.server.admin.HealingAudit;
import io.raftwood.server.admin.LeaderlessGroups;
import io.raftwood.server.admin.NodeAdmin;
import io.raftwood.server.admin.NodeAlarms;
import io.raftwood.server.admin.NodeMetrics;
import io.raftwood.server.admin.ProcessControls;
import io.raftwood.server.admin.Readiness;
import io.raftwood.server.admin.SyncMetrics;
import io.raftwood.server.cache.CacheMetrics;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.disk.DiskMetrics;
import io.raftwood.server.disk.ReadPoolMetrics;
import io.raftwood.server.disk.StorageMetrics;
import io.raftwood.server.eviction.LimitMetrics;
import io.raftwood.server.eviction.LimitRequests;
import io.raftwood.server.eviction.NodeEviction;
import io.raftwood.server.history.NodeHistory;
import io.raftwood.server.member.FirstUser;
import io.raftwood.server.member.NodeMembership;
import io.raftwood.server.member.ReplicaAudits;
import io.raftwood.server.replica.DurationMetrics;
import io.raftwood.server.replica.KeyspaceMetrics;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.replica.ReplicaMetrics;
import io.raftwood.server.samples.RecentMetrics;
import io.raftwood.server.samples.TopExchange;
import io.raftwood.server.time.NodeTime;
import io.raftwood.server.warmup.WarmUp;
import io.raftwood.server.warmup.WarmUpStatus;
import io.raftwood.top.RequestSampler;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Assembles what operators see of a node: its {@link NodeAdmin}, readiness and metrics. */
record AdminAssembly(
    ServerConfig config,
    NodeReplication node,
    RequestRouter router,
    GuardClient guard,
    NodeEviction eviction) {
  NodeAdmin admin(
      ProcessControls controls, WarmUp warmUp, DivergenceAlarms alarms, NodeHistory archives) {
    String self = config.node().name();
    NodeMembership membership = node.membership;
    NodeAdmin.Operations operations = operations(controls);
    Supplier<List<HealthCheck>> readiness = readiness(warmUp);
    HashCheck hashes = hashCheck();
    membership.alsoTick(
        new ReplicaAudits(self, node.cluster, node.replicas, hashes, membership::later)::tick);
    NodeAdmin.Watches watches =
        new NodeAdmin.Watches(
            hashes,
            readiness,
            node.lag,
            alarms,
            new NodeAlarms(
                node.cluster,
                node.replicas,
                self,
                node.disks.space(),
                node.cache::expected,
                archives::alarm),
            membership.meta(),
            node.levels.control(),
            healer());
    NodeAdmin admin =
        new NodeAdmin(self, node.cluster, node.board, node.replicas, watches, operations);
    NodeMetrics.register(admin, node.registry);
    return admin;
  }

  void registerMetrics(NodeFeeds feeds) {
    PrometheusRegistry registry = node.registry;
    ReplicaHost replicas = node.replicas;
    new ReplicaMetrics(replicas).register(registry);
    new LimitMetrics(eviction).register(registry);
    new NodeBackupStatus(node, router).registerMetrics();
    new KeyspaceMetrics(replicas, node.cluster, node.tablets.disk())
        .register(registry, node.machines.expired());
    new CacheMetrics(replicas, node.cluster, node.cache.activity()).register(registry);
    new DurationMetrics(replicas).register(registry);
    new StorageMetrics(node.tablets.disk()).register(registry);
    new ReadPoolMetrics(node.tablets.disk()).register(registry);
    DiskMetrics.register(node.disks.space(), node.runtime.disk(), replicas, registry);
    CounterWithCallback.builder()
        .name("raftwood_raft_slow_links_total")
        .help("Times that a leader on this node gave way because the network held up its entries.")
        .callback(callback -> callback.call(node.runtime.slowLinks().doubleValue()))
        .register(registry);
    node.machines.trees().register(registry, replicas);
    SyncMetrics.register(node.lag, registry);
    ChangeMetrics.register(feeds.records(), replicas, registry);
  }

  private NodeAdmin.Operations operations(ProcessControls controls) {
    NodeMembership membership = node.membership;
    var recent =
        new RecentMetrics(
            controls.node(), node.runtime, node.cluster, node.board, node.replicas, node.registry);
    membership.alsoTick(recent::tick);
    var top =
        new TopExchange(
            controls.node(),
            new RequestSampler(System.nanoTime()),
            node.cluster::map,
            node.runtime.transport());
    node.runtime.serve(PeerMessageKind.TOP, top);
    GrowthAdmin growth =
        membership.growth(
            router, guard, node.disks.space()::spareBytes, node.longQueries, node.registry);
    return new NodeAdmin.Operations(
        membership.changes(),
        growth,
        new LimitRequests(eviction, growth::census, router, node.longQueries),
        new SnapshotRequests(node.cluster, node.cache::isTurnedOff, node.runtime.transport()),
        controls,
        new NodeTime(
            node.runtime,
            node.cluster,
            node.cache::isTurnedOff,
            node.replicas,
            node.longQueries,
            node.registry),
        node.cache,
        recent,
        top);
  }

  private Supplier<List<HealthCheck>> readiness(WarmUp warmUp) {
    String self = config.node().name();
    var warmth = new WarmUpStatus(self, warmUp::isInProgress, node.cluster::nodes, node.board);
    // The first map comes before the replicas start: no leader takes them for warm successors.
    node.cluster.onChange(map -> warmth.tell(node.runtime.transport()));
    node.membership.alsoTick(() -> warmth.tell(node.runtime.transport()));
    warmth.register(node.registry);
    var meta = node.membership.meta();
    FirstUser firstUser = new FirstUser(config, meta::users, meta::propose, node.longQueries);
    node.membership.alsoTick(firstUser::tick);
    Readiness readiness =
        new Readiness(
            self,
            node.cluster,
            node.board,
            new Readiness.Replicas(
                group -> node.replicas.replica(group).map(JRaftGroup::status),
                node.runtime.disk(),
                new LeaderlessGroups(System::nanoTime)),
            new Readiness.Meta(node.membership::startRecorded, firstUser::ready),
            new Readiness.Cache(node.cache.takesPart(), node.cache::awaited),
            NodeTls.checks(config));
    node.membership.alsoTick(readiness::tick);
    var zones =
        new ZoneKeeper(
            node.membership.loops(),
            self,
            config.node().zone(),
            () -> node.levels.hasJustFounded(Feature.ZONES.level()));
    node.membership.alsoTick(zones::tick);
    return () -> {
      List<HealthCheck> checks = new ArrayList<>(readiness.checks());
      zones.obstacle().ifPresent(why -> checks.add(new HealthCheck("zone", false, why)));
      return warmth.addTo(checks);
    };
  }

  private Healer healer() {
    Healer healer =
        node.membership
            .loops()
            .healer(
                System::currentTimeMillis,
                () -> node.levels.hasJustFounded(Feature.HEALING.level()),
                new HealingAudit());
    node.membership.alsoTick(healer::tick);
    return healer;
  }

  private HashCheck hashCheck() {
    return new HashCheck(
        node.cluster,
        node.cache::isTurnedOff,
        (group, id, deadline) ->
            router
                .write(group, new KernelCommand.Barrier(id).toCommand(), unattended(deadline))
                .thenApply(Replicated::appliedIndex),
        node.runtime.transport(),
        node.runtime.ticker(),
        new SecureRandom()::nextLong);
  }

  private RequestOptions unattended(Deadline deadline) {
    return new RequestOptions(
        ReadConsistency.LINEARIZABLE, false, deadline, Optional.empty(), node.runtime.ticker());
  }
}
