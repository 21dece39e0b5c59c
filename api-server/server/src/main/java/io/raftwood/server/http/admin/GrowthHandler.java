package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.GrowthAdmin.Plan;
import io.raftwood.admin.ReplicaReport;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.growth.GrowthPath;
import io.raftwood.cluster.growth.GrowthStep;
import io.raftwood.cluster.growth.NodeUsage;
import io.raftwood.cluster.growth.PinPlan;
import io.raftwood.cluster.growth.Survey;
import io.raftwood.cluster.placement.PlanRefusedException;
import io.raftwood.raft.Slot;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * {@code admin/growth}, {@code admin/grow} and {@code admin/split}: docs/operations/growth.md. All
 * respond with the growth status. Runs on I/O threads.
 */
public final class GrowthHandler {
  private final ClusterAdmin admin;

  public GrowthHandler(ClusterAdmin admin) {
    this.admin = admin;
  }

  public List<Route> routes() {
    return List.of(
        route("GET", "growth", call -> admin.growth().look()),
        planRoute(
            "GET",
            "plan/grow",
            call -> admin.growth().plan(groups(call), ChangeHandler.force(call), call.deadline())),
        planRoute(
            "POST",
            "grow",
            call -> admin.growth().grow(groups(call), ChangeHandler.force(call), call.deadline())),
        route("POST", "grow/cancel", call -> admin.growth().cancel(call.deadline())),
        route("POST", "split", this::split));
  }

  private Route route(
      String method, String path, Function<ApiExchange, CompletableFuture<Survey>> request) {
    return planRoute(
        method, path, call -> request.apply(call).thenApply(survey -> new Plan(survey, List.of())));
  }

  private Route planRoute(
      String method, String path, Function<ApiExchange, CompletableFuture<Plan>> request) {
    return Route.only(
        method,
        "admin/" + path,
        OutcomeGroup.ADMIN,
        call ->
            call.respondWhen(
                orRefusal(request.apply(call).thenApply(this::status), Outcome.CHANGE_REFUSED),
                reply -> reply));
  }

  /** Maps a rejected plan or an invalid table to {@code outcome}. */
  static CompletableFuture<Reply> orRefusal(CompletableFuture<Reply> reply, Outcome outcome) {
    return reply.exceptionallyCompose(
        failure -> {
          Throwable cause = failure.getCause();
          return cause instanceof PlanRefusedException || cause instanceof InvalidTableException
              ? CompletableFuture.completedFuture(Reply.of(outcome, cause.getMessage()))
              : reply;
        });
  }

  /** An empty value is refused: a split cannot be undone. */
  private static OptionalInt groups(ApiExchange call) {
    return call.query().mentions("groups")
        ? OptionalInt.of((int) AdminParameters.number(call, "groups", Integer.MAX_VALUE))
        : OptionalInt.empty();
  }

  private CompletableFuture<Survey> split(ApiExchange call) {
    String group = AdminParameters.required(call, "group");
    int slot = (int) AdminParameters.number(call, "slot", Slot.COUNT);
    return admin.growth().split(group, slot, ChangeHandler.force(call), call.deadline());
  }

  private Reply status(Plan plan) {
    Survey survey = plan.survey();
    PinPlan pins = new PinPlan(survey);
    Survey pinned = pins.applied();
    ClusterMap map = survey.map();
    Optional<GrowthStep> next = GrowthStep.next(survey);
    List<ReplicaReport> reports = admin.replicas();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("epoch", map.epoch());
    fields.put("done", next.isEmpty());
    fields.put("blocked", next.filter(GrowthStep::blocked).isPresent());
    next.ifPresent(step -> fields.put("waitingFor", step.text()));
    fields.put(
        "steps",
        Stream.concat(pins.steps().stream(), GrowthPath.of(map).steps().stream()).toList());
    fields.put("warnings", plan.warnings());
    map.sharding().pending().ifPresent(split -> fields.put("split", fields(split)));
    map.sharding()
        .goal()
        .ifPresent(
            goal ->
                fields.put(
                    "goal",
                    goal.targets().stream().map(target -> fields(pinned, target)).toList()));
    fields.put(
        "groups", map.dataGroups().stream().map(group -> fields(survey, group, reports)).toList());
    return AdminHandler.json(fields);
  }

  private static Map<String, Object> fields(GroupSplit split) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("parent", split.parent());
    fields.put("child", split.child());
    fields.put("slot", split.cut());
    fields.put("stage", split.stage().name().toLowerCase(Locale.ROOT));
    return fields;
  }

  private static Map<String, Object> fields(Survey survey, GrowthGoal.Target target) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("firstSlot", target.slots().from());
    fields.put("endSlot", target.slots().to());
    fields.put("voters", target.voters());
    fields.put("bytes", survey.bytes(target));
    fields.put("databases", survey.pinnedIn(target.slots()));
    return fields;
  }

  private static Map<String, Object> fields(
      Survey survey, GroupRecord group, List<ReplicaReport> reports) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", group.name());
    fields.putAll(fields(survey, GrowthGoal.Target.of(group)));
    fields.put("settled", survey.unsettled(group).isEmpty());
    fields.put(
        "replicas",
        survey.replicas(group).entrySet().stream()
            .map(one -> fields(one.getKey(), one.getValue(), reports))
            .toList());
    return fields;
  }

  private static Map<String, Object> fields(
      String node, NodeUsage.Replica replica, List<ReplicaReport> reports) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("node", node);
    fields.put("bytes", replica.bytes());
    fields.put("settled", replica.state() == NodeUsage.State.SETTLED);
    fields.put("state", replica.state().token());
    fields.put("sweptRows", replica.sweptRows());
    reports.stream()
        .filter(
            report -> report.node().equals(node) && report.status().group().equals(replica.group()))
        .flatMap(report -> report.copy().stream())
        .forEach(copy -> fields.put("copy", AdminHandler.fields(copy)));
    return fields;
  }
}
