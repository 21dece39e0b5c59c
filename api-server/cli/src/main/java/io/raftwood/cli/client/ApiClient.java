package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.Failover;
import io.raftwood.client.transport.ParallelRequests;
import io.raftwood.client.transport.Response;
import io.raftwood.client.transport.Retry;
import io.raftwood.client.transport.UnsettledException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A command's {@link Failover}, which turns all but success into its failure. Thread-safe. */
public final class ApiClient {
  private final NodeClient http;
  private final FailoverPolicy policy;
  private final Failover failover;
  private volatile String respondedLast;

  @FunctionalInterface
  private interface Sending {
    Response send() throws UnsettledException;
  }

  public ApiClient(List<String> endpoints, Identity identity, FailoverPolicy policy) {
    this(endpoints, new NodeClient(identity), policy);
  }

  ApiClient(List<String> endpoints, NodeClient http, FailoverPolicy policy) {
    http.identity().encryption().prepare(endpoints);
    this.http = http;
    this.policy = policy;
    this.failover = new Failover(endpoints, http.transport());
  }

  /** A client like this one that refuses no cluster for its feature level. */
  public ApiClient ofAnyLevel() {
    return new ApiClient(failover.endpoints(), http.ofAnyLevel(), policy);
  }

  /** A client that sends {@code header} as authorization, unless this one has a user. */
  public ApiClient withDefaultUser(String header) {
    Identity user = new Identity(Optional.of(header), http.identity().encryption());
    return http.named() ? this : new ApiClient(failover.endpoints(), user, policy);
  }

  /**
   * Returns the successful response.
   *
   * @throws CommandFailedException when there is none
   */
  public ApiResponse send(ApiRequest request) {
    if (request.retry() != Retry.HEDGED && failover.endpoints().size() > 1) {
      probe(request.target());
    }
    return checked(request, () -> failover.send(request.wire(), policy));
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
    return checked(request, () -> failover.sendAndPreferResponder(request.wire(), policy));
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
    String endpoint = Objects.requireNonNullElse(respondedLast, failover.endpoints().getFirst());
    return checked(request, () -> failover.sendOnce(endpoint, request.wire(), policy));
  }

  private ApiResponse checked(ApiRequest request, Sending sending) {
    ApiResponse reply;
    try {
      reply = ApiResponse.of(sending.send());
    } catch (UnsettledException e) {
      throw e.findings().interrupted() ? NodeClient.interrupted() : policy.failure(request, e);
    }
    respondedLast = reply.endpoint();
    policy.requireSuccess(request, reply, http.named());
    return reply;
  }

  /** Sends a read to {@code nodes} and returns the successful responses that arrive promptly. */
  public List<ApiResponse> sendToEach(List<String> nodes, ApiRequest request) {
    Duration wait = Collections.min(List.of(ParallelRequests.PATIENCE, policy.timeout()));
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
      List<String> others = new ArrayList<>(failover.endpoints());
      others.remove(first.endpoint());
      all.addAll(sendToEach(others, ClusterStatus.REQUEST));
      all.sort(Comparator.comparing(ClusterStatus::view).reversed());
    }
    return all;
  }
}
