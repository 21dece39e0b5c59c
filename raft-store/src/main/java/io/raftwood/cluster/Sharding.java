package io.raftwood.cluster;

import io.raftwood.bytes.Layout;
import io.raftwood.raft.SlotRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sharding state of the cluster: the slot rule, the splits and the growth goal.
 *
 * @param rule what places a name in a slot
 * @param ruleChange the state of the last change of that rule
 * @param splits those that are done, oldest first
 * @param pending the split in progress
 * @param goal what further splits and moves are to lead to
 */
public record Sharding(
    SlotRule rule,
    RuleChange ruleChange,
    List<GroupSplit> splits,
    Optional<GroupSplit> pending,
    Optional<GrowthGoal> goal) {
  /** No split makes more data groups than this: each costs its hosts threads and memory. */
  public static final int DATA_GROUPS_MAX = 64;

  /** The sharding of a newly formed cluster. */
  public static final Sharding INITIAL =
      new Sharding(
          SlotRule.WHOLE_NAME, RuleChange.NONE, List.of(), Optional.empty(), Optional.empty());

  public static final Layout<Sharding> LAYOUT =
      f ->
          new Sharding(
              f.oneOf(Sharding::rule, List.of(SlotRule.values())),
              f.field(Sharding::ruleChange, RuleChange.LAYOUT),
              f.list(Sharding::splits, GroupSplit.LAYOUT),
              f.optional(Sharding::pending, GroupSplit.LAYOUT),
              f.optional(Sharding::goal, GrowthGoal.LAYOUT));

  public Sharding {
    splits = List.copyOf(splits);
  }

  /** The cluster's slot epoch: the highest of any group. */
  public int slotEpoch() {
    return Math.max(
        ruleChange.slotEpoch(), splits.isEmpty() ? 0 : splits.get(splits.size() - 1).slotEpoch());
  }

  /** The slot epoch since which {@code group} has its slots. */
  public int slotEpochOf(String group) {
    return splits.stream()
        .filter(split -> split.parent().equals(group) || split.child().equals(group))
        .mapToInt(GroupSplit::slotEpoch)
        .reduce(ruleChange.slotEpoch(), Math::max);
  }

  /** The split that has made {@code group}; empty for one that the cluster was formed with. */
  public Optional<GroupSplit> originOf(String group) {
    return splits.stream().filter(split -> split.child().equals(group)).findFirst();
  }

  /** Whether {@code group} may have split without the map showing its child yet. */
  public boolean isCloning(String group) {
    return pending
        .filter(split -> split.stage() == GroupSplit.Stage.CLONING && split.parent().equals(group))
        .isPresent();
  }

  public Sharding withPending(Optional<GroupSplit> split) {
    return new Sharding(rule, ruleChange, splits, split, goal);
  }

  public Sharding withGoal(Optional<GrowthGoal> next) {
    return new Sharding(rule, ruleChange, splits, pending, next);
  }

  /** Whether a split is in progress, or there is a goal. */
  public boolean isGrowing() {
    return pending.isPresent() || goal.isPresent();
  }

  /** After a step of a change of the rule. The fence begins and ends with a new slot epoch. */
  public Sharding withRule(SlotRule next, RuleChange.Stage stage, String obstacle) {
    boolean fence = ruleChange.isFenced() || stage == RuleChange.Stage.FENCED;
    int epoch = fence ? slotEpoch() + 1 : ruleChange.slotEpoch();
    return new Sharding(
        next,
        new RuleChange(ruleChange.version() + 1, stage, epoch, obstacle),
        splits,
        pending,
        goal);
  }

  Sharding afterSplit(long revision) {
    return new Sharding(
        rule,
        ruleChange,
        Stream.concat(splits.stream(), Stream.of(pending.orElseThrow().done(revision))).toList(),
        Optional.empty(),
        goal);
  }
}
