package io.raftwood.server.http;

import io.raftwood.raft.Deadline;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.SlowRequest;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.http.call.RequestHead;
import io.raftwood.server.http.call.RequestId;
import io.raftwood.top.Requester;
import io.undertow.server.HttpServerExchange;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The timing of one request: its timeouts, and its entry in the slow log. */
final class RequestClock {
  /** The store replies by the deadline; this much later the request ends without it. */
  private static final long STORE_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long a user whose access was revoked may still read a finished response. */
  private static final Duration REVOKED_WRITE = Duration.ofSeconds(5);

  private final HttpTimeouts timeouts;
  private final long startNanos = System.nanoTime();
  private long responseNanos;

  RequestClock(HttpTimeouts timeouts) {
    this.timeouts = timeouts;
  }

  Deadline deadline() {
    return new Deadline(startNanos + timeouts.request().toNanos());
  }

  void responseBegins() {
    responseNanos = System.nanoTime();
  }

  long sinceResponse(long now) {
    return now - responseNanos;
  }

  boolean isOverdue(long now) {
    return exceeds(now - startNanos, timeouts.request());
  }

  boolean isStoreOverdue(long now) {
    return isOverdue(now - STORE_GRACE_NANOS);
  }

  /** Whether the body, whose last byte came at {@code lastByteNanos}, takes too long. */
  boolean isBodyOverdue(long now, long lastByteNanos) {
    return isOverdue(now) || exceeds(now - lastByteNanos, timeouts.stall());
  }

  /** Whether a client that has not read its response for {@code nanos} is too slow. */
  boolean isResponseOverdue(long nanos, boolean lingers, BooleanSupplier revoked) {
    return exceeds(nanos, lingers ? timeouts.linger() : timeouts.write())
        || exceeds(nanos, REVOKED_WRITE) && revoked.getAsBoolean();
  }

  private static boolean exceeds(long nanos, Duration limit) {
    return nanos > limit.toNanos();
  }

  long sinceStart(long now) {
    return now - startNanos;
  }

  /** The slow log's entry for the request, which took {@code nanos}. */
  SlowRequest slow(
      HttpServerExchange exchange,
      RequestId id,
      String operation,
      Requester from,
      Outcome outcome,
      long nanos) {
    // A closed connection has no address, and a client may have left before the response.
    InetSocketAddress client = exchange.getSourceAddress();
    long untilResponse = responseNanos == 0 ? nanos : responseNanos - startNanos;
    return new SlowRequest(
        id.text(),
        Instant.now().minusNanos(nanos).truncatedTo(ChronoUnit.MILLIS),
        operation,
        RequestHead.conduit(exchange).target(),
        client == null ? "" : client.getHostString(),
        from,
        outcome.token(),
        TimeUnit.NANOSECONDS.toMillis(untilResponse),
        TimeUnit.NANOSECONDS.toMillis(nanos));
  }
}
