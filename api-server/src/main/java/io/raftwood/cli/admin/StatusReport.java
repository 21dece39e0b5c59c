package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ClusterView;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The displayed part of the response of {@code GET /admin/status}. Unknown fields are ignored and
 * missing ones become empty, so that the command line works with nodes of other versions.
 *
 * @param clusterId empty when the node has not joined yet
 * @param epoch of the cluster map
 * @param nodes in the map's order
 * @param replicas one for each replica that the queried node knows of
 * @param alarms the queried node's active alarms, one line each
 */
public record StatusReport(
    String clusterId, long epoch, List<Node> nodes, List<Replica> replicas, List<String> alarms) {
  private static final String DOWN = "down";
  private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");
  private static final int STEP = 1024;

  /**
   * A node of the map.
   *
   * @param name its name
   * @param http its address for clients
   * @param raft its address for nodes
   * @param index counts its incarnations
   * @param standing active, draining or leaving
   * @param version of its program
   * @param disk the free and total space of its data directory's file system
   * @param state whether it is up; if not, the age of its last report
   */
  public record Node(
      String name,
      String http,
      String raft,
      int index,
      String standing,
      String version,
      Disk disk,
      String state) {}

  /**
   * A file system.
   *
   * @param freeBytes free
   * @param totalBytes its size, 0 if unknown
   * @param space the node's rating: ample, short, full, exhausted; a hyphen if unknown
   */
  record Disk(long freeBytes, long totalBytes, String space) {
    /** {@code 12.5 GiB (31%)}, plus the rating unless it is ample; a hyphen if unknown. */
    @Override
    public String toString() {
      if (totalBytes <= 0) {
        return "-";
      }
      double percent = 100.0 * freeBytes / totalBytes;
      String remark = Set.of("-", "ample").contains(space) ? "" : ", " + space;
      return String.format(Locale.ROOT, "%s (%.0f%%)%s", size(freeBytes), percent, remark);
    }
  }

  /**
   * A replica.
   *
   * @param node the name of its node
   * @param group its group
   * @param role in lower case
   * @param leader the name of the group's leader, {@code -} if unknown
   * @param term its term
   * @param commitIndex its commit index
   * @param appliedIndex its applied index
   * @param revision its group's revision there
   * @param snapshotIndex the log index of its newest snapshot, 0 if none
   * @param age the age of this report
   * @param copy the progress of a snapshot transfer from the leader
   */
  record Replica(
      String node,
      String group,
      String role,
      String leader,
      long term,
      long commitIndex,
      long appliedIndex,
      long revision,
      long snapshotIndex,
      String age,
      Optional<String> copy) {}

  /**
   * Reads a body.
   *
   * @throws CommandFailedException when it is not a JSON object
   */
  public static StatusReport parse(String json) {
    try {
      JSONObject root = JSON.parseObject(json);
      JSONObject nested = root == null ? null : root.getJSONObject("cluster");
      JSONObject cluster = nested == null ? orEmpty(root) : nested;
      String id = cluster.getString(nested == null ? "clusterId" : "id");
      return new StatusReport(
          id == null ? "" : id,
          cluster.getLongValue("epoch"),
          objects(cluster, "nodes").stream().map(StatusReport::node).toList(),
          objects(orEmpty(root), "replicas").stream().map(StatusReport::replica).toList(),
          objects(orEmpty(root), "alarms").stream()
              .map(alarm -> text(alarm, "name") + " " + text(alarm, "detail"))
              .toList());
    } catch (JSONException e) {
      throw new CommandFailedException(ExitCode.FAILED, "the node's status is not JSON: " + e);
    }
  }

  /**
   * A line for each node.
   *
   * @param certificates expiry dates by node name; if empty, the column is omitted
   */
  TextTable nodeTable(Map<String, String> certificates) {
    List<String> titles =
        new ArrayList<>(
            List.of("NODE", "VERSION", "HTTP", "RAFT", "INCARNATION", "STANDING", "DISK FREE"));
    if (!certificates.isEmpty()) {
      titles.add("CERTIFICATE");
    }
    titles.add("STATE");
    TextTable table = new TextTable(titles.toArray(String[]::new));
    for (Node node : nodes) {
      List<Object> cells =
          new ArrayList<>(
              List.of(
                  node.name(),
                  node.version(),
                  node.http(),
                  node.raft(),
                  node.index(),
                  node.standing(),
                  node.disk()));
      if (!certificates.isEmpty()) {
        cells.add(certificates.getOrDefault(node.name(), "-"));
      }
      cells.add(node.state());
      table.add(cells.toArray());
    }
    return table;
  }

  /** A line for each replica. */
  TextTable replicaTable() {
    TextTable table =
        new TextTable(
            "GROUP",
            "NODE",
            "ROLE",
            "LEADER",
            "TERM",
            "COMMIT",
            "APPLIED",
            "LAG",
            "REVISION",
            "SNAPSHOT",
            "AGE");
    for (Replica replica : replicas) {
      table.add(
          replica.group(),
          replica.node(),
          replica.role(),
          replica.leader(),
          replica.term(),
          replica.commitIndex(),
          replica.appliedIndex(),
          lag(replica),
          replica.revision(),
          replica.snapshotIndex(),
          replica.age());
    }
    return table;
  }

  /** A line for each replica that is copying a snapshot. */
  List<String> copies() {
    List<String> lines = new ArrayList<>();
    for (Replica replica : replicas) {
      replica
          .copy()
          .ifPresent(copy -> lines.add(replica.group() + ": " + replica.node() + " " + copy));
    }
    return lines;
  }

  /** {@code copies a snapshot, 1.5 GiB done, 6.5 GiB left}. */
  static String progress(JSONObject copy) {
    String done = size(copy.getLongValue("doneBytes"));
    return "copies a snapshot, "
        + done
        + " done, "
        + size(copy.getLongValue("leftBytes"))
        + " left";
  }

  static String size(long bytes) {
    double size = bytes;
    int unit = 0;
    while (size >= STEP && unit < UNITS.size() - 1) {
      size /= STEP;
      unit++;
    }
    return String.format(Locale.ROOT, "%.1f %s", size, UNITS.get(unit));
  }

  /** A summary of a node's roles: {@code leader of data-0, meta}, or else its other roles. */
  public String roleOf(String name) {
    List<Replica> own = replicas.stream().filter(replica -> replica.node().equals(name)).toList();
    String led =
        own.stream()
            .filter(replica -> replica.role().equals("leader"))
            .map(Replica::group)
            .sorted()
            .collect(Collectors.joining(", "));
    if (!led.isEmpty()) {
      return "leader of " + led;
    }
    String others =
        own.stream().map(Replica::role).distinct().sorted().collect(Collectors.joining(", "));
    return others.isEmpty() ? "-" : others;
  }

  /** The replication lag of {@code replica} behind the highest commit index in its group. */
  long lag(Replica replica) {
    long highest =
        replicas.stream()
            .filter(other -> other.group().equals(replica.group()))
            .mapToLong(Replica::commitIndex)
            .max()
            .orElse(0);
    return Math.max(0, highest - replica.appliedIndex());
  }

  private static Node node(JSONObject node) {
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
        state(node));
  }

  /** Older nodes report no state, so it is derived from the age of the report. */
  private static String state(JSONObject node) {
    boolean current = ClusterView.isCurrent(node);
    String state = node.containsKey("ageMillis") ? current ? "up" : DOWN : "-";
    String said = node.getString("state");
    String shown = said == null ? state : said;
    return shown.equals(DOWN) ? DOWN + " for " + age(node) : shown;
  }

  private static String age(JSONObject reported) {
    long seconds = reported.getLongValue("ageMillis") / 1_000;
    return seconds < 1
        ? "now"
        : Duration.ofSeconds(seconds).toString().substring(2).toLowerCase(Locale.ROOT);
  }

  private static Replica replica(JSONObject replica) {
    boolean current = ClusterView.isCurrent(replica);
    return new Replica(
        text(replica, "node"),
        text(replica, "group"),
        current ? text(replica, "role").toLowerCase(Locale.ROOT) : DOWN,
        current ? text(replica, "leader") : "-",
        replica.getLongValue("term"),
        replica.getLongValue("commitIndex"),
        replica.getLongValue("appliedIndex"),
        replica.getLongValue("revision"),
        replica.getLongValue("snapshotIndex"),
        age(replica),
        Optional.ofNullable(replica.getJSONObject("copy")).map(StatusReport::progress));
  }

  private static JSONObject orEmpty(JSONObject object) {
    return object == null ? new JSONObject() : object;
  }

  private static String text(JSONObject object, String key) {
    String text = object.getString(key);
    return text == null ? "-" : text;
  }

  static List<JSONObject> objects(JSONObject object, String key) {
    JSONArray array = object.getJSONArray(key);
    List<JSONObject> objects = new ArrayList<>();
    for (int i = 0; array != null && i < array.size(); i++) {
      objects.add(array.getJSONObject(i));
    }
    return objects;
  }
}
