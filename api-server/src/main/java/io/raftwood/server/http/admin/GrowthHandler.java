package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.SplitStep;
import io.raftwood.raft.Slot;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Outcome;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code admin/split} and {@code admin/growth}. Runs on I/O threads. */
public final class GrowthHandler {
  private final ClusterAdmin admin;

  /** Asks {@code admin}. */
  public GrowthHandler(ClusterAdmin admin) {
    this.admin = admin;
  }

  /** The endpoints. */
  public List<Route> routes() {
    return List.of(
        Route.only("GET", "admin/growth", OutcomeGroup.ADMIN, call -> call.answer(status())),
        Route.only("POST", "admin/split", OutcomeGroup.ADMIN, this::split));
  }

  private void split(ApiExchange call) {
    var step =
        new SplitStep.Begin(
            AdminParameters.required(call, "group"),
            (int) AdminParameters.number(call, "slot", Slot.COUNT));
    call.answerWhen(
        admin.propose(new ClusterCommand.ChangeSplit(step), call.deadline()),
        result ->
            result instanceof ClusterResult.InvalidPlacement invalid
                ? Reply.of(Outcome.CHANGE_REFUSED, invalid.reason())
                : status());
  }

  private Reply status() {
    return admin.clusterMap().map(GrowthHandler::status).orElse(Reply.of(Outcome.NOT_READY));
  }

  private static Reply status(ClusterMap map) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("done", map.sharding().pending().isEmpty());
    fields.put(
        "groups",
        map.dataGroups().stream()
            .map(
                group ->
                    Map.of(
                        "name",
                        group.name(),
                        "firstSlot",
                        group.firstSlot(),
                        "endSlot",
                        group.endSlot(),
                        "voters",
                        group.voters()))
            .toList());
    map.sharding()
        .pending()
        .ifPresent(
            split ->
                fields.put(
                    "split",
                    Map.of(
                        "parent",
                        split.parent(),
                        "child",
                        split.child(),
                        "slot",
                        split.cut(),
                        "stage",
                        split.stage().name().toLowerCase(Locale.ROOT))));
    return AdminHandler.json(fields);
  }
}
