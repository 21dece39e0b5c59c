package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A streaming response, read line by line. If the node closes it, fails or falls silent, the stream
 * resumes on the next node. Not thread-safe.
 */
public final class ResponseStream {
  /** The read timeout. An idle node sends a heartbeat every ten seconds. */
  private static final Duration SILENCE = Duration.ofSeconds(25);

  private static final Duration PAUSE = Duration.ofMillis(250);

  /** The error of a node at its watcher limit; another node may have capacity. */
  private static final String FULL = "too-many-watchers";

  private final List<String> endpoints;
  private final Duration limit;
  private final NodeClient http;
  private final ApiRefusals refusals;
  private final PrintWriter err;

  /** The failures since the last line, by endpoint. */
  private final Map<String, String> reasons = new LinkedHashMap<>();

  private boolean reachable;
  private boolean ended;
  private long lostAt;

  /** A consumer of lines. */
  @FunctionalInterface
  public interface Lines {
    /** Receives the next line; returns false to stop. */
    boolean take(String line);
  }

  /**
   * The timeout in {@code options} limits how long all nodes may be unavailable.
   *
   * @param err receives a notice of each failover
   */
  public ResponseStream(RequestFlags options, ApiRefusals refusals, PrintWriter err) {
    Identity identity = options.identity();
    this.endpoints = List.copyOf(options.endpoints());
    endpoints.forEach(NodeUrl::parse);
    identity.encryption().prepare(endpoints);
    this.limit = Duration.ofSeconds(options.timeoutSeconds());
    this.http = new NodeClient(identity);
    this.refusals = refusals;
    this.err = err;
  }

  /**
   * Streams lines until {@code lines} returns false.
   *
   * @param next builds the request that resumes after the last line
   * @throws CommandFailedException if no node can resume, or one rejects the request for good
   */
  public void follow(Supplier<ApiRequest> next, Lines lines) {
    for (int turn = 0; !ended; turn++) {
      String endpoint = endpoints.get(turn % endpoints.size());
      String end = followOne(endpoint, next.get(), lines);
      if (ended) {
        return;
      }
      if (reasons.isEmpty()) {
        lostAt = System.nanoTime();
        String other = endpoints.get((turn + 1) % endpoints.size());
        err.println("raftwood: " + endpoint + ": " + end + "; resuming at " + other);
      }
      reasons.put(endpoint, end);
      if (reasons.size() == endpoints.size()) {
        awaitNextRound(next.get());
      }
    }
  }

  /** Streams from {@code endpoint}, and returns why the stream ended. */
  private String followOne(String endpoint, ApiRequest request, Lines lines) {
    try {
      if (endpoints.size() > 1) {
        // Detects a frozen host, which accepts requests but never responds, without a long wait.
        http.get(endpoint, "/livez", ParallelRequests.PATIENCE);
      }
      Optional<ApiResponse> refusal =
          http.follow(
              endpoint,
              request,
              SILENCE,
              line -> {
                reasons.clear();
                ended = !lines.take(line);
                return !ended;
              });
      reachable = true;
      if (refusal.isEmpty()) {
        return "the node closed the stream";
      }
      ApiResponse reply = refusal.get();
      String word = reply.errorToken();
      if (!DataFailover.PASSING.contains(word) && !word.equals(FULL)) {
        throw AuthFailures.refusal(request, reply, http.named())
            .orElseGet(() -> refusals.of(request, reply));
      }
      return reply.error();
    } catch (IOException e) {
      reachable |= Attempts.isReachable(e);
      return NodeClient.reason(e);
    }
  }

  /** Pauses before a retry; fails after the timeout, or at once if no node was ever reached. */
  private void awaitNextRound(ApiRequest request) {
    if (!reachable || System.nanoTime() - lostAt > limit.toNanos()) {
      throw UnavailableMessage.unavailable(request, text(), reachable);
    }
    LockSupport.parkNanos(PAUSE.toNanos());
  }

  private String text() {
    return reasons.entrySet().stream()
        .map(entry -> "\n  " + entry.getKey() + ": " + entry.getValue())
        .collect(Collectors.joining());
  }
}
