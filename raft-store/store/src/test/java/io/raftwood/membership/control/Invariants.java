package io.raftwood.membership.control;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.cluster.placement.PlanRefusedException;
import io.raftwood.membership.placement.MembershipStep;
import io.raftwood.membership.placement.MembershipStepRequest;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.Ownership;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.failure.ReplicationException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** What must hold at every moment. A breach is kept, since a future would swallow an error. */
final class Invariants {
  private final World world;
  private Optional<String> breach = Optional.empty();

  Invariants(World world) {
    this.world = world;
  }

  Optional<String> breach() {
    return breach;
  }

  private void require(boolean holds, Supplier<String> otherwise) {
    if (!holds && breach.isEmpty()) {
      breach = Optional.of(otherwise.get());
      world.note("BREACH: %s", breach.get());
    }
  }

  /** Each slot has one owner, by the groups' own state and by the map; and both agree. */
  void checkSlots() {
    ClusterMap map = world.map();
    List<SlotRange> owned = world.dataGroups().stream().map(this::slots).toList();
    List<SlotRange> mapped = map.dataGroups().stream().map(GroupRecord::slots).toList();
    require(coversOnce(owned), () -> "the groups own the slots " + owned);
    require(coversOnce(mapped), () -> "the map has the slots " + mapped);
    for (GroupRecord group : map.dataGroups()) {
      SlotRange own = slots(world.groups.get(group.name()));
      require(
          own.equals(group.slots()) || map.sharding().isCloning(group.name()),
          () -> group.name() + " owns " + own + ", but the map says " + group.slots());
    }
  }

  private SlotRange slots(ModelGroup group) {
    Ownership own = group.last().ownership();
    return own.equals(Ownership.INITIAL)
        ? world.formed.group(group.name).orElseThrow().slots()
        : own.slots();
  }

  private static boolean coversOnce(List<SlotRange> ranges) {
    int next = 0;
    for (SlotRange range : ranges.stream().sorted(Comparator.comparing(SlotRange::from)).toList()) {
      next = range.from() == next ? range.to() : -1;
    }
    return next == InitialPlacement.SLOTS;
  }

  /** Judges a step by the reports that its {@code planner} has. */
  void checkStep(ModelProcess planner, MembershipStepRequest request) {
    List<PeerId> before = request.expected().voters();
    if (!(request.step() instanceof MembershipStep.ChangeVoters change)
        || Set.copyOf(before).equals(Set.copyOf(change.voters()))) {
      return;
    }
    ClusterMap map = planner.directory.map().orElseThrow();
    Set<PeerId> live = new HashSet<>();
    Set<PeerId> spare = new HashSet<>();
    for (NodeRecord node : map.nodes()) {
      planner
          .groups
          .board()
          .report(node.name(), StatusBoard.FRESH)
          .filter(report -> report.incarnation().equals(node.incarnation()))
          .flatMap(report -> report.replica(request.group()))
          .flatMap(replica -> map.peerOf(request.group(), node))
          .ifPresent(live::add);
      if (!before.contains(node.peer())
          && map.dataGroups().stream().noneMatch(group -> group.hostedBy(node.name()))) {
        spare.add(node.peer());
      }
    }
    Supplier<String> step =
        () ->
            request.group()
                + " is to go from "
                + world.names(before)
                + " to "
                + world.names(change.voters());
    require(
        ModelGroup.isMajority(change.voters(), live::contains),
        () -> step.get() + ", which have no live majority");
    boolean addsSeat =
        request.group().equals(ClusterMap.META_GROUP) && change.voters().size() > before.size();
    require(
        !addsSeat
            || before.size() == 1
            || ModelGroup.isMajority(
                change.voters(), peer -> live.contains(peer) && !spare.contains(peer)),
        () -> step.get() + ", and would depend on a node without data");
  }

  void checkRetirement(ModelReplica replica) {
    require(
        !replica.model.configuration().votes(replica.peer),
        () -> replica.node.name + " deletes its replica of " + replica.group() + ", which votes");
  }

  /** A command may be refused or find no leader, but must not fail by a bug. */
  void checkRefusal(Throwable cause) {
    require(
        cause instanceof PlanRefusedException || cause instanceof ReplicationException,
        () -> "a command fails with " + cause + " at " + cause.getStackTrace()[0]);
  }
}
