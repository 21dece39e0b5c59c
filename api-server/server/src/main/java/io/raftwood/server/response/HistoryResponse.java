package io.raftwood.server.response;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The response of {@code /metrics/history}. An unknown value of a series is written as null. */
public record HistoryResponse(
    long start,
    long step,
    List<Optional<Double>> httpPerSecond,
    List<Optional<Double>> redisPerSecond,
    List<Optional<Double>> failedPerSecond,
    List<Optional<Double>> rejectedPerSecond,
    List<Optional<Double>> p50Millis,
    List<Optional<Double>> p99Millis,
    List<Optional<Long>> keys,
    List<Optional<Long>> httpConnections,
    List<Optional<Long>> redisConnections,
    Map<String, List<Optional<Long>>> lagEntries,
    Map<String, List<Optional<Long>>> dataBytes,
    List<Election> elections) {
  /** A change of leader. */
  public record Election(long time, String group, long term, String leader) {}
}
