package io.raftwood.server.admin;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.SyncStatus;
import io.raftwood.admin.SyncStatus.Count;
import java.util.function.ToLongFunction;

/** The counters of {@code sync_status} as metrics; sampled at the scrape. */
public final class SyncMetrics {
  private SyncMetrics() {}

  public static void register(SyncStatus status, PrometheusRegistry registry) {
    counter(
        status,
        registry,
        "raftwood_sync_owed_entries_total",
        "Log entries committed while the node was lagging.",
        Count::owed);
    counter(
        status,
        registry,
        "raftwood_sync_delivered_entries_total",
        "Log entries that the node was owed, and has applied since.",
        Count::delivered);
  }

  private static void counter(
      SyncStatus status,
      PrometheusRegistry registry,
      String name,
      String help,
      ToLongFunction<Count> number) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("node")
        .callback(callback ->
            status
                .counts()
                .forEach(count -> callback.call(number.applyAsLong(count), count.http())))
        .register(registry);
  }
}
