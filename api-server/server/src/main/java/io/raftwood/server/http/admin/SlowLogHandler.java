package io.raftwood.server.http.admin;

import io.raftwood.admin.NodeControls;
import io.raftwood.server.client.SlowLog;
import io.raftwood.server.client.SlowRequest;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.top.Subject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("node", controls.node());
    fields.put("thresholdMillis", slow.threshold().toMillis());
    fields.put("total", slow.total());
    fields.put("requests", slow.newestFirst().stream().map(SlowLogHandler::fields).toList());
    return AdminHandler.json(fields);
  }

  private static Map<String, Object> fields(SlowRequest request) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("began", request.began().toString());
    fields.put("id", request.id());
    fields.put("operation", request.operation());
    fields.put("target", request.target());
    fields.put("client", request.client());
    if (!request.from().user().isEmpty()) {
      fields.put("user", request.from().user());
    }
    if (request.from().database() != Subject.NO_DATABASE) {
      fields.put("database", request.from().database());
    }
    fields.put("outcome", request.outcome());
    fields.put("answerMillis", request.replyMillis());
    fields.put("totalMillis", request.totalMillis());
    return fields;
  }
}
