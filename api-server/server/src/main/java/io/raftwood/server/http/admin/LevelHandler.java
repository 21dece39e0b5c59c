package io.raftwood.server.http.admin;

import io.raftwood.admin.LevelAdmin;
import io.raftwood.admin.LevelReport;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.List;
import java.util.stream.Collectors;

/** {@code admin/level}: the cluster's feature level, and its raise. Runs on I/O threads. */
public final class LevelHandler {

  private final LevelAdmin levels;

  public LevelHandler(LevelAdmin levels) {
    this.levels = levels;
  }

  public List<Route> routes() {
    return List.of(
        Route.only(
            "GET",
            "admin/level",
            OutcomeGroup.ADMIN,
            call -> call.respondWhen(levels.look(), AdminHandler::json)),
        Route.only(
            "POST",
            "admin/level/raise",
            OutcomeGroup.ADMIN,
            call -> call.respondWhen(levels.raise(), LevelHandler::raised)));
  }

  private static Reply raised(LevelReport report) {
    return report.ready()
        ? AdminHandler.json(report)
        : Reply.of(Outcome.CHANGE_REFUSED, obstacles(report));
  }

  private static String obstacles(LevelReport report) {
    return report.nodes().stream()
        .flatMap(node -> node.obstacle().map(why -> node.name() + ": " + why).stream())
        .collect(Collectors.joining("; "));
  }
}
