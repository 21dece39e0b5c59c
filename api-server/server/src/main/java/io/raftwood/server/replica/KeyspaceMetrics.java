package io.raftwood.server.replica;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricFamilyDescriptor;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.object.Expiries;
import io.raftwood.kv.redis.ExpiryCounts;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Metrics of the keys of each database and of their expiry, from this node's replicas. */
public final class KeyspaceMetrics implements MultiCollector {
  private static final String KEYS = "raftwood_database_keys";
  private static final String LAG = "raftwood_database_expiry_lag_seconds";

  private final Supplier<Map<String, StorageView>> groups;
  private final DiskReads disk;

  /** By group. A scrape runs on an I/O thread, so it shows these rather than wait for the disk. */
  private final Map<String, List<Sample>> last = new ConcurrentHashMap<>();

  private record Sample(int database, long keys, long lagMillis) {}

  public KeyspaceMetrics(ReplicaHost replicas, ClusterDirectory cluster, DiskReads disk) {
    this(() -> dataGroups(replicas, cluster), disk);
  }

  KeyspaceMetrics(Supplier<Map<String, StorageView>> groups, DiskReads disk) {
    this.groups = groups;
    this.disk = disk;
  }

  public void register(PrometheusRegistry registry, ExpiryCounts expired) {
    registry.register(this);
    CounterWithCallback.builder()
        .name("raftwood_database_expired_keys_total")
        .help("Expired keys that this node's replicas have purged.")
        .labelNames("database")
        .callback(callback -> {
          for (int database = 0; database < KvLimits.DATABASES; database++) {
            callback.call(expired.keys(database).doubleValue(), Integer.toString(database));
          }
        })
        .register(registry);
  }

  @Override
  public List<MetricFamilyDescriptor> getMetricFamilyDescriptors() {
    return List.of(describe(KEYS), describe(LAG));
  }

  private static MetricFamilyDescriptor describe(String name) {
    return MetricFamilyDescriptor.gauge(name).labelNames("group", "database").build();
  }

  @Override
  public MetricSnapshots collect() {
    var keys =
        GaugeSnapshot.builder()
            .name(KEYS)
            .help("Keys in this replica, including expired ones until they are purged.");
    var lag =
        GaugeSnapshot.builder()
            .name(LAG)
            .help(
                "For how long the oldest expired key, record or field has awaited its purge."
                    + " Database 0 includes hustdb's tables.");
    for (Map.Entry<String, StorageView> group : groups.get().entrySet()) {
      for (Sample sample : samples(group.getKey(), group.getValue())) {
        var point =
            GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(
                    Labels.of(
                        "group", group.getKey(), "database", Integer.toString(sample.database())));
        keys.dataPoint(point.value((double) sample.keys()).build());
        lag.dataPoint(point.value(sample.lagMillis() / 1000.0).build());
      }
    }
    return MetricSnapshots.of(keys.build(), lag.build());
  }

  private List<Sample> samples(String group, StorageView rows) {
    try {
      disk.withoutWaiting(() -> refresh(group, rows));
    } catch (CacheMissException e) {
      refreshLater(group, rows);
    } catch (TabletClosedException e) {
      last.remove(group);
    }
    return last.getOrDefault(group, List.of());
  }

  private static Map<String, StorageView> dataGroups(
      ReplicaHost replicas, ClusterDirectory cluster) {
    return cluster.map().stream()
        .flatMap(map -> map.dataGroups().stream())
        .flatMap(data -> replicas.replica(data.name()).stream())
        .collect(Collectors.toMap(JRaftGroup::group, replica -> replica.read(rows -> rows)));
  }

  private void refreshLater(String group, StorageView rows) {
    try {
      var unused =
          CompletableFuture.runAsync(
              () -> refresh(group, rows), task -> disk.execute(DiskReads.Lane.SHORT, task));
    } catch (RejectedExecutionException e) {
      // The next scrape tries again.
    }
  }

  private List<Sample> refresh(String group, StorageView rows) {
    List<Sample> samples = sample(rows);
    last.put(group, samples);
    return samples;
  }

  private static List<Sample> sample(StorageView group) {
    long now = Position.read(group).clockMillis();
    return Databases.used(group).stream()
        .map(database ->
            new Sample(
                database,
                Databases.size(database, group),
                Expiries.lagMillis(database, group, now)))
        .toList();
  }
}
