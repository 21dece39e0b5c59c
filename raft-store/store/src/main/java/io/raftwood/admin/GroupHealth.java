package io.raftwood.admin;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A group's health: whether it has a leader, and how many of its voters may fail.
 *
 * @param name of the group
 * @param leader the node that leads it, if there is one
 * @param voters the nodes that vote in it now, or should if nobody leads
 * @param lacking the voters that could not take over now, each with the reason as it follows the
 *     node's name: {@code is down}
 */
public record GroupHealth(
    String name, Optional<String> leader, List<String> voters, Map<String, String> lacking) {
  /** A voter that is further behind would keep clients waiting before it could lead. */
  private static final long BEHIND_ENTRIES = 1_000;

  /** The health of {@code group} by what its replicas last reported. */
  static GroupHealth of(ClusterMap map, GroupRecord group, List<ReplicaReport> reports) {
    Map<String, ReplicaStatus> replicas = new LinkedHashMap<>();
    reports.stream()
        .filter(ReplicaReport::current)
        .filter(report -> report.status().group().equals(group.name()))
        .forEach(report -> replicas.put(report.node(), report.status()));
    Optional<Map.Entry<String, ReplicaStatus>> leader =
        replicas.entrySet().stream()
            .filter(entry -> entry.getValue().role() == ReplicaStatus.Role.LEADER)
            .max(Comparator.comparingLong(entry -> entry.getValue().term()));
    List<String> voters =
        leader
            .map(entry -> entry.getValue().voters().stream())
            .map(peers -> peers.map(peer -> node(map, group.name(), peer)).toList())
            .orElse(group.voters());
    long commit = replicas.values().stream().mapToLong(ReplicaStatus::commitIndex).max().orElse(0);
    Map<String, String> lacking = new LinkedHashMap<>();
    for (String voter : voters) {
      Optional<ReplicaStatus> replica = Optional.ofNullable(replicas.get(voter));
      lack(replica, commit, leader.isPresent()).ifPresent(why -> lacking.put(voter, why));
    }
    return new GroupHealth(group.name(), leader.map(Map.Entry::getKey), voters, lacking);
  }

  /** A voter whose node has a new incarnation is lost, and is known only by its peer id. */
  private static String node(ClusterMap map, String group, PeerId peer) {
    return map.nodes().stream()
        .map(NodeRecord::name)
        .filter(name -> map.peerOf(group, name).filter(peer::equals).isPresent())
        .findFirst()
        .orElseGet(peer::toString);
  }

  private static Optional<String> lack(Optional<ReplicaStatus> replica, long commit, boolean led) {
    if (replica.isEmpty()) {
      return Optional.of("is down");
    }
    if (replica.get().role() == ReplicaStatus.Role.STOPPED) {
      return Optional.of("has stopped");
    }
    if (led && replica.get().leader().isEmpty()) {
      return Optional.of("does not hear the leader");
    }
    return commit - replica.get().appliedIndex() > BEHIND_ENTRIES
        ? Optional.of("is behind")
        : Optional.empty();
  }

  /** How many more voters may fail, whichever they are, and the group goes on. */
  public int mayFail() {
    int majority = voters.size() / 2 + 1;
    return leader.isEmpty() ? 0 : Math.max(0, voters.size() - lacking.size() - majority);
  }
}
