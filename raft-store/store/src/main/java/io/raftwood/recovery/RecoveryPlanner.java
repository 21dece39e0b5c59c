package io.raftwood.recovery;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.StoredReplicaState;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses for each group the survivor with the longest log: the highest term of the last entry, of
 * these the highest index. By Raft's rules that log holds everything that any survivor has applied.
 * A group of which nothing is left is split off again, if its parent's replica is from before the
 * split. Pure.
 */
public final class RecoveryPlanner {
  private static final String ASSIST = "raftwood admin unsafe-recover --assist --config FILE";

  private static final Comparator<Candidate> LONGEST =
      Comparator.<Candidate>comparingLong(candidate -> candidate.remains().lastTerm())
          .thenComparingLong(candidate -> candidate.remains().lastIndex())
          // A seed that a recovery took has one founder, and may be older than that of the split.
          .thenComparingInt(one -> one.isSeed() ? one.remains().voters().size() : 0);

  private final List<SurvivorState> survivors;
  private final ClusterMap map;
  private final List<PeerId> peers;
  private final SurvivorAddresses addresses;
  private final List<String> moved;

  /** Of the survivors that could start without a recovery. */
  private final List<PeerId> unmoved;

  private RecoveryPlanner(List<SurvivorState> survivors, ClusterMap map) {
    this.survivors = survivors;
    this.map = map;
    this.peers = survivors.stream().map(SurvivorState::peer).toList();
    this.addresses = new SurvivorAddresses(map, survivors);
    this.moved = addresses.moved();
    this.unmoved =
        survivors.stream()
            .filter(survivor -> !moved.contains(survivor.node()))
            .map(SurvivorState::peer)
            .toList();
  }

  /** A survivor and what it has of one group. */
  private record Candidate(SurvivorState survivor, StoredReplicaState remains) {
    /** The slots whose data it has, at most. */
    SlotRange slots() {
      return survivor.ownership(remains.group()).slots();
    }

    boolean isSeed() {
      return remains.lastIndex() == 0;
    }
  }

  /**
   * The plan for {@code survivors}, distinct nodes that do not run.
   *
   * @param randomIds 32 random hexadecimal digits at each call
   * @throws RecoveryRefusedException when it is not needed or cannot be made
   */
  public static RecoveryPlan plan(List<SurvivorState> survivors, Supplier<String> randomIds) {
    return plan(survivors, randomIds, false);
  }

  /**
   * The same; after an {@code interrupted} recovery, it is needed even if all can elect leaders.
   */
  public static RecoveryPlan plan(
      List<SurvivorState> survivors, Supplier<String> randomIds, boolean interrupted) {
    ClusterMap map = SplitTraces.completed(newestMap(survivors), survivors);
    RecoveryPlanner planner = new RecoveryPlanner(survivors, map);
    planner.requireMembers();
    List<GroupRecord> groups =
        map.groups().stream()
            .filter(group -> !CacheRoster.names(group.name()))
            .sorted(
                Comparator.comparingInt(group ->
                    map.sharding().originOf(group.name()).map(GroupSplit::slotEpoch).orElse(0)))
            .toList();
    planner.requireAllGroups(groups);
    groups.forEach(planner::requireAllSlots);
    if (!interrupted && groups.stream().noneMatch(planner::needsRecovery)) {
      throw new RecoveryRefusedException(
          "every group still has a majority: no recovery is needed; start "
              + planner.names()
              + " as usual"
              + planner.adviceOnMoved());
    }
    List<GroupRecord> recovered =
        groups.stream().filter(group -> !planner.isIntact(group)).toList();
    return new RecoveryPlan(
        survivors.get(0).formation().clusterId(),
        planner.formation(randomIds),
        planner.lost(),
        recovered.stream().map(planner::choice).toList(),
        groups.stream().filter(planner::isIntact).map(GroupRecord::name).toList(),
        recovered.stream().flatMap(group -> planner.discarded(group.name())).toList(),
        Optional.of(map.sharding()).filter(sharding -> sharding.slotEpoch() > 0),
        planner.moved);
  }

  private static ClusterMap newestMap(List<SurvivorState> survivors) {
    return survivors.stream()
        .flatMap(survivor -> survivor.map().stream())
        .max(Comparator.comparingLong(ClusterMap::epoch))
        .orElseThrow(() ->
            new RecoveryRefusedException(
                "no node that was asked has a replica of the meta group: if others have"
                    + " survived, run '"
                    + ASSIST
                    + "' on each of them first; else restore a backup"));
  }

  private String adviceOnMoved() {
    return moved.isEmpty()
        ? ""
        : ", but give "
            + String.join(", ", moved)
            + " the old addresses, or replace it by a new node";
  }

  private void requireMembers() {
    for (SurvivorState survivor : survivors) {
      Optional<NodeRecord> known = map.node(survivor.node());
      if (known.isEmpty() || !known.get().incarnation().equals(survivor.incarnation())) {
        throw new RecoveryRefusedException(
            "the cluster does not list the disk of node '"
                + survivor.node()
                + "' (incarnation "
                + survivor.incarnation()
                + "): it has been removed or replaced");
      }
    }
  }

  private void requireAllGroups(List<GroupRecord> groups) {
    List<GroupRecord> gone =
        groups.stream().filter(group -> candidates(group.name()).isEmpty()).toList();
    if (!gone.isEmpty()) {
      String hosts =
          map.nodes().stream()
              .map(NodeRecord::name)
              .filter(node -> gone.stream().anyMatch(group -> group.hostedBy(node)))
              .collect(Collectors.joining(", "));
      throw new RecoveryRefusedException(
          "no survivor among "
              + names()
              + " has anything of "
              + gone.stream().map(GroupRecord::name).collect(Collectors.joining(", "))
              + ": it was on "
              + hosts
              + ". If the disk of one of them has survived, run '"
              + ASSIST
              + "' there first, then this again; else restore a backup");
    }
  }

  private void requireAllSlots(GroupRecord group) {
    int end = longest(group.name()).slots().to();
    if (end < group.endSlot()) {
      throw nothingLeftOf("slots %s to %s".formatted(end, group.endSlot() - 1));
    }
  }

  /** For a part of the data that a split has moved to a group that no survivor's map lists. */
  static RecoveryRefusedException nothingLeftOf(String part) {
    return new RecoveryRefusedException(
        "no survivor has anything of "
            + part
            + ", split off after the survivors' cluster map. If another disk has survived, run '"
            + ASSIST
            + "' there first, then this again; else restore a backup");
  }

  private List<Candidate> candidates(String group) {
    List<Candidate> candidates = new ArrayList<>();
    for (SurvivorState survivor : survivors) {
      survivor
          .replica(group)
          .ifPresent(remains -> candidates.add(new Candidate(survivor, remains)));
    }
    return candidates.isEmpty()
        ? map.sharding().originOf(group).flatMap(this::comingSeed).stream().toList()
        : candidates;
  }

  /** The seed that the recovery of the parent is going to leave, if that has not split yet. */
  private Optional<Candidate> comingSeed(GroupSplit split) {
    return candidates(split.parent()).stream()
        .max(LONGEST)
        .filter(parent -> parent.slots().contains(split.cut()))
        .map(parent ->
            new Candidate(
                parent.survivor(),
                new StoredReplicaState(split.child(), 0, 0, parent.remains().voters(), List.of())));
  }

  /** The first of equals: survivors come in a fixed order. */
  private Candidate longest(String group) {
    return candidates(group).stream().max(LONGEST).orElseThrow();
  }

  /** A sole voter with work left to do is the trace of an interrupted recovery. */
  private boolean needsRecovery(GroupRecord group) {
    Candidate best = longest(group.name());
    boolean alone = best.remains().voters().equals(List.of(best.survivor().peer()));
    return !best.remains().electable(unmoved)
        || (alone
            && (best.isSeed()
                || hasToSplit(best)
                || discarded(group.name()).findAny().isPresent()));
  }

  private boolean hasToSplit(Candidate candidate) {
    return map.sharding().splits().stream()
        .anyMatch(split ->
            split.parent().equals(candidate.remains().group())
                && candidate.slots().contains(split.cut()));
  }

  /** Whether the group would lose replicas by a recovery that it does not need. */
  private boolean isIntact(GroupRecord group) {
    List<Candidate> all = candidates(group.name());
    Set<PeerId> voters = Set.copyOf(map.votersOf(group.name()));
    int epoch = map.sharding().slotEpochOf(group.name());
    return !group.name().equals(ClusterMap.META_GROUP)
        && discarded(group.name()).findAny().isPresent()
        && unmoved.containsAll(voters)
        && all.stream().map(one -> one.survivor().peer()).toList().containsAll(voters)
        && all.stream()
            .allMatch(one ->
                !one.isSeed()
                    && one.remains().electable(peers)
                    && voters.equals(Set.copyOf(one.remains().voters()))
                    && one.survivor().ownership(group.name()).epoch() == epoch);
  }

  /**
   * The chosen replica becomes the only voter, so others that have a majority without it would
   * elect a second leader. Other seeds need not be of the same log.
   */
  private Stream<RecoveryPlan.Replica> discarded(String group) {
    Candidate best = longest(group);
    List<PeerId> others =
        peers.stream().filter(peer -> !peer.equals(best.survivor().peer())).toList();
    return candidates(group).stream()
        .filter(one -> !one.equals(best) && (one.isSeed() || one.remains().electable(others)))
        .map(one -> new RecoveryPlan.Replica(group, one.survivor().node()));
  }

  private RecoveryPlan.Choice choice(GroupRecord group) {
    Candidate best = longest(group.name());
    List<String> dropped =
        best.remains().voters().stream()
            .filter(voter -> !peers.contains(voter))
            .map(this::nodeName)
            .filter(name -> !moved.contains(name))
            .toList();
    List<String> others =
        candidates(group.name()).stream()
            .filter(candidate -> !candidate.survivor().equals(best.survivor()))
            .map(candidate ->
                candidate.survivor().node()
                    + " at "
                    + candidate.remains().lastTerm()
                    + "/"
                    + candidate.remains().lastIndex())
            .toList();
    return new RecoveryPlan.Choice(
        group.name(),
        best.survivor().node(),
        best.remains().lastTerm(),
        best.remains().lastIndex(),
        dropped,
        others);
  }

  private String nodeName(PeerId peer) {
    return map.nodes().stream()
        .filter(node -> node.raft().host().equals(peer.host()) && node.raft().port() == peer.port())
        .map(NodeRecord::name)
        .findFirst()
        .orElseGet(peer::toString);
  }

  private List<String> lost() {
    Set<String> here = survivors.stream().map(SurvivorState::node).collect(Collectors.toSet());
    return map.nodes().stream().map(NodeRecord::name).filter(node -> !here.contains(node)).toList();
  }

  private String names() {
    return survivors.stream().map(SurvivorState::node).collect(Collectors.joining(", "));
  }

  /**
   * A new one, or that of a recovery of the same survivors that was interrupted before the meta
   * group, or some other group, was done.
   */
  private Formation formation(Supplier<String> randomIds) {
    Formation present = survivors.get(0).formation();
    boolean agreed =
        survivors.stream().allMatch(survivor -> survivor.formation().equals(present))
            && addresses.match(present);
    boolean begun =
        !map.clusterId().equals(present.clusterId()) || lost().isEmpty() && moved.isEmpty();
    return agreed && begun ? present : addresses.newFormation(present.dataGroups(), randomIds);
  }
}
