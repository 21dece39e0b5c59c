package io.raftwood.membership.control;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.cluster.placement.PlanRefusedException;
import io.raftwood.cluster.placement.ZoneRule;
import io.raftwood.membership.healing.Healer;
import io.raftwood.membership.placement.GroupPlacement;
import io.raftwood.membership.placement.MembershipStep;
import io.raftwood.membership.placement.MembershipStepRequest;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** What must hold at every moment. A breach is kept, since a future would swallow an error. */
final class Invariants implements Healer.Audit {
  private final World world;
  private Optional<String> breach = Optional.empty();

  int healings;
  String lastReason = "";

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
    require(
        map.standbys().stream()
            .flatMap(node -> map.peerOf(request.group(), node).stream())
            .noneMatch(peer ->
                change.voters().contains(peer)
                    && !new GroupPlacement(before, List.of())
                        .on(new NodeAddress(peer.host(), peer.port()))),
        () -> step.get() + ", and a standby would get a vote");
    boolean addsSeat =
        request.group().equals(ClusterMap.META_GROUP) && change.voters().size() > before.size();
    require(
        !addsSeat
            || before.size() == 1
            || ModelGroup.isMajority(
                change.voters(), peer -> live.contains(peer) && !spare.contains(peer)),
        () -> step.get() + ", and would depend on a node without data");
  }

  /** Judges a healing by the map and the reports that its {@code planner} has. */
  void checkHealing(ModelProcess planner, PlacementCommand.Heal heal) {
    ClusterMap map = planner.directory.map().orElseThrow();
    StatusBoard board = planner.groups.board();
    Predicate<String> live = node -> board.report(node, StatusBoard.FRESH).isPresent();
    HealingPolicy policy = map.healing();
    require(
        policy.isOn()
            && !policy.isPausedAt(world.millis())
            && !map.sharding().isGrowing()
            && board.silence(heal.node()).toMillis() >= policy.delayMillis(),
        () -> heal.node() + " is healed too early");
    for (GroupRecord group : map.dataGroups()) {
      require(
          group.voters().stream().allMatch(live.or(heal.node()::equals)),
          () -> heal.node() + " is healed while another voter of " + group.name() + " is silent");
    }
    ZoneRule zones = new ZoneRule(map);
    for (GroupPreference move : heal.groups()) {
      List<String> before = map.group(move.group()).orElseThrow().voters();
      List<String> heirs = move.voters().stream().filter(node -> !before.contains(node)).toList();
      require(
          heirs.size() == 1
              && move.voters().size() == before.size()
              && move.voters().stream().filter(live).count() > before.stream().filter(live).count(),
          () -> "healing takes " + move.group() + " from " + before + " to " + move.voters());
      String zone = zones.zoneOf(heal.node());
      require(
          zone.isEmpty() || zones.count(heirs, zone) == 1,
          () -> "healing takes " + move.group() + " out of zone " + zone);
    }
  }

  @Override
  public void healed(String node, List<GroupPreference> moves, boolean certain) {
    healings++;
    world.note("  %s is healed", node);
  }

  @Override
  public void held(String node, String reason) {
    lastReason = reason;
    world.note("  %s is not healed: %s", node, reason);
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
