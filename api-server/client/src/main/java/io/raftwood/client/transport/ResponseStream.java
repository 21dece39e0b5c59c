package io.raftwood.client.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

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
  private final Transport http;

  /** The failures since the last line, by endpoint. */
  private final Map<String, String> reasons = new LinkedHashMap<>();

  private boolean reachable;
  private long lostAt;

  /** Is told when a stream that had worked moves on to another node. */
  @FunctionalInterface
  public interface Listener {
    void resuming(String lost, String reason, String next);
  }

  /** {@code limit} is how long all nodes may be unavailable. */
  public ResponseStream(List<String> endpoints, Transport http, Duration limit) {
    this.endpoints = endpoints.stream().distinct().toList();
    this.http = http;
    this.limit = limit;
  }

  /**
   * Streams lines until {@code lines} returns false.
   *
   * @param next builds the request that resumes after the last line
   * @return the response of a node that has rejected the request for good
   * @throws UnsettledException if no node can resume, or the thread is interrupted
   */
  public Optional<Response> follow(
      Supplier<Request> next, Predicate<String> lines, Listener listener)
      throws UnsettledException {
    for (int turn = 0; ; turn = (turn + 1) % endpoints.size()) {
      String endpoint = endpoints.get(turn);
      String end;
      try {
        Optional<Response> refusal = followOne(endpoint, next.get(), lines);
        if (refusal.filter(ResponseStream::isPassing).isEmpty()) {
          return refusal;
        }
        end = refusal.get().error();
      } catch (IOException e) {
        reachable |= Attempts.isReachable(e);
        end = Transport.reason(e);
      }
      if (reasons.isEmpty()) {
        lostAt = System.nanoTime();
        listener.resuming(endpoint, end, endpoints.get((turn + 1) % endpoints.size()));
      }
      reasons.put(endpoint, end);
      awaitNextAttempt();
    }
  }

  /** Streams from {@code endpoint}, and returns the response only if it is a rejection. */
  private Optional<Response> followOne(String endpoint, Request request, Predicate<String> lines)
      throws IOException {
    if (endpoints.size() > 1) {
      // Detects a frozen host, which accepts requests but never responds, without a long wait.
      http.send(endpoint, Request.PROBE, ParallelRequests.PATIENCE);
    }
    Exchange exchange = http.open(endpoint, request, SILENCE);
    reachable = true;
    if (!exchange.head().ok()) {
      return Optional.of(exchange.complete());
    }
    exchange.stream(line -> {
      reasons.clear();
      return lines.test(line);
    });
    return Optional.empty();
  }

  private static boolean isPassing(Response reply) {
    return DataPolicy.isPassing(reply) || reply.errorToken().equals(FULL);
  }

  /** Pauses once all nodes have failed; fails after the limit, or at once if none was reached. */
  private void awaitNextAttempt() throws UnsettledException {
    boolean allFailed = reasons.size() == endpoints.size();
    boolean interrupted = Thread.currentThread().isInterrupted();
    if (interrupted || allFailed && (!reachable || System.nanoTime() - lostAt > limit.toNanos())) {
      throw new UnsettledException(
          reasons,
          new UnsettledException.Findings(
              reachable, reachable, Optional.empty(), false, interrupted));
    }
    if (allFailed) {
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }
}
