package io.raftwood.cluster.formation;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the meta group's voters: up to five nodes; the others are learners. Part of the log
 * format: applied whenever a node is added, registers itself, or goes.
 */
public final class MetaVoters {
  /** The most voters of the meta group. */
  static final int MAX = 5;

  private MetaVoters() {}

  /**
   * The meta group of {@code nodes}. Present voters stay, in their order. The seats that are free
   * go to nodes that have registered themselves, in the map's order, those first that are not being
   * drained. All other nodes learn, except those that leave.
   */
  static GroupRecord among(List<NodeRecord> nodes, GroupRecord meta) {
    List<NodeRecord> staying =
        nodes.stream().filter(node -> node.standing() != MemberState.LEAVING).toList();
    List<String> names = staying.stream().map(NodeRecord::name).toList();
    List<String> voters = new ArrayList<>(meta.voters());
    voters.retainAll(names);
    for (MemberState standing : List.of(MemberState.ACTIVE, MemberState.DRAINING)) {
      staying.stream()
          .filter(node -> node.registered() && node.standing() == standing)
          .map(NodeRecord::name)
          .filter(name -> !voters.contains(name) && voters.size() < MAX)
          .forEach(voters::add);
    }
    List<String> learners = new ArrayList<>(names);
    learners.removeAll(voters);
    return new GroupRecord(meta.name(), meta.firstSlot(), meta.endSlot(), voters, learners);
  }

  /** {@code groups} with the meta group as it must be among {@code nodes}. */
  public static List<GroupRecord> kept(List<NodeRecord> nodes, List<GroupRecord> groups) {
    return groups.stream()
        .map(group -> group.name().equals(ClusterMap.META_GROUP) ? among(nodes, group) : group)
        .toList();
  }
}
