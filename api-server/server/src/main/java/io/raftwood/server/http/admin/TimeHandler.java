package io.raftwood.server.http.admin;

import io.raftwood.admin.TimeAdmin;
import io.raftwood.admin.TimeAdmin.GroupTime;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.TimeResponse;
import java.util.List;
import java.util.Optional;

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
    return AdminHandler.json(groups.stream().map(group -> listed(group, counted)).toList());
  }

  private static TimeResponse listed(GroupTime group, boolean counted) {
    Optional<GroupTime> known = Optional.of(group).filter(one -> one.failure().isEmpty());
    Optional<GroupTime> count = known.filter(one -> counted);
    return new TimeResponse(
        group.group(),
        Optional.of(group.failure()).filter(why -> !why.isEmpty()),
        known.map(GroupTime::lagMillis),
        count.map(GroupTime::leadMillis),
        count.map(GroupTime::ending),
        count.map(GroupTime::endingExact));
  }
}
