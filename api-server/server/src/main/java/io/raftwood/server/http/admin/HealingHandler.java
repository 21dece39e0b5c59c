package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.HealingResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@code admin/healing}: shows, switches and pauses healing. Runs on I/O threads. */
public record HealingHandler(ClusterAdmin admin) {
  private static final long MILLIS_MAX = HealingPolicy.DURATION_MAX.toMillis();

  public List<Route> routes() {
    return List.of(
        Route.only("GET", "admin/healing", OutcomeGroup.ADMIN, call -> call.respond(status())),
        change("on", call -> new PlacementCommand.SetHealing(delay(call))),
        change("off", call -> new PlacementCommand.SetHealing(0)),
        change(
            "pause",
            call ->
                new PlacementCommand.PauseHealing(
                    System.currentTimeMillis()
                        + AdminParameters.number(call, "millis", MILLIS_MAX))),
        change("resume", call -> new PlacementCommand.PauseHealing(0)));
  }

  /** Without the parameter, the present delay stays. */
  private long delay(ApiExchange call) {
    if (call.query().first("millis").isEmpty()) {
      return admin
          .clusterMap()
          .map(ClusterMap::healing)
          .filter(HealingPolicy::isOn)
          .map(HealingPolicy::delayMillis)
          .orElse(HealingPolicy.DELAY.toMillis());
    }
    long millis = AdminParameters.number(call, "millis", MILLIS_MAX);
    if (millis < HealingPolicy.DELAY_MIN.toMillis()) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "millis");
    }
    return millis;
  }

  private Route change(String verb, Function<ApiExchange, ClusterCommand> command) {
    return Route.only(
        "POST",
        "admin/healing/" + verb,
        OutcomeGroup.ADMIN,
        call -> propose(call, command.apply(call)));
  }

  private void propose(ApiExchange call, ClusterCommand command) {
    call.respondWhen(
        admin.propose(command, call.deadline()),
        result ->
            result instanceof ClusterResult.Accepted ? status() : Reply.of(Outcome.NOT_READY));
  }

  private Reply status() {
    return admin.clusterMap().map(this::status).orElse(Reply.of(Outcome.NOT_READY));
  }

  private Reply status(ClusterMap map) {
    HealingPolicy policy = map.healing();
    return AdminHandler.json(
        new HealingResponse(
            Optional.of(policy.delayMillis()).filter(delay -> policy.isOn()),
            policy.isPausedAt(System.currentTimeMillis())
                ? AdminHandler.time(policy.pausedUntilMillis() / 1000)
                : Optional.empty(),
            admin.healing()));
  }
}
