package io.raftwood.server.http.admin;

import io.raftwood.admin.CacheAdmin;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.CacheResetResponse;
import io.raftwood.server.response.CacheResponse;
import java.util.List;
import java.util.Optional;

/** {@code admin/cache}: the cache's epoch, and this node's part in a reset. Runs on I/O threads. */
public final class CacheResetHandler {
  private final CacheAdmin cache;

  public CacheResetHandler(CacheAdmin cache) {
    this.cache = cache;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("GET", "admin/cache", OutcomeGroup.ADMIN, this::show),
        Route.only("POST", "admin/cache/reset", OutcomeGroup.ADMIN, this::reset));
  }

  private void show(ApiExchange call) {
    call.respond(AdminHandler.compactJson(new CacheResponse(cache.epoch(), cache.leader())));
  }

  private void reset(ApiExchange call) {
    long epoch = AdminParameters.number(call, "epoch", Long.MAX_VALUE);
    Optional<String> obstacle = cache.resetObstacle(epoch);
    if (obstacle.isPresent()) {
      call.respond(Reply.of(Outcome.CHANGE_REFUSED, obstacle.get()));
    } else {
      call.respondWhen(
          cache.reset(epoch), emptied -> AdminHandler.compactJson(new CacheResetResponse(emptied)));
    }
  }
}
