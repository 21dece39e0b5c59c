package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.cluster.growth.SplitGuard;
import io.raftwood.cluster.growth.Survey;
import io.raftwood.kv.KvLimits;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.GuardResponse;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** {@code admin/guard}: shows and clears the split guard. Runs on I/O threads. */
public record GuardHandler(ClusterAdmin admin) {
  public List<Route> routes() {
    return List.of(
        Route.only(
            "GET", "admin/guard", OutcomeGroup.ADMIN, call -> respond(call, admin.growth().look())),
        Route.only(
            "POST",
            "admin/guard/clear",
            OutcomeGroup.ADMIN,
            call -> respond(call, admin.growth().clearGuard(database(call)))));
  }

  /** An empty value is refused, not taken for all databases. */
  private static OptionalInt database(ApiExchange call) {
    return call.query().mentions("database")
        ? OptionalInt.of((int) AdminParameters.number(call, "database", KvLimits.DATABASES - 1))
        : OptionalInt.empty();
  }

  private static void respond(ApiExchange call, CompletableFuture<Survey> survey) {
    call.respondWhen(
        GrowthHandler.orRefusal(survey.thenApply(GuardHandler::status), Outcome.CHANGE_REFUSED),
        reply -> reply);
  }

  private static Reply status(Survey survey) {
    SplitGuard guard = survey.guard();
    return AdminHandler.json(
        new GuardResponse(
            guard.observed().toSeconds(),
            guard.failure().isEmpty(),
            guard.all(survey.map().sharding().rule()),
            guard.warning(),
            survey.hashTagsWarning()));
  }
}
