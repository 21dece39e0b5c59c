package io.raftwood.server.http.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONWriter;
import io.raftwood.admin.Alarm;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.GroupCheck;
import io.raftwood.admin.NodeHealth;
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
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * {@code admin/status} and {@code admin/check} as JSON, written from explicit maps: what is not
 * named here does not leave the node. Runs on I/O threads.
 */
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
        Route.only("GET", "admin/status", OutcomeGroup.ADMIN, call -> call.respond(json(status()))),
        Route.only("POST", "admin/check", OutcomeGroup.ADMIN, this::check).readOnly());
  }

  private void check(ApiExchange call) {
    checks.serve(
        call,
        "",
        progress ->
            admin
                .check(progress)
                .thenApply(groups -> json(groups.stream().map(AdminHandler::fields).toList())));
  }

  private Map<String, Object> status() {
    Map<String, Object> fields = new LinkedHashMap<>();
    admin.clusterMap().ifPresent(map -> fields.put("cluster", fields(map)));
    fields.put("featureLevel", admin.levels().level());
    fields.put("newestFeatureLevel", admin.levels().newest());
    fields.put("moves", admin.moves());
    admin
        .clusterMap()
        .filter(map -> map.sharding().isGrowing())
        .ifPresent(map -> fields.put("growing", true));
    fields.put("alarms", admin.alarms().stream().map(AdminHandler::fields).toList());
    List<ReplicaReport> replicas = admin.replicas();
    Set<String> down =
        admin.vitals().stream()
            .filter(node -> !node.up())
            .map(NodeHealth::node)
            .collect(Collectors.toSet());
    fields.put("replicas", replicas.stream().map(report -> fields(report, down)).toList());
    return fields;
  }

  private Map<String, Object> fields(ClusterMap map) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", map.clusterId());
    fields.put("epoch", map.epoch());
    Map<String, NodeHealth> vitals =
        admin.vitals().stream().collect(Collectors.toMap(NodeHealth::node, Function.identity()));
    Map<String, Long> expiries = new HashMap<>();
    admin.samples().forEach(last -> expiries.put(last.node(), last.gauges().certificateExpires()));
    fields.put(
        "nodes",
        map.nodes().stream()
            .map(node -> fields(node, Optional.ofNullable(vitals.get(node.name()))))
            .map(node -> withCertificate(node, expiries))
            .toList());
    fields.put("groups", map.groups().stream().map(AdminHandler::fields).toList());
    return fields;
  }

  /** Clients recognize the node that responds by {@code certificateEnds}: no other has it. */
  private Map<String, Object> withCertificate(Map<String, Object> node, Map<String, Long> sampled) {
    long expires = sampled.getOrDefault((String) node.get("name"), 0L);
    if (expires > 0) {
      node.put("certificateExpires", Instant.ofEpochSecond(expires).toString());
    }
    if (admin.controls().node().equals(node.get("name"))) {
      admin
          .controls()
          .certificateEnds()
          .map(Instant::toString)
          .ifPresent(
              end -> {
                node.put("certificateExpires", end);
                node.put("certificateEnds", end);
              });
    }
    return node;
  }

  private static Map<String, Object> fields(NodeRecord node, Optional<NodeHealth> vitals) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", node.name());
    fields.put("http", node.http().toString());
    fields.put("raft", node.raft().toString());
    fields.put("incarnation", node.incarnation());
    fields.put("index", node.index());
    fields.put("starts", node.starts());
    fields.put("standing", node.standing().token());
    fields.put("state", state(node, vitals));
    vitals.ifPresent(
        known -> {
          fields.put("ageMillis", known.ageMillis());
          fields.put("version", known.figures().version());
          fields.put("diskFreeBytes", known.figures().diskFreeBytes());
          fields.put("diskTotalBytes", known.figures().diskTotalBytes());
          fields.put("diskRoom", known.figures().space().token());
        });
    return fields;
  }

  /** One word for operators: up, down, never-started. */
  static String state(NodeRecord node, Optional<NodeHealth> vitals) {
    return !node.registered()
        ? "never-started"
        : vitals.filter(NodeHealth::up).isPresent() ? "up" : "down";
  }

  private static Map<String, Object> fields(GroupRecord group) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", group.name());
    fields.put("firstSlot", group.firstSlot());
    fields.put("endSlot", group.endSlot());
    fields.put("voters", group.voters());
    fields.put("learners", group.learners());
    return fields;
  }

  /** A node that is down is never shown as a leader, and its view of the leader is ignored. */
  private static Map<String, Object> fields(ReplicaReport report, Set<String> down) {
    ReplicaStatus status = report.status();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("node", report.node());
    fields.put("ageMillis", report.ageMillis());
    fields.put("group", status.group());
    fields.put("role", report.current() ? status.role().name() : DOWN);
    status
        .leader()
        .filter(leader -> report.current() && !down.contains(leader))
        .ifPresent(leader -> fields.put("leader", leader));
    fields.put("term", status.term());
    fields.put("lastLogIndex", status.lastLogIndex());
    fields.put("commitIndex", status.commitIndex());
    fields.put("appliedIndex", status.appliedIndex());
    fields.put("revision", status.revision());
    fields.put("snapshotIndex", status.snapshotIndex());
    report.copy().ifPresent(copy -> fields.put("copy", fields(copy)));
    fields.put("voters", status.voters().stream().map(PeerId::toString).toList());
    fields.put("learners", status.learners().stream().map(PeerId::toString).toList());
    return fields;
  }

  static Map<String, Object> fields(CopyProgress copy) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("doneBytes", copy.doneBytes());
    fields.put("leftBytes", copy.leftBytes());
    return fields;
  }

  private static Map<String, Object> fields(Alarm alarm) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", alarm.name());
    fields.put("detail", alarm.detail());
    return fields;
  }

  private static Map<String, Object> fields(GroupCheck check) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("group", check.group());
    fields.put("index", check.index());
    fields.put("equal", check.equal());
    fields.put("replicas", check.replicas().stream().map(AdminHandler::fields).toList());
    return fields;
  }

  private static Map<String, Object> fields(GroupCheck.ReplicaHash replica) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("node", replica.node());
    replica.hash().ifPresent(hash -> fields.put("hash", hash));
    fields.put("rows", replica.rows());
    fields.put("detail", replica.detail());
    return fields;
  }

  static Reply json(Object value) {
    byte[] text = JSON.toJSONBytes(value, JSONWriter.Feature.PrettyFormat);
    return Reply.body(Outcome.OK, Bytes.wrap(text).concat(Bytes.utf8("\n")), JSON_TYPE);
  }
}
