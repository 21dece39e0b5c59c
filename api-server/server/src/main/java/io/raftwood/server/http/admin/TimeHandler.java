package io.raftwood.server.http.admin;

import io.raftwood.admin.TimeAdmin;
import io.raftwood.admin.TimeAdmin.GroupTime;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code admin/time}: the lag or lead of replicated time, and the step over a lag. Runs on I/O
 * threads.
 */
public final class TimeHandler {
  private final TimeAdmin time;

  public TimeHandler(TimeAdmin time) {
    this.time = time;
  }

  public List<Route> routes() {
    return List.of(
        Route.only(
            "GET",
            "admin/time",
            OutcomeGroup.ADMIN,
            call -> call.respondWhen(time.look(), groups -> json(groups, true))),
        Route.only(
            "POST",
            "admin/time/step",
            OutcomeGroup.ADMIN,
            call -> call.respondWhen(time.step(), groups -> json(groups, false))));
  }

  private static Reply json(List<GroupTime> groups, boolean counted) {
    List<Map<String, Object>> all = groups.stream().map(group -> fields(group, counted)).toList();
    return AdminHandler.json(all);
  }

  private static Map<String, Object> fields(GroupTime group, boolean counted) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("group", group.group());
    if (!group.failure().isEmpty()) {
      fields.put("failure", group.failure());
      return fields;
    }
    fields.put("lagMillis", group.lagMillis());
    if (counted) {
      group.leadMillis().ifPresent(lead -> fields.put("leadMillis", lead));
      fields.put("ending", group.ending());
      fields.put("endingExact", group.endingExact());
    }
    return fields;
  }
}
