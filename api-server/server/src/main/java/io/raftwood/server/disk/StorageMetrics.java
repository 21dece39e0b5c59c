package io.raftwood.server.disk;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.raftwood.raft.Durations;
import io.raftwood.server.replica.DurationMetrics;
import io.raftwood.storage.CacheCounter;
import io.raftwood.storage.DiskReads;
import java.util.Locale;

/** Metrics of the caches above the disk, and of the reads that miss them all. */
public record StorageMetrics(DiskReads disk) {
  public void register(PrometheusRegistry registry) {
    CounterWithCallback.builder()
        .name("raftwood_storage_cache_lookups_total")
        .help(
            "Lookups in the caches above the disk; the result is hit or miss. For block,"
                + " one row takes several: filters, an index and data.")
        .labelNames("cache", "result")
        .callback(out -> {
          for (CacheCounter cache : CacheCounter.values()) {
            String name = cache.name().toLowerCase(Locale.ROOT);
            out.call((double) cache.hits(), name, "hit");
            out.call((double) cache.misses(), name, "miss");
          }
        })
        .register(registry);
    Durations times = new Durations();
    disk.listen((reads, nanos) -> {
      for (int read = 0; read < reads; read++) {
        times.add(nanos / reads);
      }
    });
    Collector histogram =
        () ->
            HistogramSnapshot.builder()
                .name("raftwood_storage_disk_read_seconds")
                .help(
                    "Time that queries and apply take to read a block or blob from a file, also"
                        + " if the page cache has it.")
                .dataPoint(DurationMetrics.point(Labels.EMPTY, times))
                .build();
    registry.register(histogram);
  }
}
