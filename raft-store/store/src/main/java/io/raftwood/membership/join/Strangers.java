package io.raftwood.membership.join;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.peer.NodeAddress;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells the replies of a node's own cluster from those of strangers, which have been given the
 * address of a node that is gone. Pure.
 */
final class Strangers {
  private final JoinState facts;
  private final Optional<String> ownCluster;

  Strangers(JoinState facts) {
    this.facts = facts;
    this.ownCluster = facts.self().formed() ? facts.self().clusterId() : soleClaimant(facts);
  }

  /** A node that is no member yet belongs where it is listed. */
  private static Optional<String> soleClaimant(JoinState facts) {
    Set<String> claimants =
        facts.members().stream()
            .flatMap(reply -> claim(facts, reply).stream())
            .collect(Collectors.toSet());
    return claimants.size() == 1 ? claimants.stream().findFirst() : Optional.empty();
  }

  /** The cluster that has sent {@code reply}, if it lists this node. */
  private static Optional<String> claim(JoinState facts, HelloResponse reply) {
    FormationPlan.Node self = facts.plan().node(facts.self().name()).orElseThrow();
    return Optional.of(reply)
        .filter(member -> member.identity().formed())
        .map(member -> member.map().orElseGet(() -> InitialPlacement.of(formation(member))))
        .filter(self::isListedIn)
        .map(ClusterMap::clusterId);
  }

  /** Whether only strangers have replied so far, and the node's own cluster may still do so. */
  boolean repliedFirst() {
    return !ownReplied()
        && !facts.everyoneReplied()
        && !facts.patienceOver()
        && facts.replies().entrySet().stream().anyMatch(this::isStranger);
  }

  /**
   * The facts without the strangers. They still count if they are half of a member's peers, or if
   * their cluster may have been recovered from this one. While the node's own cluster is silent,
   * only a member dismisses any, and only those that are certainly unrelated.
   */
  JoinState dismissed() {
    boolean ownReplied = ownReplied();
    if (facts.self().formed() ? facts.isHalfForeign() : !ownReplied) {
      return facts;
    }
    return facts.without(
        facts.replies().entrySet().stream()
            .filter(reply -> isStranger(reply) && !maySucceedOurs(reply.getValue()))
            .filter(reply -> ownReplied || isUnrelated(reply.getValue()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet()));
  }

  /** A cluster that lists this node may be the right one, and this disk the wrong one. */
  private boolean isUnrelated(HelloResponse reply) {
    return !reply.identity().formed() || reply.showsFounder() && claim(facts, reply).isEmpty();
  }

  private boolean ownReplied() {
    return facts.members().stream()
        .anyMatch(reply -> reply.identity().clusterId().equals(ownCluster));
  }

  private boolean isStranger(Map.Entry<String, HelloResponse> reply) {
    NodeIdentity other = reply.getValue().identity();
    return other.formed()
        ? !other.clusterId().equals(ownCluster)
        : !other.name().equals(reply.getKey());
  }

  /** The formation of a recovery lists the survivors under their names and addresses. */
  private boolean maySucceedOurs(HelloResponse reply) {
    if (!reply.identity().formed() || reply.showsFounder()) {
      return false;
    }
    Set<Map.Entry<String, NodeAddress>> known = new HashSet<>();
    facts.plan().nodes().forEach(node -> known.add(Map.entry(node.name(), node.raft())));
    facts.self().formation().stream()
        .flatMap(own -> own.members().stream())
        .forEach(node -> known.add(Map.entry(node.name(), node.raft())));
    ownCluster.flatMap(facts::newestMap).stream()
        .flatMap(map -> map.nodes().stream())
        .forEach(node -> known.add(Map.entry(node.name(), node.raft())));
    return formation(reply).members().stream()
        .anyMatch(node -> known.contains(Map.entry(node.name(), node.raft())));
  }

  private static Formation formation(HelloResponse member) {
    return member.identity().formation().orElseThrow();
  }
}
