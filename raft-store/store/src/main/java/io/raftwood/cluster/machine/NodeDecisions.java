package io.raftwood.cluster.machine;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.MemberStateChange;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.cluster.formation.MetaVoters;
import io.raftwood.cluster.placement.PlacementRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies the node and placement commands to the map. Apply thread only; deterministic. */
final class NodeDecisions {
  private final ClusterState state;
  private final ClusterMap map;
  private final int level;

  NodeDecisions(ClusterState state, ClusterMap map, int level) {
    this.level = level;
    this.state = state;
    this.map = map;
  }

  ClusterResult add(MembershipCommand.AddNode command) {
    Optional<NodeRecord> present = map.node(command.name());
    if (present.isPresent()) {
      return again(present.get(), command);
    }
    for (NodeRecord node : map.nodes()) {
      if (node.http().equals(command.http()) || node.raft().equals(command.raft())) {
        return refused("node " + node.name() + " has one of these addresses");
      }
    }
    if (map.nodes().size() >= FormationPlan.NODES_MAX) {
      return refused("there are " + FormationPlan.NODES_MAX + " nodes, as many as may be");
    }
    List<NodeRecord> nodes = new ArrayList<>(map.nodes());
    int index = state.nextIndex(command.name(), command.raft());
    nodes.add(
        new NodeRecord(command.name(), command.http(), command.raft(), NodeRecord.NONE, index, 0)
            .with(command.standby() ? MemberState.STANDBY : MemberState.ACTIVE)
            .withCertificatesFrom(state.certificatesFrom(command.name())));
    return changed(nodes, map.groups());
  }

  private ClusterResult again(NodeRecord node, MembershipCommand.AddNode command) {
    if (node.standing() == MemberState.LEAVING) {
      return refused("node " + node.name() + " is being removed: wait until it is gone");
    }
    if (node.isStandby() != command.standby()) {
      return refused(
          "there is a node "
              + node.name()
              + ", which is "
              + (node.isStandby() ? "a" : "no")
              + " standby");
    }
    return node.http().equals(command.http()) && node.raft().equals(command.raft())
        ? new ClusterResult.Accepted(map.epoch(), false)
        : refused(
            "there is a node "
                + node.name()
                + " with http "
                + node.http()
                + " and raft "
                + node.raft());
  }

  /** A new disk: the first one of a node that was added, or a replacement. */
  ClusterResult register(NodeRecord node, MembershipCommand.RegisterIncarnation command) {
    if (node.incarnation().equals(command.incarnation())) {
      return new ClusterResult.Registered(node.index(), map.epoch());
    }
    if (state.retired(command.incarnation()) || command.incarnation().equals(NodeRecord.NONE)) {
      return new ClusterResult.Superseded(node.incarnation());
    }
    int index = node.index();
    if (node.registered()) {
      state.retire(node.incarnation(), node.name());
      index++;
    }
    List<NodeRecord> nodes =
        replaced(node.withLife(command.incarnation(), index, command.starts()));
    ClusterMap changed =
        state.storeChanged(map, nodes, MetaVoters.kept(nodes, map.groups(), level));
    return new ClusterResult.Registered(index, changed.epoch());
  }

  ClusterResult start(NodeRecord node, MembershipCommand.RecordStart command) {
    if (!node.incarnation().equals(command.incarnation())) {
      return new ClusterResult.Superseded(node.incarnation());
    }
    return command.starts() <= node.starts()
        ? new ClusterResult.RolledBack(node.starts())
        : stored(node.withLife(node.incarnation(), node.index(), command.starts()));
  }

  ClusterResult revoke(NodeRecord node, MembershipCommand.RevokeCertificates command) {
    return node.certificatesFrom() == command.from()
        ? new ClusterResult.Accepted(map.epoch(), false)
        : stored(node.withCertificatesFrom(command.from()));
  }

  ClusterResult setZone(NodeRecord node, String zone) {
    return node.zone().equals(zone)
        ? new ClusterResult.Accepted(map.epoch(), false)
        : stored(node.withZone(zone));
  }

  /** Stores {@code next} if it differs from the map. */
  ClusterResult become(ClusterMap next) {
    return next.equals(map)
        ? new ClusterResult.Accepted(map.epoch(), false)
        : new ClusterResult.Accepted(
            state.storeChanged(next, next.nodes(), next.groups()).epoch(), true);
  }

  ClusterResult heal(PlacementCommand.Heal command) {
    if (command.expectedEpoch() != map.epoch()) {
      return new ClusterResult.EpochMismatch(map.epoch());
    }
    PlacementRules rules = new PlacementRules(map, level);
    HealingPolicy noted =
        map.healing().after(new HealingPolicy.Healed(command.node(), command.millis()));
    return rules
        .objection(command.groups())
        .map(NodeDecisions::refused)
        .orElseGet(() ->
            become(
                map.with(
                        map.nodes(),
                        MetaVoters.kept(map.nodes(), rules.placed(command.groups()), level))
                    .with(noted)));
  }

  private ClusterResult stored(NodeRecord changed) {
    ClusterMap next = state.storeChanged(map, replaced(changed), map.groups());
    return new ClusterResult.Accepted(next.epoch(), true);
  }

  ClusterResult remove(NodeRecord node) {
    if (node.standing() == MemberState.LEAVING) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    List<String> hosted =
        map.groups().stream()
            .filter(group -> !group.name().equals(ClusterMap.META_GROUP))
            .filter(group -> group.voters().contains(node.name()))
            .map(GroupRecord::name)
            .toList();
    if (!hosted.isEmpty()) {
      return refused("node " + node.name() + " should host " + String.join(", ", hosted));
    }
    boolean last =
        map.primaries().stream()
            .filter(other -> !other.name().equals(node.name()))
            .noneMatch(other -> other.registered() && other.standing() != MemberState.LEAVING);
    return last
        ? refused("no other node would be there")
        : changed(replaced(node.with(MemberState.LEAVING)), map.groups());
  }

  ClusterResult forget(NodeRecord node) {
    if (node.standing() != MemberState.LEAVING) {
      return refused("node " + node.name() + " is not leaving");
    }
    state.bury(node, map.cache().member(node.name()), level);
    List<NodeRecord> nodes =
        map.nodes().stream().filter(other -> !other.name().equals(node.name())).toList();
    ClusterMap without =
        map.with(map.cache().without(node.name())).with(map.healing().without(node.name()));
    ClusterMap changed =
        state.storeChanged(without, nodes, MetaVoters.kept(nodes, map.groups(), level));
    return new ClusterResult.Accepted(changed.epoch(), true);
  }

  ClusterResult place(PlacementCommand.ChangePlacement command) {
    if (command.expectedEpoch() != 0 && command.expectedEpoch() != map.epoch()) {
      return new ClusterResult.EpochMismatch(map.epoch());
    }
    List<NodeRecord> nodes = map.nodes();
    for (MemberStateChange mark : command.marks()) {
      Optional<NodeRecord> node = map.node(mark.node());
      if (node.isEmpty()) {
        return new ClusterResult.UnknownNode(mark.node());
      }
      if (node.get().standing() == MemberState.LEAVING) {
        return refused("node " + mark.node() + " is leaving");
      }
      NodeRecord marked = node.get().with(mark.standing());
      nodes = nodes.stream().map(one -> one.name().equals(marked.name()) ? marked : one).toList();
    }
    ClusterMap marked = map.with(nodes, map.groups());
    PlacementRules rules = new PlacementRules(marked, level);
    Optional<String> objection = rules.objection(command.groups());
    return objection.isPresent()
        ? refused(objection.get())
        : changed(nodes, rules.placed(command.groups()));
  }

  private ClusterResult changed(List<NodeRecord> nodes, List<GroupRecord> groups) {
    List<GroupRecord> kept = MetaVoters.kept(nodes, groups, level);
    if (nodes.equals(map.nodes()) && kept.equals(map.groups())) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    return new ClusterResult.Accepted(state.storeChanged(map, nodes, kept).epoch(), true);
  }

  private List<NodeRecord> replaced(NodeRecord changed) {
    return map.nodes().stream()
        .map(node -> node.name().equals(changed.name()) ? changed : node)
        .toList();
  }

  private static ClusterResult refused(String reason) {
    return new ClusterResult.InvalidPlacement(reason);
  }
}
