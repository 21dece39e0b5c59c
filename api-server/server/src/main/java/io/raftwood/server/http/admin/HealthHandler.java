package io.raftwood.server.http.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONWriter;
import io.raftwood.admin.Alarm;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.ClusterHealth;
import io.raftwood.admin.GroupHealth;
import io.raftwood.admin.NodeHealth;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code health}: the cluster's health, for users with the read role. Runs on I/O threads. */
public final class HealthHandler {
  private static final String JSON_TYPE = "application/json";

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
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("summary", health.summary());
    fields.put("mayFail", health.mayFail());
    fields.put("cluster", map.clusterId());
    fields.put("node", admin.controls().node());
    fields.put("nodes", map.nodes().stream().map(node -> fields(node, health)).toList());
    fields.put("groups", health.groups().stream().map(HealthHandler::fields).toList());
    fields.put("alarms", admin.alarms().stream().map(HealthHandler::fields).toList());
    byte[] text = JSON.toJSONBytes(fields, JSONWriter.Feature.PrettyFormat);
    return Reply.body(Outcome.OK, Bytes.wrap(text).concat(Bytes.utf8("\n")), JSON_TYPE);
  }

  private Map<String, Object> fields(NodeRecord node, ClusterHealth health) {
    Optional<NodeHealth> vitals =
        admin.vitals().stream().filter(one -> one.node().equals(node.name())).findFirst();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", node.name());
    fields.put("http", node.http().toString());
    fields.put("standing", node.standing().token());
    // The responding node is up, however old its last report is.
    boolean isSelf = node.name().equals(admin.controls().node());
    fields.put("state", isSelf ? "up" : AdminHandler.state(node, vitals));
    fields.put(
        "leads",
        health.groups().stream()
            .filter(group -> group.leader().filter(node.name()::equals).isPresent())
            .map(GroupHealth::name)
            .toList());
    vitals.ifPresent(
        known -> {
          fields.put("version", known.figures().version());
          fields.put("diskFreeBytes", known.figures().diskFreeBytes());
          fields.put("diskTotalBytes", known.figures().diskTotalBytes());
          fields.put("diskRoom", known.figures().space().token());
        });
    return fields;
  }

  private static Map<String, Object> fields(GroupHealth group) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", group.name());
    group.leader().ifPresent(leader -> fields.put("leader", leader));
    fields.put("voters", group.voters());
    fields.put("mayFail", group.mayFail());
    fields.put("lacking", group.lacking());
    return fields;
  }

  private static Map<String, Object> fields(Alarm alarm) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", alarm.name());
    fields.put("detail", alarm.detail());
    return fields;
  }
}
