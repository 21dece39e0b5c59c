package io.raftwood.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.SyncStatus;
import io.raftwood.kv.KvStore;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.server.client.AuditLog;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.SlowLog;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.http.access.AccessControl;
import io.raftwood.server.http.access.CrossSiteGuard;
import io.raftwood.server.http.call.DatabaseRoutes;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Preconditions;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestHead;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.hustdb.KvHandler;
import io.raftwood.server.http.hustdb.RecordRequests;
import io.raftwood.top.RequestSampler;
import io.undertow.server.HttpServerExchange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The context that all requests of an HTTP server share. Thread-safe.
 *
 * @param table maps outcomes to statuses and headers
 * @param budget memory for request bodies
 * @param responses memory for large responses that clients have not read yet
 * @param access authorizes requests
 * @param crossSite rejects cross-site requests
 * @param draining once set, every response closes its connection
 */
record HttpContext(
    HttpSettings settings,
    DatabaseRoutes routes,
    OutcomeTable table,
    Responder responder,
    ByteBudget budget,
    ByteBudget responses,
    HttpMetrics metrics,
    AccessControl access,
    CrossSiteGuard crossSite,
    SlowLog slow,
    AuditLog audit,
    RequestSampler sampler,
    AtomicBoolean draining) {
  /** The response to {@code TRACE} and {@code CONNECT}; it lists the allowed methods. */
  private static final Reply NO_TRACE =
      Reply.of(Outcome.METHOD_NOT_ALLOWED, "GET, HEAD, POST, PUT, DELETE, OPTIONS");

  /** A context for the key endpoints of {@code records}, whose requests are counted nowhere. */
  HttpContext forRecords(KvStore records, SyncStatus sync, SharedContext shared) {
    Transactions none =
        (_, _, _) -> CompletableFuture.failedFuture(new UnsupportedOperationException());
    return new HttpContext(
        settings,
        new DatabaseRoutes(
            new KvHandler(new RecordRequests(records, none, sync, settings)).routes(), List.of()),
        table,
        responder,
        shared.budget(),
        shared.replies(),
        new HttpMetrics(new PrometheusRegistry()),
        new AccessControl(shared.access()),
        crossSite,
        shared.slow(),
        shared.audit(),
        shared.sampler(),
        shared.draining());
  }

  /** The route for {@code path}, or one that rejects the request's method or database. */
  Route route(HttpServerExchange exchange, String path) {
    if (RequestHead.refusesMethod(exchange)) {
      return Route.none(Outcome.METHOD_NOT_ALLOWED).refusing(NO_TRACE);
    }
    Optional<String> login = AccessControl.takeDatabase(exchange);
    Route found = routes.find(path, login);
    if (login.isPresent() && !access.isOn()) {
      // An older node would ignore this login, and use database 0.
      return DatabaseRoutes.refusing(
          found, "a login chooses one only with auth.enabled, use /db/N/");
    }
    boolean strictly = settings.dialect().strict() && found.family() == OutcomeGroup.READ;
    if (strictly && !RequestHead.isOriginals(exchange)) {
      return found.refusing(Reply.of(Outcome.NOT_FOUND));
    }
    return found.allows(exchange.getRequestMethod().toString())
        ? guarded(found, exchange)
        : found.refused();
  }

  /** Refuses a write that would ignore a conditional header, unless the original does so too. */
  private Route guarded(Route route, HttpServerExchange exchange) {
    boolean exempt =
        settings.dialect().strict()
            ? route.family().ofHustdb() && route.database().isEmpty()
            : route.family().writesOneRecord();
    if (exempt || !route.changes()) {
      return route;
    }
    return Preconditions.firstHeader(exchange)
        .map(name -> route.refusing(Reply.of(Outcome.UNSUPPORTED_PRECONDITION, name)))
        .orElse(route);
  }
}
