package io.raftwood.server.response;

import java.util.List;
import java.util.Optional;

/** The response of {@code /admin/slowlog}. */
public record SlowLogResponse(
    String node, long thresholdMillis, long total, List<Request> requests) {
  /** A slow request. */
  public record Request(
      String began,
      String id,
      String operation,
      String target,
      String client,
      Optional<String> user,
      Optional<Integer> database,
      String outcome,
      long answerMillis,
      long totalMillis) {}
}
