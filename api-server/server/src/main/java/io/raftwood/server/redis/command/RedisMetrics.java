package io.raftwood.server.redis.command;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.server.client.Outcome;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Metrics of the Redis ports. Labels are bounded: known commands and outcomes, never keys. */
public final class RedisMetrics {
  /** The label of requests that name no command. */
  static final String UNKNOWN = "unknown";

  private static final double NANOS_PER_SECOND = 1e9;

  private final Counter calls;
  private final Histogram durations;
  private final Counter refused;
  private final LongSupplier connections;
  private final Statistics statistics;
  private final SlowCommands slow = new SlowCommands();
  private final Monitors monitors = new Monitors();

  /** Cached by command: otherwise each request would cost two lookups by label list. */
  private final Map<String, Points> succeeded = new ConcurrentHashMap<>();

  private record Points(CounterDataPoint calls, DistributionDataPoint durations) {}

  /** Registers the metrics; {@code expired} counts what this node has purged. */
  public RedisMetrics(PrometheusRegistry registry, LongSupplier connections, ExpiryCounts expired) {
    this.connections = connections;
    calls =
        Counter.builder()
            .name("raftwood_redis_commands_total")
            .help("Commands of Redis' clients answered, by command and outcome.")
            .labelNames("command", "outcome")
            .withoutExemplars()
            .register(registry);
    durations =
        Histogram.builder()
            .name("raftwood_redis_command_duration_seconds")
            .help("Time from a command being read until its answer is known.")
            .labelNames("command")
            .classicOnly()
            .classicUpperBounds(0.000_25, 0.001, 0.002_5, 0.005, 0.01, 0.025, 0.1, 1, 5)
            .withoutExemplars()
            .register(registry);
    refused =
        Counter.builder()
            .name("raftwood_redis_rejected_total")
            .help("Connections of Redis' clients refused at once, by reason.")
            .labelNames("reason")
            .withoutExemplars()
            .register(registry);
    // A rate misses the first refusals unless the series begins at 0.
    refused.initLabelValues("connections");
    refused.initLabelValues("address");
    refused.initLabelValues("descriptors");
    GaugeWithCallback.builder()
        .name("raftwood_redis_connections")
        .help("Open connections of Redis' clients.")
        .callback(callback -> callback.call(connections.getAsLong()))
        .register(registry);
    statistics = new Statistics(durations, expired);
  }

  /** Registers the gauge of the {@code clients} that wait in a blocking call. */
  public static void registerBlocked(PrometheusRegistry registry, LongSupplier clients) {
    GaugeWithCallback.builder()
        .name("raftwood_redis_blocked_clients")
        .help("Connections of Redis' clients that wait in a blocking call.")
        .callback(callback -> callback.call(clients.getAsLong()))
        .register(registry);
  }

  /** For {@code INFO}. */
  public Statistics statistics() {
    return statistics;
  }

  /** For {@code SLOWLOG}. */
  public SlowCommands slow() {
    return slow;
  }

  public Monitors monitors() {
    return monitors;
  }

  public long connections() {
    return connections.getAsLong();
  }

  /** Counts a command; its name is empty if it is unknown. */
  public void replied(String command, String outcome, long nanos) {
    Points points =
        outcome.equals(Outcome.OK.token())
            ? succeeded.computeIfAbsent(command, name -> points(name, outcome))
            : points(command, outcome);
    points.calls().inc();
    if (!command.isEmpty()) {
      statistics.replied();
    }
    points.durations().observe(nanos / NANOS_PER_SECOND);
  }

  private Points points(String command, String outcome) {
    String label = command.isEmpty() ? UNKNOWN : command;
    return new Points(calls.labelValues(label, outcome), durations.labelValues(label));
  }

  /** Counts a connection that was closed because there are too many, in all or of an address. */
  public void connectionRefused(String reason) {
    refused.labelValues(reason).inc();
    statistics.rejected();
  }
}
