package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The HTTP client with failover: it tries the nodes in turn until one gives a definite response. It
 * moves on after a connection failure, a slow response or a transient error. A write is retried
 * with the same idempotency key, so it is applied once. The first attempt to arrive decides the
 * outcome, even a rejection, so all definite responses agree. Not thread-safe.
 */
final class ApiClient {
  /** A node responds within ten seconds, by default, if it can. */
  private static final Duration ATTEMPT = Duration.ofSeconds(12);

  /** With less time left, an attempt would only make the outcome of a write unknown. */
  private static final Duration ATTEMPT_MIN = Duration.ofMillis(500);

  private static final Duration PAUSE = Duration.ofMillis(250);

  private static final String UNKNOWN = "outcome-unknown";
  private static final String DISK_FULL = "disk-full";

  /** Transient errors, which a retry on this or another node may not get. */
  static final Set<String> PASSING = Set.of("no-quorum", "overloaded", "not-ready", UNKNOWN);

  private final NodeHttpClient http;

  /** The endpoints in the order in which they are tried, unresponsive ones last. */
  private final List<String> endpoints;

  private final Duration limit;
  private final ApiRefusals refusals;
  private String respondedLast;

  /**
   * Creates a client of {@code endpoints}.
   *
   * @param limit the timeout of each request, including retries
   * @param refusals turns rejections into exceptions
   * @throws CommandFailedException (usage) if an endpoint is not a valid {@link NodeUrl}
   */
  ApiClient(List<String> endpoints, Duration limit, Identity identity, ApiRefusals refusals) {
    this.http = new NodeHttpClient(identity);
    endpoints.forEach(NodeUrl::parse);
    identity.encryption().prepare(endpoints);
    this.endpoints = new ArrayList<>(endpoints);
    this.respondedLast = endpoints.get(0);
    this.limit = limit;
    this.refusals = refusals;
  }

  /**
   * Returns the successful response: status 200 without {@code Error}, or one that reports diverged
   * copies.
   *
   * @throws CommandFailedException when there is none
   */
  ApiResponse send(ApiRequest request) {
    if (!request.mayBeAskedTwice() && endpoints.size() > 1) {
      // This request goes to one node at a time, so first find one that responds.
      send(ApiRequest.read("/livez", request.target()));
    }
    Tries tries = new Tries(request, System.nanoTime() + limit.toNanos());
    while (!tries.settledInRound(endpoints) && !tries.settledInPause()) {
      if (!tries.worthAnotherRound()) {
        throw tries.failure();
      }
    }
    endpoints.sort(Comparator.comparing(tries.questions::awaits));
    respondedLast = tries.reply.endpoint();
    return tries.reply();
  }

  /** Like {@link #send}, but with a single attempt, on the node that responded last. */
  ApiResponse sendOnce(ApiRequest request) {
    Tries tries = new Tries(request, System.nanoTime() + limit.toNanos());
    tries.ask(respondedLast);
    if (!tries.settledWithin(least(ATTEMPT, limit))) {
      throw tries.failure();
    }
    return tries.reply();
  }

  /** Sends a read to all nodes and returns the successful responses that arrive promptly. */
  List<ApiResponse> sendToEach(ApiRequest request) {
    return ParallelRequests.ofAll(
            endpoints,
            least(ParallelRequests.PATIENCE, limit),
            endpoint -> () -> http.send(endpoint, request, limit))
        .values()
        .stream()
        .flatMap(said -> said.response().stream())
        .filter(said -> said.status() == 200 && said.error().isEmpty())
        .toList();
  }

  private static Duration least(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  /** The attempts of one request. */
  private final class Tries {
    private final ParallelRequests<ApiResponse> questions = new ParallelRequests<>();
    private final ApiRequest request;
    private final long end;
    private final Map<String, String> reasons = new LinkedHashMap<>();
    private ApiResponse reply;
    private boolean reachable;
    private boolean mayBeDone;
    private boolean responseLost;

    Tries(ApiRequest request, long end) {
      this.request = request;
      this.end = end;
    }

    /** Tries each endpoint that has no attempt in flight, until a response is definite. */
    boolean settledInRound(List<String> endpoints) {
      reachable = false;
      for (String endpoint : endpoints) {
        if (!questions.awaits(endpoint) && maySend()) {
          ask(endpoint);
          if (settledWithin(patience(endpoints.size()))) {
            return true;
          }
        }
      }
      return false;
    }

    boolean settledInPause() {
      return worthAnotherRound() && settledWithin(least(PAUSE, left()));
    }

    private void ask(String endpoint) {
      Duration attempt = least(ATTEMPT, left());
      reasons.put(endpoint, "no response");
      questions.ask(endpoint, attempt, () -> http.send(endpoint, request, attempt));
    }

    /** The delay before the next node is tried; for hedged requests, all fit in half the time. */
    private Duration patience(int nodes) {
      return request.mayBeAskedTwice()
          ? least(ParallelRequests.PATIENCE, left().dividedBy(2L * nodes))
          : least(ATTEMPT, left());
    }

    private Duration left() {
      return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
    }

    private boolean maySend() {
      return left().compareTo(ATTEMPT_MIN) >= 0
          && (request.mayBeRepeated() || !responseLost && !questions.awaitsSomebody());
    }

    /** Whether the next response arrives in time and is definite. */
    private boolean settledWithin(Duration wait) {
      Optional<ParallelRequests.Result<ApiResponse>> next = questions.next(wait);
      return next.isPresent() && settledBy(next.get());
    }

    private boolean settledBy(ParallelRequests.Result<ApiResponse> next) {
      next.failure().ifPresent(failure -> failed(next.endpoint(), failure));
      if (next.response().isEmpty()) {
        return false;
      }
      reply = next.response().get();
      reachable = true;
      mayBeDone |= reply.error().equals(UNKNOWN);
      reasons.put(reply.endpoint(), reply.error());
      return !PASSING.contains(reply.error()) && !(mayBeDone() && isDiskFull());
    }

    private void failed(String endpoint, IOException failure) {
      reasons.put(endpoint, HttpExchange.reason(failure));
      if (!(failure instanceof NotSentException)) {
        reachable = true;
        responseLost = true;
        mayBeDone |= request.idempotencyKey().isPresent();
      }
    }

    private boolean mayBeDone() {
      return mayBeDone || request.idempotencyKey().isPresent() && questions.awaitsSomebody();
    }

    /** False if every connection was refused: an immediate retry would be refused too. */
    boolean worthAnotherRound() {
      return questions.awaitsSomebody() ? !left().isZero() : (reachable || mayBeDone) && maySend();
    }

    ApiResponse reply() {
      if (reply.status() == 200 && reply.error().isEmpty() || reply.diverged()) {
        return reply;
      }
      if (isDiskFull()) {
        throw UnavailableMessage.diskFull(request, reply);
      }
      throw AuthFailures.refusal(request, reply, http.named()).orElse(refusals.of(request, reply));
    }

    /** Nodes check this before the idempotency key, so it settles no earlier attempt. */
    private boolean isDiskFull() {
      return reply.error().equals(DISK_FULL);
    }

    CommandFailedException failure() {
      String all =
          reasons.entrySet().stream()
              .map(entry -> "\n  " + entry.getKey() + ": " + entry.getValue())
              .collect(Collectors.joining());
      return mayBeDone()
          ? UnavailableMessage.unknown(request, all)
          : UnavailableMessage.unavailable(request, all, reachable || questions.awaitsSomebody());
    }
  }
}
