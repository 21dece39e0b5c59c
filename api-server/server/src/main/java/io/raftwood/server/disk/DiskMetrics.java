package io.raftwood.server.disk;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.raft.DiskWatch;
import io.raftwood.server.replica.ReplicaHost;
import java.util.function.DoubleSupplier;

/** Metrics of the data directory's disk; sampled at the scrape. */
public final class DiskMetrics {
  private DiskMetrics() {}

  public static void register(
      DiskGuard disk, DiskWatch writes, ReplicaHost replicas, PrometheusRegistry registry) {
    gauge(
        registry,
        "stall_seconds",
        "How long the oldest write in progress has waited for the disk.",
        () -> writes.waiting().toMillis() / 1000.0);
    gauge(
        registry,
        "room",
        "Free disk space: 0 ample, 1 short, 2 full (writes that add data are rejected), 3"
            + " exhausted (all writes are).",
        () -> disk.space().ordinal());
    gauge(
        registry,
        "free_bytes",
        "Free disk space available to this process.",
        () -> (double) disk.disk().freeBytes());
    gauge(
        registry,
        "total_bytes",
        "Size of the file system.",
        () -> (double) disk.disk().totalBytes());
    gauge(
        registry,
        "used_bytes",
        "Size of the data directory; 0 without disk.quota.",
        () -> (double) disk.disk().usedBytes());
    CounterWithCallback.builder()
        .name("raftwood_disk_refused_total")
        .help("Commands rejected on this node because a disk is full, by group.")
        .labelNames("group")
        .callback(callback ->
            replicas
                .replicas()
                .forEach(group -> callback.call(group.gate().refused(), group.group())))
        .register(registry);
  }

  private static void gauge(
      PrometheusRegistry registry, String name, String help, DoubleSupplier value) {
    GaugeWithCallback.builder()
        .name("raftwood_disk_" + name)
        .help(help)
        .callback(callback -> callback.call(value.getAsDouble()))
        .register(registry);
  }
}
