package io.raftwood.server.disk;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.storage.DiskReads;
import java.util.Locale;
import java.util.function.BiConsumer;

/** Metrics of the threads that wait for a slow disk; sampled at the scrape. */
public record ReadPoolMetrics(DiskReads disk) {
  public void register(PrometheusRegistry registry) {
    CounterWithCallback.builder()
        .name("raftwood_storage_inline_reads_total")
        .help("Queries that were answered without the read pool.")
        .callback(out -> out.call((double) disk.inlineQueries()))
        .register(registry);
    CounterWithCallback.builder()
        .name("raftwood_storage_cold_reads_total")
        .help(
            "Tasks that missed the caches and were handed to the read pool, by lane: short"
                + " queries, long ones, and apply's reads ahead.")
        .labelNames("lane")
        .callback(out -> byLane((lane, usage) -> out.call((double) usage.total(), lane)))
        .register(registry);
    GaugeWithCallback.builder()
        .name("raftwood_storage_cold_reads_active")
        .help("Busy threads of the read pool, by lane.")
        .labelNames("lane")
        .callback(out -> byLane((lane, usage) -> out.call(usage.active(), lane)))
        .register(registry);
    GaugeWithCallback.builder()
        .name("raftwood_storage_cold_reads_queued")
        .help("Tasks that wait for a thread of the read pool, by lane.")
        .labelNames("lane")
        .callback(out -> byLane((lane, usage) -> out.call(usage.queued(), lane)))
        .register(registry);
  }

  private void byLane(BiConsumer<String, DiskReads.Usage> sample) {
    for (DiskReads.Lane lane : DiskReads.Lane.values()) {
      sample.accept(lane.name().toLowerCase(Locale.ROOT), disk.usage(lane));
    }
  }
}
