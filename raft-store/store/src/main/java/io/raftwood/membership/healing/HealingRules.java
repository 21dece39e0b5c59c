package io.raftwood.membership.healing;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.growth.NodeUsage;
import io.raftwood.membership.placement.GroupObservation;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.GroupPlacement;
import io.raftwood.membership.report.StatusBoard;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/** Which nodes need healing, and what forbids it, by one map and this node's reports. */
final class HealingRules {
  private final ClusterMap map;
  private final GroupObserver groups;
  private final Set<String> live;

  HealingRules(ClusterMap map, GroupObserver groups) {
    this.map = map;
    this.groups = groups;
    this.live = groups.live(map);
  }

  /** The nodes that are down and still have a replica or a seat; those with data come first. */
  List<NodeRecord> dead() {
    return map.nodes().stream()
        .filter(node -> !groups.board().mayBeUp(node.name()))
        .filter(node -> !groupsOf(node).isEmpty() || hasOnlyASeat(node))
        .sorted(Comparator.comparing(node -> !hasData(node)))
        .toList();
  }

  /** A node that the map calls healed, although it is back. */
  Optional<String> returned() {
    return map.healing().healed().stream()
        .map(HealingPolicy.Healed::node)
        .filter(live::contains)
        .findFirst();
  }

  /** Whether the heirs of the node called {@code name} have caught up, and vote in its place. */
  boolean isReplaced(String name) {
    return map.node(name).stream()
        .allMatch(node ->
            map.begunGroups().stream()
                .filter(group -> !group.voters().contains(name))
                .allMatch(group -> isReplaced(node, group)));
  }

  /** The cache may be turned off or lost, and then has nothing to inherit. */
  private boolean isReplaced(NodeRecord node, GroupRecord group) {
    return groups
        .observe(map, group.name())
        .map(GroupObservation::actual)
        // The meta group keeps every member as a learner.
        .map(now -> group.hostedBy(node.name()) ? new GroupPlacement(now.voters(), List.of()) : now)
        .map(now -> !now.on(node.raft()) && now.voters().size() >= group.voters().size())
        .orElse(CacheRoster.names(group.name()));
  }

  /** The nodes that have to agree that a node is dead. */
  List<NodeRecord> witnesses() {
    return map.primaries().stream().filter(node -> live.contains(node.name())).toList();
  }

  /** What else forbids to heal {@code dead} now, as far as can be told without asking others. */
  Optional<String> obstacle(NodeRecord dead) {
    return otherWork()
        .or(() -> map.groups().stream().flatMap(group -> unrest(group, dead).stream()).findFirst())
        .or(() -> noHeir(dead));
  }

  /** Why {@code dead} may be part of a larger outage, which is waited out. */
  Optional<String> outage(NodeRecord dead) {
    if (!dead.zone().isEmpty()
        && witnesses().stream().noneMatch(node -> node.zone().equals(dead.zone()))) {
      return Optional.of("no node of zone " + dead.zone() + " is up");
    }
    return map.nodes().stream()
        .filter(node -> !node.equals(dead) && !live.contains(node.name()) && hasData(node))
        .map(node -> node.name() + " is silent too, which may be a partition")
        .findFirst();
  }

  private Optional<String> otherWork() {
    if (map.sharding().isGrowing()) {
      return Optional.of("the cluster is growing");
    }
    long versions =
        witnesses().stream()
            .flatMap(node -> groups.board().report(node.name(), StatusBoard.FRESH).stream())
            .map(report -> report.figures().version())
            .distinct()
            .count();
    return versions > 1 ? Optional.of("the nodes run different versions") : Optional.empty();
  }

  /** A move that waits for {@code dead} itself would never end, and is given another target. */
  private Optional<String> unrest(GroupRecord group, NodeRecord dead) {
    Optional<GroupObservation> seen = groups.observe(map, group.name());
    if (seen.isEmpty()) {
      return CacheRoster.names(group.name())
          ? Optional.empty()
          : Optional.of(group.name() + " has no leader");
    }
    boolean moving =
        !group.slots().isEmpty()
            && group.voters().stream()
                .filter(node -> !node.equals(dead.name()))
                .flatMap(node -> map.peerOf(group.name(), node).stream())
                .anyMatch(peer -> !seen.get().actual().voters().contains(peer));
    return moving ? Optional.of("a change of " + group.name() + " is under way") : Optional.empty();
  }

  private Optional<String> noHeir(NodeRecord dead) {
    if (hasOnlyASeat(dead) || !plan(dead, (node, received) -> true).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "no other node"
            + (dead.zone().isEmpty() ? "" : " of zone " + dead.zone())
            + " can take its replica of "
            + groupsOf(dead).get(0));
  }

  /**
   * The new voters of those groups of {@code dead} that find a node with free disk; absent if
   * nothing can be done.
   */
  Optional<List<GroupPreference>> moves(NodeRecord dead, Map<String, NodeUsage> usages) {
    List<GroupPreference> moves =
        plan(
            dead,
            (node, received) ->
                usages.get(node).canReceive(bytes(received, usages))
                    && !groups.board().disks().hasStalled(node));
    return Optional.of(moves).filter(found -> !found.isEmpty() || hasOnlyASeat(dead));
  }

  private static long bytes(List<String> received, Map<String, NodeUsage> usages) {
    return received.stream()
        .mapToLong(group ->
            usages.values().stream()
                .flatMap(usage -> usage.replica(group).stream())
                .mapToLong(NodeUsage.Replica::bytes)
                .max()
                .orElse(0))
        .sum();
  }

  /** The planner reads the reports again, and may know a node that {@link #live} does not. */
  private List<GroupPreference> plan(NodeRecord dead, BiPredicate<String, List<String>> fits) {
    return groups
        .planner(map)
        .heal(dead.name(), (node, received) -> live.contains(node) && fits.test(node, received))
        .groups();
  }

  private List<String> groupsOf(NodeRecord node) {
    return map.groups().stream()
        .filter(group -> group.voters().contains(node.name()))
        .map(GroupRecord::name)
        .filter(group -> !group.equals(ClusterMap.META_GROUP))
        .toList();
  }

  private boolean hasData(NodeRecord node) {
    return map.dataGroups().stream().anyMatch(group -> group.voters().contains(node.name()));
  }

  /** Such a node keeps its seat until the map says that it was healed. */
  private boolean hasOnlyASeat(NodeRecord node) {
    return !hasData(node)
        && map.group(ClusterMap.META_GROUP).orElseThrow().voters().contains(node.name())
        && map.healing().lastOf(node.name()).isEmpty();
  }
}
