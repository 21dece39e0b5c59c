package io.raftwood.server.http.admin;

import io.raftwood.admin.NodeControls;
import io.raftwood.server.client.SlowLog;
import io.raftwood.server.client.SlowRequest;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.SlowLogResponse;
import io.raftwood.top.Subject;
import java.util.List;
import java.util.Optional;

/** {@code admin/slowlog}: the slow log of this node only. Runs on I/O threads. */
public final class SlowLogHandler {

  private final NodeControls controls;
  private final SlowLog slow;

  /** Shows what {@code slow} has kept. */
  public SlowLogHandler(NodeControls controls, SlowLog slow) {
    this.controls = controls;
    this.slow = slow;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("GET", "admin/slowlog", OutcomeGroup.ADMIN, call -> call.respond(requests())));
  }

  private Reply requests() {
    return AdminHandler.json(
        new SlowLogResponse(
            controls.node(),
            slow.threshold().toMillis(),
            slow.total(),
            slow.newestFirst().stream().map(SlowLogHandler::listed).toList()));
  }

  private static SlowLogResponse.Request listed(SlowRequest request) {
    return new SlowLogResponse.Request(
        request.began().toString(),
        request.id(),
        request.operation(),
        request.target(),
        request.client(),
        Optional.of(request.from().user()).filter(user -> !user.isEmpty()),
        Optional.of(request.from().database()).filter(number -> number != Subject.NO_DATABASE),
        request.outcome(),
        request.replyMillis(),
        request.totalMillis());
  }
}
