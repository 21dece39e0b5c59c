package io.raftwood.server.http;

import io.raftwood.server.client.ByteBudget;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.SlowLog;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.http.access.AccessControl;
import io.raftwood.server.http.access.CrossSiteGuard;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestHead;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.call.Routes;
import io.undertow.server.HttpServerExchange;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What all requests of an endpoint share. Thread-safe.
 *
 * @param settings limits and time limits
 * @param routes the endpoints
 * @param table what outcomes look like
 * @param responder puts them on the wire
 * @param budget for bodies being held
 * @param responses for long answers that clients have not taken yet
 * @param metrics counts
 * @param access who may call what
 * @param pages refuses what other sites' web pages send
 * @param slow keeps the slow requests
 * @param draining once set, every answer closes its connection
 */
record HttpContext(
    HttpSettings settings,
    Routes routes,
    OutcomeTable table,
    Responder responder,
    ByteBudget budget,
    ByteBudget responses,
    HttpMetrics metrics,
    AccessControl access,
    CrossSiteGuard pages,
    SlowLog slow,
    AtomicBoolean draining) {
  /** The other methods; who asks for one that is refused everywhere is told those. */
  private static final Reply NO_TRACE =
      Reply.of(Outcome.METHOD_NOT_ALLOWED, "GET, HEAD, POST, PUT, DELETE, OPTIONS");

  /** Where the request of {@code exchange} for {@code path} leads. */
  Route route(HttpServerExchange exchange, String path) {
    if (RequestHead.refusesMethod(exchange)) {
      return Route.none(Outcome.METHOD_NOT_ALLOWED).refusing(NO_TRACE);
    }
    Route found = routes.find(path);
    boolean strictly = settings.dialect().strict() && found.family() == OutcomeGroup.READ;
    if (strictly && !RequestHead.isOriginals(exchange)) {
      return found.refusing(Reply.of(Outcome.NOT_FOUND));
    }
    return found.allows(exchange.getRequestMethod().toString()) ? found : found.refused();
  }
}
