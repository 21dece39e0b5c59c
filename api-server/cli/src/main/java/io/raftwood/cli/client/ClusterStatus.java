package io.raftwood.cli.client;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The response of {@code GET /admin/status}. Unknown fields are ignored, and missing ones are 0,
 * empty or {@link #UNKNOWN}, so that the command line works with nodes of other versions.
 *
 * @param map the cluster map as it was sent; empty, like {@code id}, until the node has joined
 * @param epoch of the cluster map
 * @param replicas all that the responding node knows of
 * @param alarms those of the responding node, one line each
 * @param moves the progress of migrations to key order, from 0 to 1, by group
 */
public record ClusterStatus(
    Optional<JSONObject> map,
    String id,
    long epoch,
    List<Node> nodes,
    List<Group> groups,
    List<Replica> replicas,
    List<String> alarms,
    int featureLevel,
    int newestFeatureLevel,
    Map<String, Double> moves,
    boolean growing) {
  public static final ApiRequest REQUEST = ApiRequest.read("/admin/status", Target.CLUSTER);

  /** In place of a missing text. */
  public static final String UNKNOWN = "-";

  /** The state of a node, and the role of a replica, whose last report is not current. */
  public static final String DOWN = "down";

  /** The age up to which a report counts as current; nodes report twice a second. */
  private static final long CURRENT_MILLIS = 3_000;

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
   * A node of the map.
   *
   * @param index counts its incarnations
   * @param standing active, draining or leaving
   * @param state up, down or never-started
   * @param ageMillis of its last report
   * @param responding whether this status is its own; false if it has no certificate
   */
  public record Node(
      String name,
      String http,
      String raft,
      int index,
      String standing,
      String version,
      Disk disk,
      String state,
      long ageMillis,
      String certificateExpires,
      boolean responding) {}

  /** The file system of a data directory; its {@code space} is ample, short, full or exhausted. */
  public record Disk(long freeBytes, long totalBytes, String space) {}

  /** A group of the map. */
  public record Group(String name, int firstSlot, int endSlot, List<String> voters) {
    public boolean isCache() {
      return name.startsWith("cache-");
    }
  }

  /**
   * A replica's last report.
   *
   * @param role in lower case
   * @param copy the progress of a snapshot transfer from the leader
   */
  public record Replica(
      String node,
      String group,
      String role,
      String leader,
      long term,
      long commitIndex,
      long appliedIndex,
      long revision,
      long snapshotIndex,
      long ageMillis,
      Optional<JSONObject> copy) {
    public boolean isCurrent() {
      return ageMillis <= CURRENT_MILLIS;
    }
  }

  /**
   * Reads a body.
   *
   * @throws JSONException when it is not a JSON object
   */
  public static ClusterStatus parse(String json) {
    JSONObject root = Objects.requireNonNullElse(JSON.parseObject(json), new JSONObject());
    Optional<JSONObject> map = Optional.ofNullable(root.getJSONObject("cluster"));
    JSONObject cluster = map.orElse(root);
    return new ClusterStatus(
        map,
        text(cluster, map.isPresent() ? "id" : "clusterId", ""),
        cluster.getLongValue("epoch"),
        list(cluster, "nodes", ClusterStatus::node),
        list(cluster, "groups", ClusterStatus::group),
        list(root, "replicas", ClusterStatus::replica),
        list(root, "alarms", alarm -> text(alarm, "name") + " " + text(alarm, "detail")),
        root.getIntValue("featureLevel", 1),
        root.getIntValue("newestFeatureLevel", 1),
        fractions(Objects.requireNonNullElse(root.getJSONObject("moves"), new JSONObject())),
        root.getBooleanValue("growing"));
  }

  /** Classifies a response to {@link #REQUEST}. */
  public static View view(ApiResponse response) {
    try {
      ClusterStatus status = parse(response.text());
      for (Group group : status.groups) {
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
    return replicas.stream()
        .filter(replica -> replica.group.equals(group.name) && roles.contains(replica.role))
        .map(Replica::node)
        .toList();
  }

  /** The HTTP addresses of the {@code wanted} nodes by name, in the map's order. */
  public Map<String, String> addresses(Predicate<Node> wanted) {
    Map<String, String> addresses = new LinkedHashMap<>();
    nodes.stream().filter(wanted).forEach(node -> addresses.put(node.name, node.http));
    return addresses;
  }

  private static Node node(JSONObject node) {
    long age = node.getLongValue("ageMillis");
    // Older nodes report no state, and the expiry of no certificate but their own.
    String stateByAge = age <= CURRENT_MILLIS ? "up" : DOWN;
    return new Node(
        text(node, "name"),
        text(node, "http"),
        text(node, "raft"),
        node.getIntValue("index"),
        text(node, "standing"),
        text(node, "version"),
        new Disk(
            node.getLongValue("diskFreeBytes"),
            node.getLongValue("diskTotalBytes"),
            text(node, "diskRoom")),
        text(node, "state", node.containsKey("ageMillis") ? stateByAge : UNKNOWN),
        age,
        text(node, "certificateExpires", text(node, "certificateEnds")),
        node.containsKey("certificateEnds"));
  }

  private static Group group(JSONObject group) {
    JSONArray voters = Objects.requireNonNullElse(group.getJSONArray("voters"), new JSONArray());
    return new Group(
        text(group, "name"),
        group.getIntValue("firstSlot"),
        group.getIntValue("endSlot"),
        voters.stream().map(String::valueOf).toList());
  }

  private static Replica replica(JSONObject replica) {
    long age = replica.getLongValue("ageMillis");
    boolean current = age <= CURRENT_MILLIS;
    return new Replica(
        text(replica, "node"),
        text(replica, "group"),
        current ? text(replica, "role").toLowerCase(Locale.ROOT) : DOWN,
        current ? text(replica, "leader") : UNKNOWN,
        replica.getLongValue("term"),
        replica.getLongValue("commitIndex"),
        replica.getLongValue("appliedIndex"),
        replica.getLongValue("revision"),
        replica.getLongValue("snapshotIndex"),
        age,
        Optional.ofNullable(replica.getJSONObject("copy")));
  }

  private static Map<String, Double> fractions(JSONObject object) {
    Map<String, Double> fractions = new LinkedHashMap<>();
    for (String key : object.keySet()) {
      fractions.put(key, object.getDoubleValue(key));
    }
    return fractions;
  }

  private static String text(JSONObject object, String key) {
    return text(object, key, UNKNOWN);
  }

  private static String text(JSONObject object, String key, String absent) {
    return Objects.requireNonNullElse(object.getString(key), absent);
  }

  private static <T> List<T> list(JSONObject object, String key, Function<JSONObject, T> read) {
    return objects(object, key).stream().map(read).toList();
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
