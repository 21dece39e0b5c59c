package io.raftwood.server.admin;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.watch.NodeChanges;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;

/** Metrics of the change feed, including how far back its history reaches. */
public final class ChangeMetrics {
  private static final double MILLIS = 1000;

  private ChangeMetrics() {}

  public static void register(
      NodeChanges changes, ReplicaHost replicas, PrometheusRegistry registry) {
    counter(registry, "read", "Changes delivered to watchers.", changes::read);
    counter(registry, "fetched", "Changes fetched from other nodes.", changes::fetched);
    gauge(registry, replicas, "kept", "Changes in memory.", group -> group.changes().changes());
    gauge(
        registry,
        replicas,
        "reach_seconds",
        "How far back the changes in memory reach; 0 if there are none.",
        group ->
            group
                .changes()
                .oldestMillis()
                .map(oldest -> Math.max(0, System.currentTimeMillis() - oldest) / MILLIS)
                .orElse(0.0));
    gauge(
        registry,
        replicas,
        "reach_used_ratio",
        "Fraction of the changes in memory that the slowest watcher has yet to read.",
        group -> changes.unread(group.group(), group.changes()));
  }

  private static void counter(
      PrometheusRegistry registry, String name, String help, LongSupplier value) {
    CounterWithCallback.builder()
        .name("raftwood_changes_" + name + "_total")
        .help(help)
        .callback(callback -> callback.call(value.getAsLong()))
        .register(registry);
  }

  private static void gauge(
      PrometheusRegistry registry,
      ReplicaHost replicas,
      String name,
      String help,
      ToDoubleFunction<JRaftGroup> value) {
    GaugeWithCallback.builder()
        .name("raftwood_changes_" + name)
        .help(help)
        .labelNames("group")
        .callback(callback ->
            replicas.replicas().stream()
                .filter(replica -> !replica.group().equals(ClusterMap.META_GROUP))
                .forEach(replica -> callback.call(value.applyAsDouble(replica), replica.group())))
        .register(registry);
  }
}
