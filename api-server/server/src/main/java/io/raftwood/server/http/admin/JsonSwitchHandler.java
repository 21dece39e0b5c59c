package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.SwitchCommand;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.JsonSwitchResponse;
import java.util.List;

/** {@code admin/json}: shows and sets the switch for the commands of JSON. Runs on I/O threads. */
public record JsonSwitchHandler(ClusterAdmin admin) {
  public List<Route> routes() {
    return List.of(
        Route.only(
                "GET",
                "admin/json",
                OutcomeGroup.ADMIN,
                call ->
                    call.respond(
                        admin
                            .clusterMap()
                            .map(map -> status(map.json()))
                            .orElse(Reply.of(Outcome.NOT_READY))))
            .with(Access.BACKUP),
        Route.only("POST", "admin/json/on", OutcomeGroup.ADMIN, call -> set(call, true)),
        Route.only("POST", "admin/json/off", OutcomeGroup.ADMIN, call -> set(call, false)));
  }

  private void set(ApiExchange call, boolean on) {
    call.respondWhen(
        admin.propose(new SwitchCommand.SetJson(on), call.deadline()),
        result ->
            result instanceof ClusterResult.Accepted ? status(on) : Reply.of(Outcome.NOT_READY));
  }

  private static Reply status(boolean on) {
    return AdminHandler.json(new JsonSwitchResponse(on));
  }
}
