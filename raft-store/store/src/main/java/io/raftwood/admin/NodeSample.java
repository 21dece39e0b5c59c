package io.raftwood.admin;

import java.util.List;

/**
 * The metrics of one node for one step of the last hour.
 *
 * @param second when the step ended by the node's wall clock, since 1970; a multiple of the step
 * @param elections that the node won during the step
 */
public record NodeSample(
    String node, long second, Traffic traffic, Gauges gauges, List<Election> elections) {
  /** How often a node takes a sample. */
  public static final int STEP_SECONDS = 5;

  /** How long samples are kept. */
  public static final int KEPT_SECONDS = 3600;

  /** How many elections a sample lists. */
  public static final int ELECTIONS_MAX = 16;

  /** The upper bounds of the latency buckets in seconds; those that HTTP and Redis share. */
  public static final List<Double> BUCKETS =
      List.of(0.000_25, 0.001, 0.002_5, 0.005, 0.01, 0.025, 0.1, 1.0, 5.0, Double.MAX_VALUE);

  public NodeSample {
    elections = List.copyOf(elections);
  }

  /**
   * The data requests completed during the step.
   *
   * @param millis since the previous sample, which is not exactly a step
   * @param failed requests that the cluster could not execute
   * @param rejected requests that were the client's mistake
   * @param latencies how many requests fell into each of the {@link #BUCKETS}
   */
  public record Traffic(
      long millis, long http, long redis, long failed, long rejected, List<Long> latencies) {
    public Traffic {
      if (millis <= 0 || latencies.size() != BUCKETS.size()) {
        throw new IllegalArgumentException(millis + " ms and " + latencies.size() + " buckets");
      }
      latencies = List.copyOf(latencies);
    }
  }

  /**
   * The state at the end of the step.
   *
   * @param lag committed log entries that the node's slowest replica has not applied
   * @param dataBytes of its replicas of data groups, on disk or waiting to be flushed
   * @param ledKeys in the groups that it leads, so that each key counts on one node
   * @param ledSlots of those groups
   * @param certificateExpires in seconds since 1970; 0 without a certificate
   */
  public record Gauges(
      long lag,
      long dataBytes,
      long ledKeys,
      long ledSlots,
      long httpConnections,
      long redisConnections,
      long certificateExpires) {}

  /** The node became the leader of {@code group} in {@code term}. */
  public record Election(long second, String group, long term) {}
}
