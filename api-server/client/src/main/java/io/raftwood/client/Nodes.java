package io.raftwood.client;

import io.raftwood.client.transport.DataPolicy;
import io.raftwood.client.transport.Exchange;
import io.raftwood.client.transport.Failover;
import io.raftwood.client.transport.NotSentException;
import io.raftwood.client.transport.Request;
import io.raftwood.client.transport.Response;
import io.raftwood.client.transport.ResponseStream;
import io.raftwood.client.transport.Transport;
import io.raftwood.client.transport.UnsettledException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A client's way to the cluster, which turns failures into its exceptions. Thread-safe. */
final class Nodes {
  private final Transport transport;
  private final Failover failover;
  private final Duration timeout;
  private final Optional<Consistency> consistency;

  /** What ends each open watch and lock. */
  private final Map<Object, Runnable> open = new ConcurrentHashMap<>();

  private volatile boolean closed;

  private record Policy(Duration timeout) implements DataPolicy {}

  Nodes(
      List<String> endpoints, Transport http, Duration timeout, Optional<Consistency> consistency) {
    this.transport = (endpoint, request, limit) -> ofNewNode(http.open(endpoint, request, limit));
    this.failover = new Failover(endpoints, transport);
    this.timeout = timeout;
    this.consistency = consistency;
  }

  /** A node of 1.3.0 knows no path with a database. During an upgrade, another one can serve. */
  private static Exchange ofNewNode(Exchange exchange) throws IOException {
    if (exchange.head().errorToken().equals("unknown-path")) {
      exchange.abort();
      throw new NotSentException(new IOException("the node is older than this client"));
    }
    return exchange;
  }

  Duration timeout() {
    return timeout;
  }

  String consistency(Consistency usual) {
    return consistency.orElse(usual).name().toLowerCase(Locale.ROOT);
  }

  /** Returns the successful response, or one that refuses with an error among {@code expected}. */
  Response send(Request request, Duration limit, String... expected) {
    requireOpen();
    Response reply;
    try {
      reply = failover.sendAndPreferResponder(request, new Policy(limit));
    } catch (UnsettledException e) {
      throw request.writes() && e.findings().mayBeDone()
          ? unknown(request, e)
          : unavailable(request, e);
    }
    if (reply.ok() || List.of(expected).contains(reply.errorToken())) {
      return reply;
    }
    throw refused(request, reply);
  }

  ResponseStream stream() {
    return new ResponseStream(failover.endpoints(), transport, timeout);
  }

  private static RaftwoodException unknown(Request request, UnsettledException e) {
    return new OutcomeUnknownException(
        request.path() + ": the write may have taken effect, or may still:" + e.reasons());
  }

  static RaftwoodException unavailable(Request request, UnsettledException e) {
    String why = e.findings().interrupted() ? ": interrupted" : ": no node could serve the request";
    return new UnavailableException(request.path() + why + ", nothing was changed:" + e.reasons());
  }

  static RaftwoodException refused(Request request, Response reply) {
    return reply.errorToken().equals("gone")
        ? new CursorGoneException(reply.error())
        : new RefusedException(
            reply.error(),
            request.path() + ": " + reply.endpoint() + " refused with " + reply.error());
  }

  /** Runs {@code end} when the client is closed, unless {@code owner} is forgotten before. */
  void register(Object owner, Runnable end) {
    open.put(owner, end);
    if (closed) {
      end.run();
      requireOpen();
    }
  }

  void forget(Object owner) {
    open.remove(owner);
  }

  void close() {
    // Locks need the client for their release. The second pass ends what was opened meanwhile.
    open.values().forEach(Runnable::run);
    closed = true;
    open.values().forEach(Runnable::run);
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the client is closed");
    }
  }
}
