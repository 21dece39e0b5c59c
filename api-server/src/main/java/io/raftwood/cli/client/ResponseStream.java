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
 * Follows an answer without an end, line by line. When the node that sends it ends, breaks off or
 * falls silent, the next one is asked to go on. For one thread.
 */
public final class ResponseStream {
  /** A node says something every ten seconds, even if nothing happens. */
  private static final Duration SILENCE = Duration.ofSeconds(25);

  private static final Duration PAUSE = Duration.ofMillis(250);

  /** Said by a node that has no room for one more who follows; another one may have. */
  private static final String FULL = "too-many-watchers";

  private final List<String> endpoints;
  private final Duration limit;
  private final NodeHttpClient http;
  private final ApiRefusals refusals;
  private final PrintWriter err;

  /** Why no node goes on, since the last line. */
  private final Map<String, String> reasons = new LinkedHashMap<>();

  private boolean somebodyThere;
  private boolean ended;
  private long lostAt;

  /** Takes lines. */
  @FunctionalInterface
  public interface Lines {
    /** Takes the next one; false = no more are wanted. */
    boolean take(String line);
  }

  /**
   * With what {@code options} ask for. Their time-out is how long all nodes may be away.
   *
   * @param err is told where it goes on
   */
  public ResponseStream(RequestFlags options, ApiRefusals refusals, PrintWriter err) {
    Identity identity = options.identity();
    this.endpoints = List.copyOf(options.endpoints());
    endpoints.forEach(NodeUrl::parse);
    identity.encryption().prepare(endpoints);
    this.limit = Duration.ofSeconds(options.timeoutSeconds());
    this.http = new NodeHttpClient(identity);
    this.refusals = refusals;
    this.err = err;
  }

  /**
   * Hands over lines until {@code lines} wants no more.
   *
   * @param next asks for what follows the last line
   * @throws CommandFailedException when no node goes on, or one refuses to for good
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

  /** Follows what {@code endpoint} sends; says why that has ended. */
  private String followOne(String endpoint, ApiRequest request, Lines lines) {
    try {
      if (endpoints.size() > 1) {
        // One that takes requests and stays silent, as a frozen host does, is found out soon.
        http.send(endpoint, ApiRequest.read("/livez", request.target()), ParallelRequests.PATIENCE);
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
      somebodyThere = true;
      if (refusal.isEmpty()) {
        return "the node closed the stream";
      }
      ApiResponse reply = refusal.get();
      String word = reply.errorToken();
      if (!ApiClient.PASSING.contains(word) && !word.equals(FULL)) {
        throw AuthFailures.refusal(request, reply, http.named())
            .orElseGet(() -> refusals.of(request, reply));
      }
      return reply.error();
    } catch (IOException e) {
      somebodyThere |= !(e instanceof NotSentException);
      return HttpExchange.reason(e);
    }
  }

  /** Where nobody listens at the beginning, nobody is waited for. */
  private void awaitNextRound(ApiRequest request) {
    if (!somebodyThere || System.nanoTime() - lostAt > limit.toNanos()) {
      throw UnavailableMessage.unavailable(request, text(), somebodyThere);
    }
    LockSupport.parkNanos(PAUSE.toNanos());
  }

  private String text() {
    return reasons.entrySet().stream()
        .map(entry -> "\n  " + entry.getKey() + ": " + entry.getValue())
        .collect(Collectors.joining());
  }
}
