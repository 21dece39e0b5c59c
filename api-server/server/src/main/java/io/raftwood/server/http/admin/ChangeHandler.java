package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.GrowthAdmin;
import io.raftwood.admin.NodeChange;
import io.raftwood.admin.NodeChangeResult;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.ChangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * {@code admin/nodes/...}, {@code admin/leader/...}, {@code admin/groups/spread|place} and {@code
 * admin/table}: changes of membership, placement and leadership. All may be retried. A response
 * shows the desired state, which may not be reached yet. Runs on I/O threads.
 */
public final class ChangeHandler {

  private final ClusterAdmin admin;

  public ChangeHandler(ClusterAdmin admin) {
    this.admin = admin;
  }

  public List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    add(routes, "nodes/add", ChangeHandler::add);
    // A version without standbys would ignore a parameter, and add a node that can get votes.
    add(routes, "nodes/add-standby", call -> add(call).asStandby());
    add(routes, "nodes/demote", call -> new NodeChange.Demote(required(call, "node")));
    add(routes, "nodes/promote", call -> new NodeChange.Promote(required(call, "node")));
    add(routes, "nodes/switch", call -> new NodeChange.Switch(names(call, "to")));
    add(routes, "nodes/remove", call -> new NodeChange.Remove(required(call, "node")));
    add(routes, "nodes/drain", call -> new NodeChange.Drain(required(call, "node")));
    add(routes, "nodes/undrain", call -> new NodeChange.Undrain(required(call, "node")));
    add(
        routes,
        "nodes/replace",
        call -> new NodeChange.Replace(required(call, "node"), required(call, "by")));
    add(
        routes,
        "leader/transfer",
        call -> new NodeChange.Lead(required(call, "group"), required(call, "node")));
    add(routes, "leader/balance", call -> new NodeChange.BalanceLeaders());
    add(routes, "leader/zones", ChangeHandler::preferZones);
    add(routes, "groups/spread", call -> new NodeChange.Spread());
    add(routes, "groups/place", ChangeHandler::place);
    add(
        routes,
        "cache/abandon",
        call ->
            new NodeChange.AbandonCache(
                AdminParameters.number(call, "epoch", Long.MAX_VALUE), names(call, "lost")));
    routes.add(
        new Route(
            "/admin/table/apply",
            "admin/table/apply",
            OutcomeGroup.ADMIN,
            true,
            "POST",
            this::table));
    return routes;
  }

  /**
   * Adds the routes of a change and of its dry run. The dry run has its own path, because a version
   * without dry runs would ignore a parameter and apply the change.
   */
  private void add(List<Route> routes, String path, Function<ApiExchange, NodeChange> change) {
    routes.add(
        Route.only(
            "POST", "admin/" + path, OutcomeGroup.ADMIN, call -> make(call, change.apply(call))));
    routes.add(
        Route.only(
            "GET",
            "admin/plan/" + path,
            OutcomeGroup.ADMIN,
            call -> plan(call, change.apply(call))));
  }

  private void make(ApiExchange call, NodeChange change) {
    GrowthAdmin growth = GrowthHandler.growth(admin, call);
    respond(call, admin.change(change, force(call), growth::demandHistory, call.deadline()));
  }

  private void plan(ApiExchange call, NodeChange change) {
    NodeChangeResult plan = admin.plan(change, force(call));
    GrowthAdmin growth = GrowthHandler.growth(admin, call);
    respond(call, growth.demandHistory(plan.groups()).thenApply(allowed -> plan));
  }

  private static void respond(ApiExchange call, CompletableFuture<NodeChangeResult> result) {
    CompletableFuture<Reply> reply = result.thenApply(ChangeHandler::reply);
    call.respondWhen(GrowthHandler.orRefusal(reply, Outcome.CHANGE_REFUSED), done -> done);
  }

  static boolean force(ApiExchange call) {
    return call.query().first("force").filter("true"::equals).isPresent();
  }

  private static NodeChange.Add add(ApiExchange call) {
    String name = AdminParameters.nodeName(call);
    return NodeChange.Add.at(name, address(call, "http"), address(call, "raft"));
  }

  private static NodeChange place(ApiExchange call) {
    List<String> voters = names(call, "voters");
    return new NodeChange.AssignVoters(required(call, "group"), voters, false);
  }

  private static NodeChange preferZones(ApiExchange call) {
    return new NodeChange.PreferZones(
        required(call, "zones").equals("none") ? List.of() : names(call, "zones"));
  }

  private static List<String> names(ApiExchange call, String name) {
    String nodes = required(call, name);
    if (!nodes.matches("[A-Za-z0-9_.,-]{1,1024}")) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
    }
    return List.of(nodes.split(",", -1));
  }

  private static String address(ApiExchange call, String name) {
    String text = required(call, name);
    if (!NodeChange.Add.isAddress(text)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
    }
    return text;
  }

  private void table(ApiExchange call) {
    var map = admin.clusterMap();
    if (map.isEmpty()) {
      call.respond(Reply.of(Outcome.NOT_READY));
      return;
    }
    try {
      SlotTable table = SlotTableJson.parse(call.body());
      SlotTableMap groups = new SlotTableMap(map.get());
      if (groups.needsGrowth(table)) {
        CompletableFuture<Reply> grown =
            GrowthHandler.growth(admin, call)
                .apply(newest -> new SlotTableMap(newest).targets(table), call.deadline())
                .thenApply(survey -> growing(survey.map().epoch()));
        call.respondWhen(GrowthHandler.orRefusal(grown, Outcome.INVALID_TABLE), reply -> reply);
      } else {
        make(call, new NodeChange.Table(groups.firsts(table)));
      }
    } catch (InvalidTableException e) {
      call.respond(Reply.of(Outcome.INVALID_TABLE, e.getMessage()));
    }
  }

  private static String required(ApiExchange call, String name) {
    return AdminParameters.required(call, name);
  }

  private static Reply reply(NodeChangeResult response) {
    switch (response.verdict()) {
      case MADE:
        return made(response);
      case UNDER_WAY:
        return Reply.of(Outcome.CHANGE_UNDER_WAY, response.message());
      case NO_SUCH_NODE:
        return Reply.of(Outcome.NO_SUCH_CLUSTER_NODE, response.message());
      default:
        return Reply.of(Outcome.CHANGE_REFUSED, response.message());
    }
  }

  private static Reply made(NodeChangeResult result) {
    return AdminHandler.json(
        new ChangeResponse(
            result.epoch(),
            result.groups().stream()
                .map(group -> new ChangeResponse.Group(group.group(), group.voters()))
                .toList(),
            Optional.of(result.message()).filter(warning -> !warning.isEmpty()),
            Optional.empty()));
  }

  private static Reply growing(long epoch) {
    return AdminHandler.json(
        new ChangeResponse(epoch, List.of(), Optional.empty(), Optional.of(true)));
  }
}
