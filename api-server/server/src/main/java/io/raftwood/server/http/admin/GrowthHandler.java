package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.GrowthAdmin;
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
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.GrowthResponse;
import io.raftwood.slot.Slot;
import java.util.List;
import java.util.Locale;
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
            call ->
                growth(admin, call).plan(groups(call), ChangeHandler.force(call), call.deadline())),
        planRoute(
            "POST",
            "grow",
            call ->
                growth(admin, call).grow(groups(call), ChangeHandler.force(call), call.deadline())),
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

  /** The growth that {@code call} allows: only {@code end-history} lets it end the history. */
  static GrowthAdmin growth(ClusterAdmin admin, ApiExchange call) {
    return call.query().first("end-history").filter("true"::equals).isPresent()
        ? admin.growth().endingHistory()
        : admin.growth();
  }

  /** Maps a rejected plan or an invalid table to {@code outcome}. */
  static CompletableFuture<Reply> orRefusal(CompletableFuture<Reply> reply, Outcome outcome) {
    return reply.exceptionallyCompose(failure -> {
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
    return growth(admin, call).split(group, slot, ChangeHandler.force(call), call.deadline());
  }

  private Reply status(Plan plan) {
    Survey survey = plan.survey();
    PinPlan pins = new PinPlan(survey);
    Survey pinned = pins.applied();
    ClusterMap map = survey.map();
    Optional<GrowthStep> next = GrowthStep.next(survey);
    List<ReplicaReport> reports = admin.replicas();
    return AdminHandler.json(
        new GrowthResponse(
            map.epoch(),
            next.isEmpty(),
            next.filter(GrowthStep::blocked).isPresent(),
            next.map(GrowthStep::text),
            Stream.concat(pins.steps().stream(), GrowthPath.of(map).steps().stream()).toList(),
            plan.warnings(),
            map.sharding().pending().map(GrowthHandler::pending),
            map.sharding()
                .goal()
                .map(goal -> goal.targets().stream().map(target -> shard(pinned, target)).toList()),
            map.dataGroups().stream().map(group -> group(survey, group, reports)).toList()));
  }

  private static GrowthResponse.Split pending(GroupSplit split) {
    return new GrowthResponse.Split(
        split.parent(), split.child(), split.cut(), split.stage().name().toLowerCase(Locale.ROOT));
  }

  private static GrowthResponse.Shard shard(Survey survey, GrowthGoal.Target target) {
    return new GrowthResponse.Shard(
        target.slots().from(),
        target.slots().to(),
        target.voters(),
        survey.bytes(target),
        survey.pinnedIn(target.slots()));
  }

  private static GrowthResponse.Group group(
      Survey survey, GroupRecord group, List<ReplicaReport> reports) {
    return new GrowthResponse.Group(
        group.name(),
        shard(survey, GrowthGoal.Target.of(group)),
        survey.unsettled(group).isEmpty(),
        survey.replicas(group).entrySet().stream()
            .map(one -> replica(one.getKey(), one.getValue(), reports))
            .toList());
  }

  private static GrowthResponse.Replica replica(
      String node, NodeUsage.Replica replica, List<ReplicaReport> reports) {
    return new GrowthResponse.Replica(
        node,
        replica.bytes(),
        replica.state() == NodeUsage.State.SETTLED,
        replica.state().token(),
        replica.sweptRows(),
        reports.stream()
            .filter(one -> one.node().equals(node) && one.status().group().equals(replica.group()))
            .flatMap(report -> report.copy().stream())
            .findFirst());
  }
}
