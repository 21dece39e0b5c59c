package io.raftwood.client.transport;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Tries the nodes in turn until one gives a definite response. It moves on after a connection
 * failure, a slow response or a transient error, as far as the request's {@link Retry} allows.
 * Thread-safe.
 */
public final class Failover {
  private final Transport transport;
  private final AtomicReference<List<String>> endpoints;

  public Failover(List<String> endpoints, Transport transport) {
    this.transport = transport;
    this.endpoints = new AtomicReference<>(List.copyOf(endpoints));
  }

  /** The endpoints in the order in which they are tried, unresponsive ones last. */
  public List<String> endpoints() {
    return endpoints.get();
  }

  /** Returns the definite response, which may be a rejection. */
  public Response send(Request request, RetryPolicy policy) throws UnsettledException {
    Attempts attempts = new Attempts(transport, policy, request);
    Response reply = attempts.onAny(endpoints());
    putLast(attempts::awaits);
    return reply;
  }

  /** Like {@link #send}; the node that has responded is tried first from now on. */
  public Response sendAndPreferResponder(Request request, RetryPolicy policy)
      throws UnsettledException {
    Response reply = send(request, policy);
    putLast(endpoint -> !endpoint.equals(reply.endpoint()));
    return reply;
  }

  /** Like {@link #send}, but with a single attempt. */
  public Response sendOnce(String endpoint, Request request, RetryPolicy policy)
      throws UnsettledException {
    return new Attempts(transport, policy, request).onceOn(endpoint);
  }

  private void putLast(Predicate<String> last) {
    endpoints.updateAndGet(
        order -> order.stream().sorted(Comparator.comparing(last::test)).toList());
  }
}
