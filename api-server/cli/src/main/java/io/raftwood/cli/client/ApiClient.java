package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The HTTP client with failover: it tries the nodes in turn until one gives a definite response. It
 * moves on after a connection failure, a slow response or a transient error, as far as the
 * request's {@link Retry} allows. Not thread-safe.
 */
public final class ApiClient {
  private final NodeClient http;
  private final FailoverPolicy policy;

  /** The endpoints in the order in which they are tried, unresponsive ones last. */
  private final List<String> endpoints;

  private String respondedLast;

  public ApiClient(List<String> endpoints, Identity identity, FailoverPolicy policy) {
    this(endpoints, new NodeClient(identity), policy);
  }

  ApiClient(List<String> endpoints, NodeClient http, FailoverPolicy policy) {
    http.identity().encryption().prepare(endpoints);
    this.http = http;
    this.policy = policy;
    this.endpoints = new ArrayList<>(endpoints);
  }

  /** A client like this one that refuses no cluster for its feature level. */
  public ApiClient ofAnyLevel() {
    return new ApiClient(endpoints, http.ofAnyLevel(), policy);
  }

  /** A client that sends {@code header} as authorization, unless this one has a user. */
  public ApiClient withDefaultUser(String header) {
    Identity user = new Identity(Optional.of(header), http.identity().encryption());
    return http.named() ? this : new ApiClient(endpoints, user, policy);
  }

  /**
   * Returns the successful response.
   *
   * @throws CommandFailedException when there is none
   */
  public ApiResponse send(ApiRequest request) {
    if (request.retry() != Retry.HEDGED && endpoints.size() > 1) {
      probe(request.target());
    }
    return checked(request, new Attempts(http, policy, request).onAny(endpoints));
  }

  /** The body of a {@code GET}. */
  public String get(String uri) {
    return send(ApiRequest.of("GET", uri)).text();
  }

  /** The response body of a {@code POST} that is executed at most once. */
  public String post(String uri, Bytes body) {
    return send(ApiRequest.of("POST", uri).withBody(body)).text();
  }

  /**
   * Starts or polls a job with a {@code POST} that is safe to repeat. The responding node runs it,
   * so it is tried first from now on.
   */
  public String poll(String uri) {
    return sendAndPreferResponder(ApiRequest.post(uri, Target.CLUSTER, Retry.HEDGED)).text();
  }

  private ApiResponse sendAndPreferResponder(ApiRequest request) {
    ApiResponse reply = send(request);
    endpoints.sort(Comparator.comparing(endpoint -> !endpoint.equals(reply.endpoint())));
    return reply;
  }

  /** Finds a node that responds, for a request that goes to one node at a time. */
  private void probe(Target target) {
    try {
      sendAndPreferResponder(ApiRequest.read("/livez", target));
    } catch (CommandFailedException e) {
      // Rounds have used up the timeout. Without them, the request itself reports what is wrong.
      if (policy.repeatsRounds() || e.token().equals(LevelCheck.TOO_OLD)) {
        throw e;
      }
    }
  }

  /** Like {@link #send}, but with a single attempt, on the node that responded last. */
  ApiResponse sendOnce(ApiRequest request) {
    String endpoint = Objects.requireNonNullElse(respondedLast, endpoints.get(0));
    return checked(request, new Attempts(http, policy, request).onceOn(endpoint));
  }

  private ApiResponse checked(ApiRequest request, ApiResponse reply) {
    respondedLast = reply.endpoint();
    policy.requireSuccess(request, reply, http.named());
    return reply;
  }

  /** Sends a read to {@code nodes} and returns the successful responses that arrive promptly. */
  public List<ApiResponse> sendToEach(List<String> nodes, ApiRequest request) {
    Duration wait = Attempts.least(ParallelRequests.PATIENCE, policy.timeout());
    return http.sendToEach(nodes, wait, node -> request).stream().filter(ApiResponse::ok).toList();
  }

  /**
   * Responses with the cluster's status, the most complete {@link ClusterStatus.View} first. All
   * nodes are asked only if the first to respond has an incomplete one.
   */
  public List<ApiResponse> statuses() {
    ApiResponse first = send(ClusterStatus.REQUEST);
    List<ApiResponse> all = new ArrayList<>(List.of(first));
    if (ClusterStatus.view(first) != ClusterStatus.View.COMPLETE) {
      List<String> others = new ArrayList<>(endpoints);
      others.remove(first.endpoint());
      all.addAll(sendToEach(others, ClusterStatus.REQUEST));
      all.sort(Comparator.comparing(ClusterStatus::view).reversed());
    }
    return all;
  }
}
