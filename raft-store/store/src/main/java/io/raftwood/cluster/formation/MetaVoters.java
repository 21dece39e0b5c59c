package io.raftwood.cluster.formation;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the meta group on all nodes: up to five voters, and the others as learners. Standbys learn
 * the data groups too. Part of the log format: applied whenever a node is added, registers itself,
 * or goes.
 */
public final class MetaVoters {
  /** The most voters of the meta group. */
  public static final int MAX = 5;

  private MetaVoters() {}

  /**
   * The meta group of {@code nodes}. Present voters stay, in their order. Until there are {@code
   * seats} voters, nodes that have registered themselves join them, in the map's order, those first
   * that are not being drained. All other nodes learn, except those that leave.
   */
  static GroupRecord among(List<NodeRecord> nodes, GroupRecord meta, int seats) {
    List<NodeRecord> staying =
        nodes.stream().filter(node -> node.standing() != MemberState.LEAVING).toList();
    List<String> names = staying.stream().map(NodeRecord::name).toList();
    List<String> voters = new ArrayList<>(meta.voters());
    voters.retainAll(names);
    for (MemberState standing : List.of(MemberState.ACTIVE, MemberState.DRAINING)) {
      staying.stream()
          .filter(node -> node.registered() && node.standing() == standing)
          .map(NodeRecord::name)
          .filter(name -> !voters.contains(name) && voters.size() < seats)
          .forEach(voters::add);
    }
    List<String> learners = new ArrayList<>(names);
    learners.removeAll(voters);
    return new GroupRecord(meta.name(), meta.firstSlot(), meta.endSlot(), voters, learners);
  }

  /** {@code groups} with the meta group as it must be among {@code nodes}, with all seats taken. */
  public static List<GroupRecord> kept(List<NodeRecord> nodes, List<GroupRecord> groups) {
    return kept(nodes, groups, FeatureLevel.FIRST);
  }

  /**
   * The same at {@code level}. Apply cannot know which nodes are up, so from {@link
   * Feature#CHOSEN_SEATS} on it fills a seat only if the group would have no voter.
   */
  public static List<GroupRecord> kept(
      List<NodeRecord> nodes, List<GroupRecord> groups, int level) {
    int seats = Feature.CHOSEN_SEATS.isEnabledAt(level) ? 1 : MAX;
    return groups.stream()
        .map(group ->
            group.name().equals(ClusterMap.META_GROUP)
                ? among(nodes, group, seats)
                : withStandbys(nodes, group))
        .toList();
  }

  private static GroupRecord withStandbys(List<NodeRecord> nodes, GroupRecord group) {
    List<String> learners =
        nodes.stream()
            .filter(node -> node.isStandby() && !group.slots().isEmpty())
            .map(NodeRecord::name)
            .filter(name -> !group.voters().contains(name))
            .toList();
    return new GroupRecord(
        group.name(), group.firstSlot(), group.endSlot(), group.voters(), learners);
  }
}
