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
import io.raftwood.raft.SlotRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A summary of a cluster's {@code /admin/status}.
 *
 * @param id of the cluster
 * @param map the cluster map as it is shown
 * @param groups those with slots, by their first one
 * @param addresses HTTP addresses by node name
 */
public record ClusterSummary(
    String id, JSONObject map, List<Group> groups, Map<String, String> addresses) {
  private static final String STATUS = "raftwood admin status";

  /** Retries for a group whose nodes are all up: a new group is not reported at once. */
  private static final int RETRIES = 10;

  private static final Duration REPORT_INTERVAL = Duration.ofMillis(500);

  /** The cluster, for messages. */
  public static final Target CLUSTER = new Target("the cluster", STATUS, STATUS);

  /**
   * A group.
   *
   * @param slots by the cluster map
   * @param voting names of the nodes that report a voter of it, the leader last. During a move
   *     these are not the voters of the map
   * @param hosts names of the nodes to read it from, best first: {@code voting}, then the map's
   *     other voters
   */
  public record Group(String name, SlotRange slots, List<String> voting, List<String> hosts) {
    public Group {
      voting = List.copyOf(voting);
      hosts = List.copyOf(hosts);
    }
  }

  /**
   * Fetches the status.
   *
   * @throws CommandFailedException when it does not respond, is not formed yet, or has lost the
   *     majority of a group
   */
  public static ClusterSummary ask(CommandSession session) {
    return ask(session, RETRIES);
  }

  private static ClusterSummary ask(CommandSession session, int retries) {
    ApiRequest request = ApiRequest.read("/admin/status", CLUSTER);
    JSONObject status = JSON.parseObject(session.status(request).body().toUtf8());
    JSONObject map = status == null ? null : status.getJSONObject("cluster");
    if (map == null) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          "none of the nodes that responded belongs to a cluster: it has not formed yet, or"
              + " their disks are empty; give other nodes with --endpoints");
    }

    Map<String, String> known = new LinkedHashMap<>();
    for (JSONObject node : objects(map, "nodes")) {
      known.put(node.getString("name"), node.getString("http"));
    }
    Map<String, String> addresses = session.ofNodes(known);
    List<JSONObject> replicas =
        objects(status, "replicas").stream().filter(ClusterView::isCurrent).toList();
    Set<String> up =
        replicas.stream().map(replica -> replica.getString("node")).collect(Collectors.toSet());
    List<Group> groups = new ArrayList<>();
    for (JSONObject group : dataGroups(map)) {
      String name = group.getString("name");
      List<String> voters = group.getList("voters", String.class);
      List<String> leaders = nodes(replicas, name, Set.of("LEADER"));
      List<String> followers = nodes(replicas, name, Set.of("FOLLOWER", "CANDIDATE"));
      boolean lost = leaders.isEmpty() && 2 * followers.size() <= voters.size();
      if (lost && retries > 0 && up.containsAll(voters)) {
        TransferProgress.pause(REPORT_INTERVAL.toNanos());
        return ask(session, retries - 1);
      }
      if (lost) {
        throw lost(name, voters, followers, addresses);
      }
      List<String> voting =
          Stream.concat(followers.stream(), leaders.stream())
              .filter(addresses::containsKey)
              .toList();
      groups.add(
          new Group(
              name,
              slotsOf(group),
              voting,
              Stream.concat(voting.stream(), voters.stream()).distinct().toList()));
    }
    return new ClusterSummary(map.getString("id"), map, List.copyOf(groups), addresses);
  }

  /** The slots that a group of the map, or a view, names. */
  static SlotRange slotsOf(JSONObject group) {
    return new SlotRange(group.getIntValue("firstSlot"), group.getIntValue("endSlot"));
  }

  private static List<JSONObject> dataGroups(JSONObject map) {
    return objects(map, "groups").stream()
        .filter(group -> !slotsOf(group).isEmpty() && !group.getString("name").startsWith("cache-"))
        .sorted(Comparator.comparingInt(group -> slotsOf(group).from()))
        .toList();
  }

  private static List<String> nodes(List<JSONObject> replicas, String group, Set<String> roles) {
    return replicas.stream()
        .filter(replica -> group.equals(replica.getString("group")))
        .filter(replica -> roles.contains(String.valueOf(replica.getString("role"))))
        .map(replica -> replica.getString("node"))
        .toList();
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
            + "; start the others with their disks, or, if those are lost, see docs/operations/cluster.md,"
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
