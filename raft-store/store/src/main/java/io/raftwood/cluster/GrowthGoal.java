package io.raftwood.cluster;

import io.raftwood.bytes.Layout;
import io.raftwood.slot.SlotRange;
import java.util.List;

/**
 * The target layout of the data groups of a growing cluster.
 *
 * @param targets in slot order; each lies within one of the present groups
 * @param estimated whether the placement rests on estimated sizes, and is to be planned again once
 *     the groups are split and trimmed
 * @param forced whether groups are split although atomic requests reach across the cut
 */
public record GrowthGoal(List<Target> targets, boolean estimated, boolean forced) {
  private static final Layout<Target> TARGET =
      f ->
          new Target(
              f.field(Target::slots, SlotRange.LAYOUT), f.list(Target::voters, ClusterFields.NAME));

  public static final Layout<GrowthGoal> LAYOUT =
      f ->
          new GrowthGoal(
              f.list(GrowthGoal::targets, TARGET),
              f.flag(GrowthGoal::estimated),
              f.flag(GrowthGoal::forced));

  /** A range of slots and its voters, in preference order. */
  public record Target(SlotRange slots, List<String> voters) {
    public Target {
      voters = List.copyOf(voters);
    }

    /** A target with the current slots and voters of {@code group}. */
    public static Target of(GroupRecord group) {
      return new Target(group.slots(), group.voters());
    }

    /** The group of {@code map} that has these slots now. */
    public GroupRecord groupIn(ClusterMap map) {
      return map.groups().stream()
          .filter(group -> group.owns(slots.from()))
          .findFirst()
          .orElseThrow();
    }
  }

  public GrowthGoal {
    targets = List.copyOf(targets);
  }

  /** The slots at which {@code group} still has to be split. */
  public List<Integer> cutsOf(GroupRecord group) {
    return targets.stream()
        .map(target -> target.slots().from())
        .filter(group.slots()::canBeCutAt)
        .toList();
  }

  /** Whether {@code map} wants just these groups, on these voters. */
  public boolean isMetBy(ClusterMap map) {
    return targets.equals(map.dataGroups().stream().map(Target::of).toList());
  }
}
