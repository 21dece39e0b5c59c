package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.framing.BadFramingException;
import io.raftwood.server.http.framing.RequestConduit;
import io.undertow.server.AbstractServerConnection;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderValues;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;
import java.util.Optional;
import java.util.Set;

/** Checks that need only the head of a request. */
public final class RequestHead {
  private static final HttpString TRACE = Methods.TRACE;
  private static final Set<String> ORIGINALS_METHODS =
      Set.of(
          "GET",
          "HEAD",
          "POST",
          "PUT",
          "DELETE",
          "MKCOL",
          "COPY",
          "MOVE",
          "OPTIONS",
          "PROPFIND",
          "PROPPATCH",
          "LOCK",
          "UNLOCK",
          "PATCH",
          "TRACE");
  private static final String CONTINUE = "100-continue";
  private static final String CLOSE = "close";
  private static final String KEEP = "keep-alive";

  private RequestHead() {}

  /** The conduit that the exchange's connection reads from. */
  public static RequestConduit conduit(HttpServerExchange exchange) {
    AbstractServerConnection connection = (AbstractServerConnection) exchange.getConnection();
    return (RequestConduit) connection.getOriginalSourceConduit();
  }

  /** Why the request is refused, or empty. */
  public static Optional<Reply> refusal(HttpServerExchange exchange) {
    Optional<BadFramingException> damage = conduit(exchange).refusal();
    if (damage.isPresent()) {
      return Optional.of(Reply.of(outcome(damage.get().kind()), damage.get().detail()));
    }
    HeaderValues expectations = exchange.getRequestHeaders().get(Headers.EXPECT);
    if (expectations != null && !isContinue(expectations)) {
      return Optional.of(Reply.of(Outcome.UNMET_EXPECTATION));
    }
    return Optional.empty();
  }

  private static Outcome outcome(BadFramingException.Kind kind) {
    switch (kind) {
      case TARGET_TOO_LONG:
        return Outcome.TARGET_TOO_LONG;
      case HEAD_TOO_LONG:
        return Outcome.HEAD_TOO_LONG;
      case VERSION:
        return Outcome.UNSUPPORTED_VERSION;
      case CODING:
        return Outcome.UNSUPPORTED_ENCODING;
      default:
        return Outcome.MALFORMED_REQUEST;
    }
  }

  /** Whether the client asks to close the connection; Undertow misses {@code close} in a list. */
  public static boolean closes(HttpServerExchange exchange) {
    HeaderValues options = exchange.getRequestHeaders().get(Headers.CONNECTION);
    if (options == null || options.size() == 1 && options.getFirst().equalsIgnoreCase(KEEP)) {
      return false;
    }
    for (String line : options) {
      for (String option : line.split(",", -1)) {
        if (option.trim().equalsIgnoreCase(CLOSE)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether the method is refused everywhere. */
  public static boolean refusesMethod(HttpServerExchange exchange) {
    return exchange.getRequestMethod().equals(TRACE)
        || exchange.getRequestMethod().equals(Methods.CONNECT);
  }

  /** Whether the original's server knows the method. */
  public static boolean isOriginals(HttpServerExchange exchange) {
    return ORIGINALS_METHODS.contains(exchange.getRequestMethod().toString());
  }

  private static boolean isContinue(HeaderValues expectations) {
    return expectations.size() == 1 && expectations.getFirst().trim().equalsIgnoreCase(CONTINUE);
  }
}
