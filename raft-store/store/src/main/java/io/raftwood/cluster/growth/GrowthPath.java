package io.raftwood.cluster.growth;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.GrowthGoal.Target;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.cluster.placement.ZoneRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The splits and moves that lead from a map to its growth goal; all splits come first. Pure.
 *
 * @param splits in their order, beginning with the one that is in progress
 * @param moves those of one group in their order
 */
public record GrowthPath(List<GroupSplit> splits, List<Move> moves) {
  /**
   * One change of a group's voters. Without {@code from} and {@code to} only their order changes.
   *
   * @param voters all of them afterwards
   */
  public record Move(
      String group, Optional<String> from, Optional<String> to, List<String> voters) {
    String text() {
      return to.map(node ->
              from.map(old -> "move " + group + " from " + old).orElse("copy " + group)
                  + " to "
                  + node)
          .orElse("order the voters of " + group + ": " + String.join(", ", voters));
    }
  }

  /** What is left to do on {@code map}. */
  public static GrowthPath of(ClusterMap map) {
    List<GroupSplit> splits = new ArrayList<>();
    ClusterMap divided = map;
    for (var split = nextSplit(map); split.isPresent(); split = nextSplit(divided)) {
      splits.add(split.get());
      divided = divided.with(divided.sharding().withPending(split)).afterSplit(0);
    }
    List<Move> moves = new ArrayList<>();
    ZoneRule zones = new ZoneRule(map);
    for (Target target : map.sharding().goal().map(GrowthGoal::targets).orElse(List.of())) {
      addMoves(zones, target.groupIn(divided), target.voters(), moves);
    }
    return new GrowthPath(splits, moves);
  }

  /** A line for each step. */
  public List<String> steps() {
    return Stream.concat(splits.stream().map(GrowthPath::text), moves.stream().map(Move::text))
        .toList();
  }

  static String text(GroupSplit split) {
    return "split " + split.child() + " off " + split.parent() + " at slot " + split.cut();
  }

  private static Optional<GroupSplit> nextSplit(ClusterMap map) {
    return map.sharding()
        .pending()
        .or(() -> map.sharding().goal().flatMap(goal -> halving(map, goal)));
  }

  /** The middle cut goes first, so that a row is trimmed as few times as possible. */
  private static Optional<GroupSplit> halving(ClusterMap map, GrowthGoal goal) {
    GroupRecord parent =
        Collections.max(
            map.dataGroups(), Comparator.comparingInt(group -> goal.cutsOf(group).size()));
    List<Integer> cuts = goal.cutsOf(parent);
    return cuts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new GroupSplit(
                parent.name(),
                InitialPlacement.dataGroupName(map.dataGroups().size()),
                cuts.get(cuts.size() / 2),
                map.sharding().slotEpoch() + 1,
                GroupSplit.Stage.PREPARING,
                List.of(),
                0));
  }

  /** A new voter stands last while it copies, so that the slot table names nodes with the data. */
  private static void addMoves(
      ZoneRule zones, GroupRecord group, List<String> wanted, List<Move> moves) {
    List<String> voters = new ArrayList<>(group.voters());
    for (String to : wanted) {
      if (!voters.contains(to)) {
        Optional<String> from =
            voters.size() < wanted.size()
                ? Optional.empty()
                : voters.stream()
                    .filter(node -> !wanted.contains(node))
                    .min(Comparator.comparingInt(node -> zones.excessAfter(voters, node, to)));
        from.ifPresent(voters::remove);
        voters.add(to);
        moves.add(new Move(group.name(), from, Optional.of(to), List.copyOf(voters)));
      }
    }
    if (!voters.equals(wanted)) {
      moves.add(new Move(group.name(), Optional.empty(), Optional.empty(), wanted));
    }
  }
}
