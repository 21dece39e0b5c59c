package io.raftwood.server.redis.command;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.redis.tracking.TrackingTable;
import io.raftwood.redis.tracking.TrackingTable.Figures;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** The figures of client-side caching on a node, for Prometheus. */
public record TrackingMetrics(TrackingTable table, PrometheusRegistry registry) {
  public void register() {
    gauge(
        "raftwood_redis_tracking_clients",
        "Connections with CLIENT TRACKING on.",
        Figures::clients);
    gauge("raftwood_redis_tracking_keys", "Tracked keys, once for each connection.", Figures::keys);
    gauge(
        "raftwood_redis_tracking_bytes",
        "Memory of tracked keys, prefixes and queued invalidations.",
        Figures::bytes);
    counter(
        "raftwood_redis_tracking_invalidations_total",
        "Invalidations of single keys.",
        Figures::invalidations);
    counter(
        "raftwood_redis_tracking_evictions_total",
        "Keys invalidated because the tracking table was full.",
        Figures::evictions);
    CounterWithCallback.builder()
        .name("raftwood_redis_tracking_flushes_total")
        .help("Invalidations of a client's whole cache, by reason.")
        .labelNames("reason")
        .callback(callback ->
            table
                .figures()
                .flushes()
                .forEach((why, n) -> callback.call(n, why.name().toLowerCase(Locale.ROOT))))
        .register(registry);
  }

  private void gauge(String name, String help, ToLongFunction<Figures> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .callback(callback -> callback.call(value.applyAsLong(table.figures())))
        .register(registry);
  }

  private void counter(String name, String help, ToLongFunction<Figures> value) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .callback(callback -> callback.call(value.applyAsLong(table.figures())))
        .register(registry);
  }
}
