package io.raftwood.server.replica;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.raftwood.raft.Durations;
import io.raftwood.raft.jraft.JRaftGroup;
import java.util.function.Function;

/** Latency metrics of the replicas, by group. */
public final class DurationMetrics {
  private final ReplicaHost replicas;

  public DurationMetrics(ReplicaHost replicas) {
    this.replicas = replicas;
  }

  public void register(PrometheusRegistry registry) {
    register(
        registry,
        "raftwood_raft_log_sync_seconds",
        "Time to write log entries and fsync them.",
        JRaftGroup::logSyncs);
    register(
        registry,
        "raftwood_raft_read_index_seconds",
        "Time until a majority had confirmed a read index and it was applied here.",
        JRaftGroup::readIndexTimes);
  }

  private void register(
      PrometheusRegistry registry, String name, String help, Function<JRaftGroup, Durations> of) {
    Collector collector =
        () -> {
          HistogramSnapshot.Builder all = HistogramSnapshot.builder().name(name).help(help);
          replicas
              .replicas()
              .forEach(group ->
                  all.dataPoint(point(Labels.of("group", group.group()), of.apply(group))));
          return all.build();
        };
    registry.register(collector);
  }

  public static HistogramDataPointSnapshot point(Labels labels, Durations durations) {
    return HistogramDataPointSnapshot.builder()
        .labels(labels)
        .classicHistogramBuckets(
            ClassicHistogramBuckets.of(Durations.boundsSeconds(), durations.counts()))
        .sum(durations.sumSeconds())
        .build();
  }
}
