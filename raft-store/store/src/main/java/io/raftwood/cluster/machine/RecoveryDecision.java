package io.raftwood.cluster.machine;

import io.raftwood.cluster.CacheMember;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.cluster.formation.MetaVoters;
import io.raftwood.level.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Applies {@link MembershipCommand.RecoverCluster} to the map. Apply thread only; deterministic.
 */
final class RecoveryDecision {
  private final ClusterState state;
  private final ClusterMap map;
  private final int level;

  RecoveryDecision(ClusterState state, ClusterMap map, int level) {
    this.level = level;
    this.state = state;
    this.map = map;
  }

  ClusterResult recover(MembershipCommand.RecoverCluster command) {
    Formation formation = command.formation();
    ClusterMap divided = command.sharding().map(map::caughtUpWith).orElse(map);
    if (map.clusterId().equals(formation.clusterId())
        && divided.sharding().slotEpoch() <= map.sharding().slotEpoch()) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    for (Formation.Member member : formation.members()) {
      if (map.node(member.name()).isEmpty()) {
        return new ClusterResult.UnknownNode(member.name());
      }
    }
    List<NodeRecord> nodes = new ArrayList<>();
    CacheRoster cache = map.cache();
    boolean takeover = formation.members().stream().allMatch(one -> map.isStandby(one.name()));
    for (NodeRecord node : map.nodes()) {
      Optional<Formation.Member> member = formation.member(node.name());
      if (member.isPresent()) {
        NodeRecord survivor = located(node, member.get());
        if (!survivor.equals(node)) {
          leaveAddress(node);
          // Its replica of the cache is a peer at the old address, and nobody recovers that.
          cache = cache.without(node.name());
        }
        // No survivor is drained or removed while there are too few nodes.
        nodes.add(node.isStandby() && !takeover ? survivor : survivor.with(MemberState.ACTIVE));
      } else {
        state.bury(node, map.cache().member(node.name()), level);
        cache = cache.without(node.name());
      }
    }
    List<GroupRecord> groups = groups(divided, nodes, command.leaders());
    ClusterMap recovered =
        new ClusterMap(
            formation.clusterId(),
            map.epoch() + 1,
            nodes,
            MetaVoters.kept(nodes, groups),
            cache,
            divided.sharding().withGoal(Optional.empty()),
            map.leaderZones(),
            map.healing(),
            map.json());
    state.store(recovered);
    return new ClusterResult.Accepted(recovered.epoch(), true);
  }

  private NodeRecord located(NodeRecord node, Formation.Member member) {
    return Feature.MOVED_SURVIVORS.isEnabledAt(level)
        ? node.withAddresses(member.http(), member.raft())
        : node;
  }

  /** Keeps the peer ids that {@code node} has had from being used again. */
  private void leaveAddress(NodeRecord node) {
    int memory = map.cache().member(node.name()).map(CacheMember::index).orElse(0);
    state.storeNextIndex(node.name(), node.raft(), Math.max(node.index(), memory) + 1);
  }

  private static List<GroupRecord> groups(
      ClusterMap map, List<NodeRecord> nodes, List<GroupPreference> leaders) {
    List<String> names =
        nodes.stream().filter(node -> !node.isStandby()).map(NodeRecord::name).toList();
    Map<String, List<String>> firsts =
        leaders.stream().collect(Collectors.toMap(GroupPreference::group, GroupPreference::voters));
    return map.groups().stream()
        .map(group -> left(group, names, firsts.getOrDefault(group.name(), List.of())))
        .toList();
  }

  /**
   * Restricts a group's voters to {@code names}. One with none gets new voters, and former standbys
   * fill the places in a data group.
   */
  private static GroupRecord left(GroupRecord group, List<String> names, List<String> first) {
    List<String> voters = new ArrayList<>(first);
    voters.retainAll(names);
    group.voters().stream()
        .filter(name -> names.contains(name) && !voters.contains(name))
        .forEach(voters::add);
    if (voters.isEmpty()) {
      voters.addAll(names.subList(0, Math.min(InitialPlacement.DATA_VOTERS_MAX, names.size())));
    }
    if (!group.slots().isEmpty()) {
      group.learners().stream()
          .filter(name -> names.contains(name) && !voters.contains(name))
          .limit(Math.max(0, InitialPlacement.DATA_VOTERS_MAX - voters.size()))
          .toList()
          .forEach(voters::add);
    }
    return new GroupRecord(group.name(), group.firstSlot(), group.endSlot(), voters, List.of());
  }
}
