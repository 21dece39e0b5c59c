package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.ClusterHealth;
import io.raftwood.admin.GroupHealth;
import io.raftwood.admin.NodeHealth;
import io.raftwood.admin.ZoneHealth;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.HealthResponse;
import io.raftwood.server.response.NodeLocation;
import io.raftwood.server.response.NodeVitals;
import java.util.List;
import java.util.Optional;

/** {@code health}: the cluster's health, for users with the read role. Runs on I/O threads. */
public final class HealthHandler {
  private final ClusterAdmin admin;

  public HealthHandler(ClusterAdmin admin) {
    this.admin = admin;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("GET", "health", OutcomeGroup.SERVICE, call -> call.respond(health()))
            .with(Access.READ_ANYWHERE));
  }

  private Reply health() {
    return admin.clusterMap().map(this::health).orElseGet(() -> Reply.of(Outcome.NOT_READY));
  }

  private Reply health(ClusterMap map) {
    ClusterHealth health = ClusterHealth.of(map, admin.replicas());
    return AdminHandler.json(
        new HealthResponse(
            health.summary(),
            health.mayFail(),
            new ZoneHealth(map).summary(health),
            map.clusterId(),
            admin.controls().node(),
            map.nodes().stream().map(node -> node(node, health)).toList(),
            health.groups().stream().map(HealthHandler::group).toList(),
            admin.alarms()));
  }

  private HealthResponse.Node node(NodeRecord node, ClusterHealth health) {
    Optional<NodeHealth> vitals = AdminHandler.vitals(admin, node);
    // The responding node is up, however old its last report is.
    boolean isSelf = node.name().equals(admin.controls().node());
    return new HealthResponse.Node(
        NodeLocation.of(node),
        node.standing().token(),
        isSelf ? "up" : AdminHandler.state(node, vitals),
        health.groups().stream()
            .filter(group -> group.leader().filter(node.name()::equals).isPresent())
            .map(GroupHealth::name)
            .toList(),
        vitals.map(NodeVitals::of));
  }

  private static HealthResponse.Group group(GroupHealth group) {
    return new HealthResponse.Group(
        group.name(), group.leader(), group.voters(), group.mayFail(), group.lacking());
  }
}
