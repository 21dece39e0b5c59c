package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ClusterView;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a cluster says of itself in {@code /admin/status}.
 *
 * @param id of the cluster
 * @param map the cluster map as it is shown
 * @param groups those with slots, by their first one
 * @param addresses HTTP addresses by the nodes' names
 */
public record ClusterSummary(
    String id, JSONObject map, List<Group> groups, Map<String, String> addresses) {
  private static final String STATUS = "raftwood admin status";

  /** What nodes say of a replica whose node is down. */
  private static final String DOWN = "DOWN";

  /** The cluster, for messages. */
  public static final Target CLUSTER = new Target("the cluster", STATUS, STATUS);

  /**
   * A group.
   *
   * @param hosts names of the nodes to read it from, the best first: voters that follow, then the
   *     leader, then those that are down
   */
  public record Group(String name, List<String> hosts) {
    public Group {
      hosts = List.copyOf(hosts);
    }
  }

  /**
   * Asks the cluster.
   *
   * @throws CommandFailedException when it does not answer, is not formed yet, or has lost the
   *     majority of a group
   */
  public static ClusterSummary ask(CommandSession session) {
    ApiRequest request = ApiRequest.read("/admin/status", CLUSTER);
    JSONObject status = JSON.parseObject(session.status(request).body().toUtf8());
    JSONObject map = status == null ? null : status.getJSONObject("cluster");
    if (map == null) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          "none of the nodes that responded belongs to a cluster: it has not formed yet, or"
              + " their disks are empty; give other nodes with --endpoints");
    }
    return of(status, map, session);
  }

  private static ClusterSummary of(JSONObject status, JSONObject map, CommandSession session) {
    Map<String, String> known = new LinkedHashMap<>();
    for (JSONObject node : objects(map, "nodes")) {
      known.put(node.getString("name"), node.getString("http"));
    }
    Map<String, String> addresses = session.ofNodes(known);
    Map<String, String> roles = new HashMap<>();
    objects(status, "replicas").stream()
        .filter(ClusterView::isCurrent)
        .forEach(
            replica ->
                roles.put(
                    replica.getString("group") + "@" + replica.getString("node"),
                    String.valueOf(replica.getString("role"))));
    List<Group> groups = new ArrayList<>();
    objects(map, "groups").stream()
        .filter(group -> group.getIntValue("endSlot") > group.getIntValue("firstSlot"))
        .filter(group -> !group.getString("name").startsWith("cache-"))
        .sorted((a, b) -> a.getIntValue("firstSlot") - b.getIntValue("firstSlot"))
        .forEach(group -> groups.add(group(group, roles, addresses)));
    return new ClusterSummary(map.getString("id"), map, List.copyOf(groups), addresses);
  }

  private static Group group(
      JSONObject group, Map<String, String> roles, Map<String, String> addresses) {
    String name = group.getString("name");
    List<String> hosts = new ArrayList<>();
    List<String> leaders = new ArrayList<>();
    List<String> down = new ArrayList<>();
    List<String> voters = group.getList("voters", String.class);
    for (String voter : voters) {
      String role = roles.getOrDefault(name + "@" + voter, DOWN);
      (role.equals(DOWN) ? down : role.equals("LEADER") ? leaders : hosts).add(voter);
    }
    if (leaders.isEmpty() && 2 * hosts.size() <= voters.size()) {
      throw lost(name, voters, hosts, addresses);
    }
    hosts.addAll(leaders);
    hosts.addAll(down);
    return new Group(name, hosts);
  }

  private static CommandFailedException lost(
      String group, List<String> voters, List<String> up, Map<String, String> addresses) {
    String survivors =
        up.stream()
            .map(node -> node + " (" + addresses.get(node) + ")")
            .collect(Collectors.joining(", "));
    return new CommandFailedException(
        ExitCode.UNAVAILABLE,
        group
            + " has no majority: of its voters "
            + String.join(", ", voters)
            + (up.isEmpty() ? " none is up" : " only " + survivors + " is up with its data")
            + "; start the others with their disks, or, if those are lost, see docs/operations.md,"
            + " A majority is lost for good");
  }

  private static List<JSONObject> objects(JSONObject parent, String name) {
    JSONArray array = parent.getJSONArray(name);
    if (array == null) {
      throw new JSONException("the status has no " + name);
    }
    return array.toList(JSONObject.class);
  }
}
