package io.raftwood.server.http.admin;

import com.alibaba.fastjson2.JSON;
import io.raftwood.admin.CacheAdmin;
import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("epoch", cache.epoch());
    cache.leader().ifPresent(leader -> fields.put("leader", leader));
    call.respond(json(fields));
  }

  private void reset(ApiExchange call) {
    long epoch = AdminParameters.number(call, "epoch", Long.MAX_VALUE);
    Optional<String> obstacle = cache.resetObstacle(epoch);
    if (obstacle.isPresent()) {
      call.respond(Reply.of(Outcome.CHANGE_REFUSED, obstacle.get()));
    } else {
      call.respondWhen(cache.reset(epoch), emptied -> json(Map.of("emptied", emptied)));
    }
  }

  private static Reply json(Map<String, Object> fields) {
    Bytes text = Bytes.wrap(JSON.toJSONBytes(fields)).concat(Bytes.utf8("\n"));
    return Reply.body(Outcome.OK, text, "application/json");
  }
}
