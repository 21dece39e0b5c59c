package io.raftwood.server.samples;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBucket;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.raftwood.admin.NodeSample;
import io.raftwood.admin.NodeSample.Traffic;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Reads what {@code /metrics} counts anyway, so that sampling costs a request nothing. For one
 * thread at a time.
 */
final class RegistryReader {
  /** Probes and open consoles would drown the traffic of a quiet cluster. */
  private static final Set<String> MONITORING =
      Set.of(
          "console",
          "health",
          "livez",
          "metrics",
          "metrics/history",
          "readyz",
          "status.html",
          "whoami");

  /** Outcomes that an application expects. */
  private static final Set<String> EXPECTED =
      Set.of("ok", "not-found", "version-conflict", "compare-failed", "no-expiry", "empty-range");

  /** Outcomes that count as failures of the cluster, not of the client. */
  private static final Set<String> FAILED =
      Set.of(
          "database-full",
          "disk-full",
          "diverged-presence",
          "diverged-values",
          "diverged-versions",
          "internal-fault",
          "level-too-low",
          "no-quorum",
          "not-ready",
          "outcome-unknown",
          "overloaded");

  private final PrometheusRegistry registry;
  private final LongSupplier nanoClock;
  private Totals before;

  /** Counts since the process started. */
  private static final class Totals {
    final long nanos;
    final long[] latencies = new long[NodeSample.BUCKETS.size()];
    long http;
    long redis;
    long failed;
    long rejected;

    Totals(long nanos) {
      this.nanos = nanos;
    }

    long count(CounterDataPointSnapshot point) {
      long count = (long) point.getValue();
      String outcome = point.getLabels().get("outcome");
      if (FAILED.contains(outcome)) {
        failed += count;
      } else if (!EXPECTED.contains(outcome)) {
        rejected += count;
      }
      return count;
    }

    void time(HistogramDataPointSnapshot point) {
      int index = 0;
      for (ClassicHistogramBucket bucket : point.getClassicBuckets()) {
        while (index < latencies.length - 1
            && NodeSample.BUCKETS.get(index) < bucket.getUpperBound()) {
          index++;
        }
        latencies[index] += bucket.getCount();
      }
    }
  }

  RegistryReader(PrometheusRegistry registry, LongSupplier nanoClock) {
    this.registry = registry;
    this.nanoClock = nanoClock;
    before = new Totals(nanoClock.getAsLong());
  }

  /** The requests since the previous call. */
  Traffic traffic() {
    Totals now = new Totals(nanoClock.getAsLong());
    for (var point : points("raftwood_http_requests", CounterDataPointSnapshot.class)) {
      now.http += now.count(point);
    }
    for (var point : points("raftwood_redis_commands", CounterDataPointSnapshot.class)) {
      now.redis += now.count(point);
    }
    for (String name : List.of("http_request", "redis_command")) {
      points("raftwood_" + name + "_duration_seconds", HistogramDataPointSnapshot.class)
          .forEach(now::time);
    }
    Totals then = before;
    before = now;
    return new Traffic(
        Math.max(1, TimeUnit.NANOSECONDS.toMillis(now.nanos - then.nanos)),
        now.http - then.http,
        now.redis - then.redis,
        now.failed - then.failed,
        now.rejected - then.rejected,
        IntStream.range(0, now.latencies.length)
            .mapToObj(i -> now.latencies[i] - then.latencies[i])
            .toList());
  }

  /** The value of a gauge; 0 if this node has none of that name. */
  long gauge(String name) {
    return points(name, GaugeDataPointSnapshot.class).stream()
        .mapToLong(point -> (long) point.getValue())
        .sum();
  }

  private <T extends DataPointSnapshot> List<T> points(String metric, Class<T> type) {
    return registry.scrape(metric::equals).stream()
        .flatMap(snapshot -> snapshot.getDataPoints().stream())
        .filter(point -> !isMonitoring(point.getLabels().get("op")))
        .map(type::cast)
        .toList();
  }

  private static boolean isMonitoring(String operation) {
    return operation != null && (MONITORING.contains(operation) || operation.startsWith("admin/"));
  }
}
