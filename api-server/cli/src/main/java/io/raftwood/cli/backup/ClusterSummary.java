package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.server.response.StatusResponse;
import io.raftwood.slot.SlotRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster's data groups, and the nodes to read them from.
 *
 * @param id of the cluster
 * @param map the cluster map as it is shown
 * @param groups those with slots, by their first one
 * @param addresses HTTP addresses by node name
 */
public record ClusterSummary(
    String id, JSONObject map, List<Group> groups, Map<String, String> addresses) {
  /** Retries for a group whose nodes are all up: a new group is not reported at once. */
  private static final int RETRIES = 10;

  private static final Duration REPORT_INTERVAL = Duration.ofMillis(500);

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
    ClusterStatus status = session.status();
    if (status.map().isEmpty()) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          "none of the nodes that responded belongs to a cluster: it has not formed yet, or"
              + " their disks are empty; give other nodes with --endpoints");
    }
    JSONObject map = status.map().get();
    if (!map.containsKey("groups")) {
      throw new JSONException("the status has no groups");
    }
    Map<String, String> addresses = session.ofNodes(status.addresses(node -> true));
    Set<String> up =
        status.response().replicas().stream()
            .filter(replica -> ClusterStatus.isCurrent(replica.ageMillis()))
            .map(StatusResponse.Replica::node)
            .collect(Collectors.toSet());
    List<Group> groups = new ArrayList<>();
    for (StatusResponse.Group group : dataGroups(status)) {
      String name = group.name();
      List<String> voters = group.voters();
      List<String> leaders = status.nodesIn(group, Set.of("leader"));
      List<String> followers = status.nodesIn(group, Set.of("follower", "candidate"));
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
              new SlotRange(group.firstSlot(), group.endSlot()),
              voting,
              Stream.concat(voting.stream(), voters.stream()).distinct().toList()));
    }
    return new ClusterSummary(status.cluster().id(), map, List.copyOf(groups), addresses);
  }

  /** The slots that a view names. */
  static SlotRange slotsOf(JSONObject view) {
    return new SlotRange(view.getIntValue("firstSlot"), view.getIntValue("endSlot"));
  }

  private static List<StatusResponse.Group> dataGroups(ClusterStatus status) {
    return status.cluster().groups().stream()
        .filter(group -> group.firstSlot() < group.endSlot() && !group.isCache())
        .sorted(Comparator.comparingInt(StatusResponse.Group::firstSlot))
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
            + "; start the others with their disks, or, if those are lost, see"
            + " docs/operations/runbook.md, Lost majority");
  }
}
