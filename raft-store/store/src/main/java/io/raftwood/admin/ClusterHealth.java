package io.raftwood.admin;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The cluster's fault tolerance as one node sees it: how many nodes may fail.
 *
 * @param groups all groups that have begun
 */
public record ClusterHealth(List<GroupHealth> groups) {
  private static final List<String> NUMBERS = List.of("No", "One", "Two", "Three", "Four");

  /** The health of the cluster of {@code map} by what its replicas last reported. */
  public static ClusterHealth of(ClusterMap map, List<ReplicaReport> reports) {
    return new ClusterHealth(
        map.begunGroups().stream().map(group -> GroupHealth.of(map, group, reports)).toList());
  }

  /**
   * How many nodes may fail, whichever they are, without an end of service or a loss of records.
   */
  public int mayFail() {
    return weakest().map(GroupHealth::mayFail).orElse(0);
  }

  /** States {@link #mayFail} in one sentence, with the reason if no node may fail. */
  public String summary() {
    Optional<GroupHealth> weakest = weakest();
    if (weakest.isEmpty()) {
      return "The cluster has no groups yet.";
    }
    GroupHealth group = weakest.get();
    String lacking =
        group.lacking().entrySet().stream()
            .map(entry -> entry.getKey() + " " + entry.getValue())
            .collect(Collectors.joining(", "));
    if (group.leader().isEmpty()) {
      return group.name() + " has no leader" + (lacking.isEmpty() ? " yet." : ": " + lacking + ".");
    }
    int nodes = group.mayFail();
    if (nodes > 0) {
      return (nodes < NUMBERS.size() ? NUMBERS.get(nodes) : Integer.toString(nodes))
          + (nodes == 1 ? " node may fail." : " nodes may fail.");
    }
    return "No node may fail: " + (lacking.isEmpty() ? tooFew(group) : lacking) + ".";
  }

  private static String tooFew(GroupHealth group) {
    String voters = String.join(" and ", group.voters());
    return group.voters().size() == 1
        ? group.name() + " is on " + voters + " only"
        : voters + " need each other";
  }

  /** The cache may be lost by design, so it does not count. */
  private Optional<GroupHealth> weakest() {
    return groups.stream()
        .filter(group -> !CacheRoster.names(group.name()))
        .min(
            Comparator.comparing((GroupHealth group) -> group.leader().isPresent())
                .thenComparing(GroupHealth::mayFail)
                // On a tie, name a data group: operators know those best.
                .thenComparing(group -> group.name().equals(ClusterMap.META_GROUP)));
  }
}
