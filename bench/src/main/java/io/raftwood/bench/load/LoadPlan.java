package io.raftwood.bench.load;

import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.LoadOperation;
import io.raftwood.bench.wire.RequestShape;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * The plan of a load run: its servers, connections, workload and timing.
 *
 * @param endpoints connections are spread over them in turn
 * @param connections number of keep-alive connections
 * @param pipeline requests in flight on each connection, at most
 * @param threads number of selector loops
 * @param workload what the requests are
 * @param timing how long
 */
public record LoadPlan(
    List<InetSocketAddress> endpoints,
    int connections,
    int pipeline,
    int threads,
    Workload workload,
    Timing timing) {
  public LoadPlan {
    endpoints = List.copyOf(endpoints);
    require(!endpoints.isEmpty(), "at least one endpoint is needed");
    require(connections >= 1 && connections <= 10_000, "connections: 1..10000");
    require(pipeline >= 1 && pipeline <= 1000, "pipeline: 1..1000");
    require(threads >= 1 && threads <= connections, "threads: 1..connections");
  }

  InetSocketAddress endpoint(int number) {
    return endpoints.get(number % endpoints.size());
  }

  LoadPlan withConnections(int other) {
    return new LoadPlan(endpoints, other, pipeline, Math.min(threads, other), workload, timing);
  }

  LoadPlan with(Timing other) {
    return new LoadPlan(endpoints, connections, pipeline, threads, workload, other);
  }

  /** A copy with another seed for keys and values. */
  LoadPlan withSeed(long seed) {
    RequestShape old = workload.shape();
    RequestShape shape =
        new RequestShape(
            old.consistency(),
            old.keys(),
            old.valueBytes(),
            seed,
            old.calls(),
            old.redisLoad(),
            old.database());
    Workload drawn =
        new Workload(
            workload.mix(), shape, workload.distribution(), workload.preload(), workload.dialect());
    return new LoadPlan(endpoints, connections, pipeline, threads, drawn, timing);
  }

  /** A copy for when the keys exist already. */
  LoadPlan withoutPreload() {
    Workload there =
        new Workload(
            workload.mix(), workload.shape(), workload.distribution(), false, workload.dialect());
    return new LoadPlan(endpoints, connections, pipeline, threads, there, timing);
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /**
   * The requests of a load.
   *
   * @param mix which operations
   * @param shape of all of them
   * @param distribution how often each key is used
   * @param preload whether every key is put, or loaded, once before the warm-up
   * @param dialect whose protocol
   */
  public record Workload(
      LoadMix mix,
      RequestShape shape,
      KeyDistribution distribution,
      boolean preload,
      Dialect dialect) {
    /** Whether the keys are put in batches, before the loops begin. */
    boolean preloadsInBatches() {
      return preload
          && RecordPreload.DIALECTS.contains(dialect)
          && shape.redisLoad().isEmpty()
          && mix.preloading() == LoadOperation.PUT
          && shape.keys() >= RecordPreload.KEYS_MIN;
    }

    /** Whether the loops put each key first. */
    boolean preloadsByRequests() {
      return preload && !mix.ofTree() && !preloadsInBatches();
    }
  }

  /**
   * The timing of a load.
   *
   * @param warmUp load without measuring
   * @param duration load that is measured
   * @param timeout of one request; its connection is then replaced
   * @param ratePerSecond requests of all connections together, at a constant rate (open loop); 0 =
   *     each connection sends when its response is there (closed loop)
   */
  public record Timing(Duration warmUp, Duration duration, Duration timeout, long ratePerSecond) {
    /** The shortest load that is measured. */
    public static final Duration DURATION_MIN = Duration.ofMillis(10);

    public Timing {
      require(!warmUp.isNegative(), "warmup: not negative");
      require(duration.compareTo(DURATION_MIN) >= 0, "duration: at least 10ms");
      require(timeout.compareTo(Duration.ofMillis(10)) >= 0, "timeout: at least 10ms");
      require(ratePerSecond >= 0 && ratePerSecond <= 10_000_000, "rate: 0..10000000");
    }
  }
}
