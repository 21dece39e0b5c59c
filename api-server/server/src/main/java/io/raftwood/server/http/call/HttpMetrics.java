package io.raftwood.server.http.call;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.server.client.Outcome;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** The metrics of the HTTP layer. Labels are bounded: operations and outcomes, never keys. */
public final class HttpMetrics {
  private static final double NANOS_PER_SECOND = 1e9;

  private final PrometheusRegistry registry;
  private final Counter requests;
  private final Histogram durations;
  private final Counter batched;
  private final Counter transactions;
  private final Counter refusedConnections;
  private final Map<String, DataPoints[]> points = new ConcurrentHashMap<>();
  private final Map<String, CounterDataPoint[]> batchPoints = new ConcurrentHashMap<>();

  /** Registers in {@code registry}. */
  public HttpMetrics(PrometheusRegistry registry) {
    this.registry = registry;
    requests =
        Counter.builder()
            .name("raftwood_http_requests_total")
            .help("Requests completed, by operation and outcome.")
            .labelNames("op", "outcome")
            .withoutExemplars()
            .register(registry);
    durations =
        Histogram.builder()
            .name("raftwood_http_request_duration_seconds")
            .help(
                "Time from the end of a request's headers until the client has read its"
                    + " response.")
            .labelNames("op", "outcome")
            .classicOnly()
            .classicUpperBounds(
                0.000_25, 0.000_5, 0.001, 0.002_5, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5)
            .withoutExemplars()
            .register(registry);
    batched =
        Counter.builder()
            .name("raftwood_http_batch_commands_total")
            .help("Commands of batches and transactions completed, by operation and outcome.")
            .labelNames("op", "outcome")
            .withoutExemplars()
            .register(registry);
    transactions =
        Counter.builder()
            .name("raftwood_http_transactions_total")
            .help("Transactions executed, by the branch that was taken.")
            .labelNames("branch")
            .withoutExemplars()
            .register(registry);
    refusedConnections =
        Counter.builder()
            .name("raftwood_http_rejected_total")
            .help("Connections rejected on accept, by reason.")
            .labelNames("reason")
            .withoutExemplars()
            .register(registry);
    refusedConnections.initLabelValues("connections");
    refusedConnections.initLabelValues("address");
    refusedConnections.initLabelValues("descriptors");
  }

  /** Registers a gauge that is read at each scrape. */
  public void gauge(String name, String help, LongSupplier value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .callback(callback -> callback.call(value.getAsLong()))
        .register(registry);
  }

  /** Counts a completed request. */
  public void responded(String operation, Outcome outcome, long nanos) {
    DataPoints[] ofOperation =
        points.computeIfAbsent(operation, name -> new DataPoints[Outcome.values().length]);
    DataPoints found = ofOperation[outcome.ordinal()];
    if (found == null) {
      // A race stores an equal object twice: both lead to the same data points.
      found =
          new DataPoints(
              requests.labelValues(operation, outcome.token()),
              durations.labelValues(operation, outcome.token()));
      ofOperation[outcome.ordinal()] = found;
    }
    found.count.inc();
    found.duration.observe(nanos / NANOS_PER_SECOND);
  }

  /** Counts a completed command of a batch. */
  public void batched(String operation, Outcome outcome) {
    CounterDataPoint[] ofOperation =
        batchPoints.computeIfAbsent(
            operation, name -> new CounterDataPoint[Outcome.values().length]);
    CounterDataPoint found = ofOperation[outcome.ordinal()];
    if (found == null) {
      // As above: a race stores an equal object twice.
      found = batched.labelValues(operation, outcome.token());
      ofOperation[outcome.ordinal()] = found;
    }
    found.inc();
  }

  /** Counts an executed transaction. */
  public void transaction(String branch) {
    transactions.labelValues(branch).inc();
  }

  /** Counts a connection that was closed at the total or the per-address limit. */
  public void connectionRefused(String reason) {
    refusedConnections.labelValues(reason).inc();
  }

  private record DataPoints(CounterDataPoint count, DistributionDataPoint duration) {}
}
