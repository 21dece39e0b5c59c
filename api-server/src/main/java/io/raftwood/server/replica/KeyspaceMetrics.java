package io.raftwood.server.replica;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.kv.ExpiryCounts;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.object.Expiries;
import io.raftwood.kv.row.Databases;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.storage.CacheMissException;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.TabletClosedException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.ToDoubleFunction;

/** Metrics of the keys of each database and of their expiry, from this node's replicas. */
public final class KeyspaceMetrics {
  private final ReplicaHost replicas;
  private final ClusterDirectory cluster;
  private final DiskReads disk;

  /** By group. A scrape runs on an I/O thread, so it shows these rather than wait for the disk. */
  private final Map<String, List<Sample>> last = new ConcurrentHashMap<>();

  private record Sample(int database, long keys, long lagMillis) {}

  public KeyspaceMetrics(ReplicaHost replicas, ClusterDirectory cluster, DiskReads disk) {
    this.cluster = cluster;
    this.replicas = replicas;
    this.disk = disk;
  }

  public void register(PrometheusRegistry registry, ExpiryCounts expired) {
    gauge(
        registry,
        "raftwood_database_keys",
        "Keys, including expired ones until they are purged.",
        sample -> (double) sample.keys());
    gauge(
        registry,
        "raftwood_database_expiry_lag_seconds",
        "For how long the oldest expired key, record or field has awaited its purge.",
        sample -> sample.lagMillis() / 1000.0);
    CounterWithCallback.builder()
        .name("raftwood_database_expired_keys_total")
        .help("Expired keys that this node's replicas have purged.")
        .labelNames("database")
        .callback(
            callback -> {
              for (int database = 0; database < KvLimits.DATABASES; database++) {
                callback.call(expired.keys(database).doubleValue(), Integer.toString(database));
              }
            })
        .register(registry);
  }

  private void gauge(
      PrometheusRegistry registry, String name, String help, ToDoubleFunction<Sample> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("group", "database")
        .callback(
            callback -> {
              for (JRaftGroup group : replicas.replicas()) {
                for (Sample sample : samples(group)) {
                  callback.call(
                      value.applyAsDouble(sample),
                      group.group(),
                      Integer.toString(sample.database()));
                }
              }
            })
        .register(registry);
  }

  private List<Sample> samples(JRaftGroup group) {
    try {
      if (hasKeys(group) && !group.read(StorageView::delaysScans)) {
        disk.withoutWaiting(() -> refresh(group));
      }
    } catch (CacheMissException e) {
      refreshLater(group);
    } catch (TabletClosedException e) {
      last.remove(group.group());
    }
    return last.getOrDefault(group.group(), List.of());
  }

  private boolean hasKeys(JRaftGroup group) {
    return cluster.map().stream()
        .flatMap(map -> map.dataGroups().stream())
        .anyMatch(data -> data.name().equals(group.group()));
  }

  private void refreshLater(JRaftGroup group) {
    try {
      var unused =
          CompletableFuture.runAsync(
              () -> refresh(group), task -> disk.execute(DiskReads.Lane.SHORT, task));
    } catch (RejectedExecutionException e) {
      // The next scrape tries again.
    }
  }

  private List<Sample> refresh(JRaftGroup group) {
    List<Sample> samples = group.read(KeyspaceMetrics::sample);
    last.put(group.group(), samples);
    return samples;
  }

  private static List<Sample> sample(StorageView group) {
    long now = Position.read(group).clockMillis();
    return Databases.used(group).stream()
        .map(
            database ->
                new Sample(
                    database,
                    Databases.size(database, group),
                    Expiries.lagMillis(database, group, now)))
        .toList();
  }
}
