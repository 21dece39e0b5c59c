package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.ClusterHealth;
import io.raftwood.admin.GroupCheck;
import io.raftwood.admin.NodeHealth;
import io.raftwood.admin.ReplicaReport;
import io.raftwood.admin.ZoneHealth;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.json.RecordJson;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.CheckResponse;
import io.raftwood.server.response.NodeLocation;
import io.raftwood.server.response.NodeVitals;
import io.raftwood.server.response.StatusResponse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code admin/status} and {@code admin/check}. Runs on I/O threads. */
public final class AdminHandler {
  private static final String JSON_TYPE = "application/json";

  /** The role of a replica whose node is down. */
  private static final String DOWN = "DOWN";

  private final ClusterAdmin admin;
  private final AdminJobs checks = new AdminJobs(System::nanoTime);

  public AdminHandler(ClusterAdmin admin) {
    this.admin = admin;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("GET", "admin/status", OutcomeGroup.ADMIN, call -> call.respond(json(status())))
            .with(Access.BACKUP),
        Route.only("POST", "admin/check", OutcomeGroup.ADMIN, this::check).readOnly());
  }

  private void check(ApiExchange call) {
    checks.serve(
        call,
        "",
        progress ->
            admin
                .check(progress)
                .thenApply(groups -> json(groups.stream().map(AdminHandler::checked).toList())));
  }

  private StatusResponse status() {
    Optional<ClusterMap> map = admin.clusterMap();
    Set<String> down =
        admin.vitals().stream()
            .filter(node -> !node.up())
            .map(NodeHealth::node)
            .collect(Collectors.toSet());
    return new StatusResponse(
        map.map(this::cluster),
        admin.levels().level(),
        admin.levels().newest(),
        admin.moves(),
        map.map(known -> known.sharding().isGrowing()).filter(growing -> growing),
        map.flatMap(
            known -> new ZoneHealth(known).summary(ClusterHealth.of(known, admin.replicas()))),
        Optional.of(String.join(" ", admin.healing())).filter(text -> !text.isEmpty()),
        admin.alarms(),
        admin.replicas().stream().map(report -> replica(report, down)).toList());
  }

  private StatusResponse.Cluster cluster(ClusterMap map) {
    Map<String, Long> expiries = new HashMap<>();
    admin.samples().forEach(last -> expiries.put(last.node(), last.gauges().certificateExpires()));
    return new StatusResponse.Cluster(
        map.clusterId(),
        map.epoch(),
        map.nodes().stream()
            .map(node -> node(node, expiries.getOrDefault(node.name(), 0L)))
            .toList(),
        map.groups().stream().map(AdminHandler::group).toList());
  }

  private StatusResponse.Node node(NodeRecord node, long sampledExpiry) {
    Optional<NodeHealth> vitals = vitals(admin, node);
    Optional<String> ownExpiry =
        admin.controls().node().equals(node.name())
            ? admin.controls().certificateEnds().map(Instant::toString)
            : Optional.empty();
    return new StatusResponse.Node(
        NodeLocation.of(node),
        node.raft().toString(),
        node.incarnation(),
        node.index(),
        node.starts(),
        node.standing().token(),
        state(node, vitals),
        vitals.map(NodeHealth::ageMillis),
        vitals.map(NodeVitals::of),
        ownExpiry.or(() -> time(sampledExpiry)),
        ownExpiry);
  }

  /** Empty for 0, which stands for none. */
  static Optional<String> time(long epochSecond) {
    return epochSecond > 0
        ? Optional.of(Instant.ofEpochSecond(epochSecond).toString())
        : Optional.empty();
  }

  static Optional<NodeHealth> vitals(ClusterAdmin admin, NodeRecord node) {
    return admin.vitals().stream().filter(one -> one.node().equals(node.name())).findFirst();
  }

  /** One word for operators: up, down, never-started. */
  static String state(NodeRecord node, Optional<NodeHealth> vitals) {
    return !node.registered()
        ? "never-started"
        : vitals.filter(NodeHealth::up).isPresent() ? "up" : "down";
  }

  private static StatusResponse.Group group(GroupRecord group) {
    return new StatusResponse.Group(
        group.name(), group.firstSlot(), group.endSlot(), group.voters(), group.learners());
  }

  /** A node that is down is never shown as a leader, and its view of the leader is ignored. */
  private static StatusResponse.Replica replica(ReplicaReport report, Set<String> down) {
    ReplicaStatus status = report.status();
    return new StatusResponse.Replica(
        report.node(),
        report.ageMillis(),
        status.group(),
        report.current() ? status.role().name() : DOWN,
        status.leader().filter(leader -> report.current() && !down.contains(leader)),
        status.term(),
        status.lastLogIndex(),
        status.commitIndex(),
        status.appliedIndex(),
        status.revision(),
        status.snapshotIndex(),
        report.copy(),
        status.voters().stream().map(PeerId::toString).toList(),
        status.learners().stream().map(PeerId::toString).toList());
  }

  private static CheckResponse checked(GroupCheck check) {
    return new CheckResponse(check.group(), check.index(), check.equal(), check.replicas());
  }

  static Reply json(Object value) {
    return reply(RecordJson.write(value));
  }

  /** A response on one line. Scripts may depend on the form, so each operation keeps its own. */
  public static Reply compactJson(Object value) {
    return reply(RecordJson.writeCompact(value));
  }

  private static Reply reply(Bytes json) {
    return Reply.body(Outcome.OK, json.concat(Bytes.utf8("\n")), JSON_TYPE);
  }
}
