package io.raftwood.cli.client;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.admin.NodeHealth;
import io.raftwood.json.RecordJson;
import io.raftwood.server.response.StatusResponse;
import io.raftwood.server.response.StatusResponse.Cluster;
import io.raftwood.server.response.StatusResponse.Group;
import io.raftwood.server.response.StatusResponse.Node;
import io.raftwood.server.response.StatusResponse.Replica;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A node's {@link StatusResponse}, as the command line interprets it.
 *
 * @param map the cluster map as it was sent, with any unknown members; empty until the node has
 *     joined
 * @param cluster the same map; without ID, nodes and groups until then
 */
public record ClusterStatus(StatusResponse response, Optional<JSONObject> map, Cluster cluster) {
  public static final ApiRequest REQUEST = ApiRequest.read("/admin/status", Target.CLUSTER);

  /** The state of a node, and the role of a replica, whose last report is not current. */
  public static final String DOWN = "down";

  /** How complete a status is. A node that has lost its disk or is partitioned would mislead. */
  public enum View {
    /** The node has not joined a cluster, or its response is invalid. */
    NONE,
    /** The node has the cluster map, but sees no leader for some group. */
    WITHOUT_LEADER,
    /** The node has the cluster map, and every data group and {@code meta} has a leader. */
    COMPLETE
  }

  /**
   * Reads a body.
   *
   * @throws JSONException when it is not a JSON object
   */
  public static ClusterStatus parse(String json) {
    JSONObject root = Objects.requireNonNullElse(JSON.parseObject(json), new JSONObject());
    StatusResponse response = RecordJson.read(root, StatusResponse.class);
    root.put("id", root.getOrDefault("clusterId", ""));
    return new ClusterStatus(
        response,
        Optional.ofNullable(root.getJSONObject("cluster")),
        response.cluster().orElseGet(() -> RecordJson.read(root, Cluster.class)));
  }

  /** Classifies a response to {@link #REQUEST}. */
  public static View view(ApiResponse response) {
    try {
      ClusterStatus status = parse(response.text());
      for (Group group : status.cluster.groups()) {
        if (!group.isCache() && status.nodesIn(group, Set.of("leader")).isEmpty()) {
          return View.WITHOUT_LEADER;
        }
      }
      return status.map.isPresent() ? View.COMPLETE : View.NONE;
    } catch (JSONException e) {
      return View.NONE;
    }
  }

  /** The names of the nodes that have one of {@code roles} in {@code group}. */
  public List<String> nodesIn(Group group, Set<String> roles) {
    return response.replicas().stream()
        .filter(replica -> replica.group().equals(group.name()) && roles.contains(role(replica)))
        .map(Replica::node)
        .toList();
  }

  /** The HTTP addresses of the {@code wanted} nodes by name, in the map's order. */
  public Map<String, String> addresses(Predicate<Node> wanted) {
    Map<String, String> addresses = new LinkedHashMap<>();
    cluster.nodes().stream()
        .filter(wanted)
        .forEach(node -> addresses.put(node.identity().name(), node.identity().http()));
    return addresses;
  }

  /** A node from before feature levels reports none. */
  public int featureLevel() {
    return Math.max(1, response.featureLevel());
  }

  /** Up, down or never-started. Older nodes report only the age. */
  public static String state(Node node) {
    return node.ageMillis()
        .filter(age -> node.state().equals(RecordJson.UNKNOWN))
        .map(age -> isCurrent(age) ? "up" : DOWN)
        .orElse(node.state());
  }

  /** In lower case. */
  public static String role(Replica replica) {
    return isCurrent(replica.ageMillis()) ? replica.role().toLowerCase(Locale.ROOT) : DOWN;
  }

  public static boolean isCurrent(long ageMillis) {
    return ageMillis <= NodeHealth.CURRENT.toMillis();
  }

  /** The objects in the array {@code key} of a node's response; none if it is missing. */
  public static List<JSONObject> objects(JSONObject object, String key) {
    JSONArray array = object.getJSONArray(key);
    List<JSONObject> objects = new ArrayList<>();
    for (int i = 0; array != null && i < array.size(); i++) {
      objects.add(array.getJSONObject(i));
    }
    return objects;
  }
}
