package io.raftwood.recovery;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.slot.Ownership;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds all splits of which any survivor has a trace: the meta group's log may end before them.
 * Pure.
 */
final class SplitTraces {
  private SplitTraces() {}

  /**
   * {@code map} with all those splits completed.
   *
   * @throws RecoveryRefusedException if there is a trace of a split, but none of an earlier one
   */
  static ClusterMap completed(ClusterMap map, List<SurvivorState> survivors) {
    Map<String, Integer> cuts = new TreeMap<>();
    survivors.stream()
        .flatMap(survivor -> survivor.slots().stream())
        .filter(slots -> slots.ownership().hasSplit())
        .forEach(slots -> cuts.put(slots.group(), slots.ownership().slots().from()));
    Stream.concat(
            survivors.stream()
                .flatMap(survivor -> survivor.map().stream())
                .flatMap(known -> known.sharding().splits().stream()),
            map
                .sharding()
                .pending()
                .filter(split -> split.stage() == GroupSplit.Stage.CLONING)
                .stream())
        .forEach(split -> cuts.putIfAbsent(split.child(), split.cut()));
    map.groups().forEach(group -> cuts.remove(group.name()));
    ClusterMap completed = map;
    while (!cuts.isEmpty()) {
      // Groups are numbered in the order of their splits.
      String child = InitialPlacement.dataGroupName(completed.dataGroups().size());
      completed = split(completed, child, cuts.getOrDefault(child, Ownership.NO_CUT));
      cuts.remove(child);
    }
    return withNewestRule(completed, map.sharding().slotEpoch(), survivors);
  }

  /**
   * If the meta group's log lacks a change of the slot rule, all groups get that rule with a slot
   * epoch that none has had. They adopt it when they serve again.
   */
  private static ClusterMap withNewestRule(
      ClusterMap map, int knownEpoch, List<SurvivorState> survivors) {
    List<SurvivorState.Slots> ahead =
        survivors.stream()
            .flatMap(survivor -> survivor.slots().stream())
            .filter(slots -> slots.ownership().epoch() > knownEpoch)
            .toList();
    Sharding known = map.sharding();
    if (ahead.stream().allMatch(slots -> isExplained(slots, known))) {
      return map;
    }
    Ownership newest =
        ahead.stream()
            .map(SurvivorState.Slots::ownership)
            .max(Comparator.comparingInt(Ownership::epoch))
            .orElseThrow();
    // Each split that is still to be executed may take another epoch.
    int reached = newest.epoch() + known.splits().size();
    Sharding next = known.withPending(Optional.empty());
    do {
      next = next.withRule(newest.rule(), RuleChange.Stage.FENCED, "");
    } while (next.slotEpoch() < reached);
    return map.with(next.withRule(newest.rule(), RuleChange.Stage.IDLE, ""));
  }

  /** Whether one of the splits has given the group its slot epoch, under the map's rule. */
  private static boolean isExplained(SurvivorState.Slots slots, Sharding sharding) {
    return slots.ownership().rule().equals(sharding.rule())
        && !sharding.ruleChange().isInProgress()
        && sharding.splits().stream()
            .filter(split -> split.slotEpoch() == slots.ownership().epoch())
            .anyMatch(split -> List.of(split.parent(), split.child()).contains(slots.group()));
  }

  /** The revision is not known. With 0, no watcher takes a change of the parent for the child's. */
  private static ClusterMap split(ClusterMap map, String child, int cut) {
    GroupRecord parent =
        map.dataGroups().stream()
            .filter(group -> group.slots().canBeCutAt(cut))
            .findFirst()
            .orElseThrow(() -> RecoveryPlanner.nothingLeftOf(child));
    GroupSplit split =
        new GroupSplit(
            parent.name(),
            child,
            cut,
            map.sharding().slotEpoch() + 1,
            GroupSplit.Stage.CLONING,
            List.of(),
            0);
    return map.with(map.sharding().withPending(Optional.of(split))).afterSplit(0);
  }
}
