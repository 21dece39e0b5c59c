package io.raftwood.server;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.admin.ChangeMetrics;
import io.raftwood.server.admin.SyncMetrics;
import io.raftwood.server.cache.CacheMetrics;
import io.raftwood.server.disk.DiskMetrics;
import io.raftwood.server.disk.ReadPoolMetrics;
import io.raftwood.server.disk.StorageMetrics;
import io.raftwood.server.eviction.LimitMetrics;
import io.raftwood.server.eviction.NodeEviction;
import io.raftwood.server.replica.DurationMetrics;
import io.raftwood.server.replica.KeyspaceMetrics;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.replica.ReplicaMetrics;

/** Registers the metrics of those parts of a node that do not register their own. */
record ComponentMetrics(
    NodeReplication node, RequestRouter router, NodeEviction eviction, NodeFeeds feeds) {
  void register() {
    PrometheusRegistry registry = node.registry;
    ReplicaHost replicas = node.replicas;
    new ReplicaMetrics(replicas).register(registry);
    new LimitMetrics(eviction).register(registry);
    new NodeBackupStatus(node, router).registerMetrics();
    new KeyspaceMetrics(replicas, node.cluster, node.tablets.disk())
        .register(registry, node.replicas.machines().expired());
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
    node.replicas.machines().trees().register(registry, replicas);
    SyncMetrics.register(node.lag, registry);
    ChangeMetrics.register(feeds.records(), replicas, registry);
  }
}
