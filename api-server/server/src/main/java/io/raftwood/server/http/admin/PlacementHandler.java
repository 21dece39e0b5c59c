package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.ReplicaReport;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.raft.CopyProgress;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.GroupResponse;
import io.raftwood.server.response.GroupResponse.Hosts;
import io.raftwood.server.response.NodeLocation;
import io.raftwood.server.response.NodeResponse;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * {@code admin/nodes}, {@code admin/groups}, {@code admin/table} and {@code admin/snapshot}: which
 * nodes and groups there are and where replicas are and should be. Runs on I/O threads.
 */
public final class PlacementHandler {
  private static final String JSON_TYPE = "application/json";

  private final ClusterAdmin admin;
  private final AdminJobs snapshots = new AdminJobs(System::nanoTime);

  public PlacementHandler(ClusterAdmin admin) {
    this.admin = admin;
  }

  public List<Route> routes() {
    return List.of(
        onMap("admin/nodes", (map, call) -> AdminHandler.json(nodes(map))),
        onMap("admin/groups", this::groups),
        onMap(
            "admin/table",
            (map, call) -> {
              String table = SlotTableJson.render(new SlotTableMap(map).table()) + "\n";
              return Reply.body(Outcome.OK, Bytes.utf8(table), JSON_TYPE);
            }),
        Route.only("POST", "admin/snapshot", OutcomeGroup.ADMIN, this::snapshot));
  }

  private Route onMap(String path, BiFunction<ClusterMap, ApiExchange, Reply> reply) {
    return Route.only(
        "GET",
        path,
        OutcomeGroup.ADMIN,
        call ->
            call.respond(
                admin
                    .clusterMap()
                    .map(map -> reply.apply(map, call))
                    .orElseGet(() -> Reply.of(Outcome.NOT_READY))));
  }

  private List<NodeResponse> nodes(ClusterMap map) {
    List<ReplicaReport> replicas = admin.replicas();
    return map.nodes().stream().map(node -> node(map, node, replicas)).toList();
  }

  private String state(NodeRecord node) {
    return AdminHandler.state(node, AdminHandler.vitals(admin, node));
  }

  private NodeResponse node(ClusterMap map, NodeRecord node, List<ReplicaReport> replicas) {
    return new NodeResponse(
        NodeLocation.of(node),
        node.raft().toString(),
        node.standing().token(),
        AdminHandler.time(node.certificatesFrom()),
        state(node),
        names(map, group -> group.voters().contains(node.name())),
        names(map, group -> group.learners().contains(node.name())),
        replicas.stream()
            .filter(report -> report.node().equals(node.name()) && report.current())
            .map(ReplicaReport::status)
            .filter(status -> status.role() == ReplicaStatus.Role.LEADER)
            .map(ReplicaStatus::group)
            .sorted()
            .toList());
  }

  private static List<String> names(ClusterMap map, Predicate<GroupRecord> which) {
    return map.groups().stream().filter(which).map(GroupRecord::name).toList();
  }

  private Reply groups(ClusterMap map, ApiExchange call) {
    Optional<String> only = AdminParameters.optional(call, "group");
    List<ReplicaReport> replicas = admin.replicas();
    List<GroupResponse> groups =
        map.begunGroups().stream()
            .filter(group -> only.isEmpty() || only.get().equals(group.name()))
            .map(group -> group(map, group, replicas))
            .toList();
    return only.isPresent() && groups.isEmpty()
        ? Reply.of(Outcome.NO_SUCH_GROUP, only.get())
        : AdminHandler.json(groups);
  }

  private GroupResponse group(ClusterMap map, GroupRecord group, List<ReplicaReport> replicas) {
    Optional<ReplicaReport> leader =
        replicas.stream()
            .filter(ReplicaReport::current)
            .filter(report -> report.status().group().equals(group.name()))
            .filter(report -> report.status().role() == ReplicaStatus.Role.LEADER)
            .max(Comparator.comparingLong(report -> report.status().term()));
    Map<String, CopyProgress> copies = new LinkedHashMap<>();
    for (ReplicaReport report : replicas) {
      if (report.status().group().equals(group.name())) {
        report.copy().ifPresent(copy -> copies.put(report.node(), copy));
      }
    }
    return new GroupResponse(
        group.name(),
        group.firstSlot(),
        group.endSlot(),
        admin.settled(group.name()),
        leader.map(ReplicaReport::node),
        down(map, group),
        new Hosts(group.voters(), group.learners()),
        leader
            .map(ReplicaReport::status)
            .map(status -> new Hosts(names(map, status.voters()), names(map, status.learners()))),
        copies.isEmpty() ? Optional.empty() : Optional.of(copies));
  }

  /** The group's nodes that are down. */
  private List<String> down(ClusterMap map, GroupRecord group) {
    return map.nodes().stream()
        .filter(node -> group.hostedBy(node.name()))
        .filter(node -> state(node).equals("down"))
        .map(NodeRecord::name)
        .toList();
  }

  /** The node names of {@code peers}; a peer that matches no node is shown by its peer ID. */
  private static List<String> names(ClusterMap map, List<PeerId> peers) {
    return peers.stream().map(peer -> name(map, peer)).toList();
  }

  private static String name(ClusterMap map, PeerId peer) {
    return map.nodes().stream()
        .filter(node -> node.raft().host().equals(peer.host()) && node.raft().port() == peer.port())
        .map(NodeRecord::name)
        .findFirst()
        .orElseGet(peer::toString);
  }

  private void snapshot(ApiExchange call) {
    Optional<String> group = AdminParameters.optional(call, "group");
    boolean known =
        group.isEmpty() || admin.clusterMap().flatMap(map -> map.group(group.get())).isPresent();
    if (!known) {
      call.respond(Reply.of(Outcome.NO_SUCH_GROUP, group.get()));
      return;
    }
    snapshots.serve(
        call,
        group.orElse(""),
        progress -> admin.snapshot(group, progress).thenApply(AdminHandler::json));
  }
}
