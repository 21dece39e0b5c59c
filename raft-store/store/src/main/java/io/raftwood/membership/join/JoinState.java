package io.raftwood.membership.join;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.FormationPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The input from which a node decides its next handshake step.
 *
 * @param self its identity
 * @param plan what its configuration says; names the node itself too
 * @param asked the names of the nodes that it asks, itself not among them
 * @param replies the latest reply of each node that can be reached, by the name it was asked by
 * @param lastLogIndexes what its disk holds
 * @param patienceOver whether it has waited long enough for nodes that do not reply
 */
record JoinState(
    NodeIdentity self,
    FormationPlan plan,
    Set<String> asked,
    Map<String, HelloResponse> replies,
    Map<String, Long> lastLogIndexes,
    boolean patienceOver) {
  JoinState {
    replies = new TreeMap<>(replies);
  }

  /** The replies of members of some cluster. */
  List<HelloResponse> members() {
    return replies.values().stream().filter(reply -> reply.identity().formed()).toList();
  }

  /** The replies of members of another cluster than this node's. */
  List<HelloResponse> foreignMembers() {
    return members().stream()
        .filter(reply -> !reply.identity().clusterId().equals(self.clusterId()))
        .toList();
  }

  /**
   * Whether members of other clusters are at least half of all nodes, this one included. A founder
   * that has been removed has replied perhaps, but is asked no longer.
   */
  boolean isHalfForeign() {
    List<HelloResponse> foreign = foreignMembers();
    return 2
            * asked.stream()
                .map(replies::get)
                .filter(reply -> reply != null && foreign.contains(reply))
                .count()
        >= asked.size() + 1;
  }

  /** These facts as if the nodes called {@code names} had never been asked. */
  JoinState without(Set<String> names) {
    Set<String> stillAsked = new TreeSet<>(asked);
    stillAsked.removeAll(names);
    Map<String, HelloResponse> left = new TreeMap<>(replies);
    left.keySet().removeAll(names);
    return new JoinState(self, plan, stillAsked, left, lastLogIndexes, patienceOver);
  }

  boolean everyoneReplied() {
    return replies.keySet().containsAll(asked);
  }

  Set<String> silent() {
    Set<String> silent = new TreeSet<>(asked);
    silent.removeAll(replies.keySet());
    return silent;
  }

  /** The newest cluster map told by members of {@code clusterId}. */
  Optional<ClusterMap> newestMap(String clusterId) {
    return members().stream()
        .flatMap(reply -> reply.map().stream())
        .filter(map -> map.clusterId().equals(clusterId))
        .max(Comparator.comparingLong(ClusterMap::epoch));
  }

  /** Per group the most that any node remembers of our reports. */
  Map<String, Long> reportedCommits() {
    return replies.values().stream()
        .flatMap(reply -> reply.reportedCommits().entrySet().stream())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max, TreeMap::new));
  }
}
