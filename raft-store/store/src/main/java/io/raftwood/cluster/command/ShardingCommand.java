package io.raftwood.cluster.command;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.Sharding;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A command that changes the {@link Sharding}: splits, growth, hash tags and pins. */
public sealed interface ShardingCommand extends ClusterCommand {
  /** A step of a split. Repeating it changes nothing. */
  record ChangeSplit(SplitStep step) implements ShardingCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.changeSplit(this);
    }
  }

  /**
   * Sets or ends the goal of growth, and takes a step towards it. A refused step changes nothing.
   *
   * @param goal the goal from now on
   * @param groups distinct groups with all their voters
   * @param expectedEpoch the map's epoch that this was planned on
   */
  record ChangeGrowth(
      Optional<GrowthGoal> goal,
      List<GroupPreference> groups,
      Optional<SplitStep> split,
      long expectedEpoch)
      implements ShardingCommand {
    public ChangeGrowth {
      groups = List.copyOf(groups);
    }

    /** Changes only the goal of {@code map}. */
    public static ChangeGrowth of(ClusterMap map, Optional<GrowthGoal> goal) {
      return new ChangeGrowth(goal, List.of(), Optional.empty(), map.epoch());
    }

    /** A copy that also takes a step of a split. */
    public ChangeGrowth with(SplitStep step) {
      return new ChangeGrowth(goal, groups, Optional.of(step), expectedEpoch);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.changeGrowth(this);
    }
  }

  /**
   * Begins to turn hash tags on or off, as in {@code rule}, or cancels the opposite. The pins stay.
   *
   * @param initial whether it is a new cluster's default, which yields to any earlier choice
   */
  record SetRule(SlotRule rule, boolean initial) implements ShardingCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setRule(this);
    }
  }

  /**
   * Begins a change of the pins, or cancels the one that it contradicts.
   *
   * @param pinned the slot for each database that is to be pinned, or whose pin is to move
   */
  record SetPins(Map<Integer, Integer> pinned, Set<Integer> unpinned) implements ShardingCommand {
    public SetPins {
      pinned = Map.copyOf(pinned);
      unpinned = Set.copyOf(unpinned);
    }

    public SlotRule appliedTo(SlotRule rule) {
      return rule.withPins(pinned, unpinned);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setPins(this);
    }
  }

  /**
   * Begins to set or move default pins. It leaves out the databases whose placement was chosen.
   *
   * @param used those that have turned out to be in use, and stay spread
   * @param version that of the rule change that this was planned on; nothing happens at another
   */
  record SetDefaultPins(Map<Integer, Integer> pinned, Set<Integer> used, long version)
      implements ShardingCommand {
    public SetDefaultPins {
      pinned = Map.copyOf(pinned);
      used = Set.copyOf(used);
    }

    /** For the state {@code planned}. */
    public SetDefaultPins(Map<Integer, Integer> pinned, Set<Integer> used, Sharding planned) {
      this(pinned, used, planned.ruleChange().version());
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setDefaultPins(this);
    }
  }

  /**
   * All names were checked for the change of the rule at {@code version}.
   *
   * @param obstacle what forbids the change; empty if nothing does
   */
  record RuleChecked(long version, String obstacle) implements ShardingCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.ruleChecked(this);
    }
  }
}
