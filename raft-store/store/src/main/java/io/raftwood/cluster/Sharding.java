package io.raftwood.cluster;

import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The sharding state of the cluster: the slot rule, the splits and the growth goal.
 *
 * @param rule what places a name in a slot
 * @param ruleChange the state of the last change of that rule
 * @param splits those that are done, oldest first
 * @param pending the split in progress
 * @param goal what further splits and moves are to lead to
 * @param choices tells default pins from chosen ones
 */
public record Sharding(
    SlotRule rule,
    RuleChange ruleChange,
    List<GroupSplit> splits,
    Optional<GroupSplit> pending,
    Optional<GrowthGoal> goal,
    PinChoices choices) {
  /** No split makes more data groups than this: each costs its hosts threads and memory. */
  public static final int DATA_GROUPS_MAX = 64;

  /** The sharding of a newly formed cluster. */
  public static final Sharding INITIAL =
      new Sharding(
          SlotRule.WHOLE_NAME,
          RuleChange.NONE,
          List.of(),
          Optional.empty(),
          Optional.empty(),
          PinChoices.NONE);

  private static final int WITH_GOAL = 1;
  private static final int WITH_CHOICES = 2;

  /** Without choices it is what builds before feature level 10 read too. */
  public static final Layout<Sharding> LAYOUT =
      f -> {
        SlotRule rule = f.field(Sharding::rule, SlotRule.LAYOUT);
        RuleChange change = f.field(Sharding::ruleChange, RuleChange.LAYOUT);
        List<GroupSplit> splits = f.list(Sharding::splits, GroupSplit.LAYOUT);
        Optional<GroupSplit> pending = f.optional(Sharding::pending, GroupSplit.LAYOUT);
        int flags = f.count(Sharding::flags, 0, WITH_GOAL | WITH_CHOICES);
        return new Sharding(
            rule,
            change,
            splits,
            pending,
            (flags & WITH_GOAL) == 0
                ? Optional.empty()
                : Optional.of(f.field(all -> all.goal.orElseThrow(), GrowthGoal.LAYOUT)),
            (flags & WITH_CHOICES) == 0
                ? PinChoices.NONE
                : f.field(Sharding::choices, PinChoices.LAYOUT));
      };

  public Sharding {
    splits = List.copyOf(splits);
  }

  private int flags() {
    return (goal.isPresent() ? WITH_GOAL : 0)
        | (choices.equals(PinChoices.NONE) ? 0 : WITH_CHOICES);
  }

  /** Whether {@code database} has a pin that nobody has chosen. */
  public boolean hasDefaultPin(int database) {
    return rule.pins().containsKey(database)
        && choices.defaults().contains(database)
        && !choices.chosen().contains(database);
  }

  /** The databases that could be pinned, and that nobody has chosen to spread; ascending. */
  public List<Integer> undecided() {
    return IntStream.range(1, KvLimits.DATABASES)
        .filter(n -> !rule.pins().containsKey(n) && !choices.chosen().contains(n))
        .boxed()
        .toList();
  }

  /** Whether nobody has chosen where {@code database} lies. */
  public boolean isOpen(int database) {
    return hasDefaultPin(database) || undecided().contains(database);
  }

  public Sharding with(PinChoices next) {
    return new Sharding(rule, ruleChange, splits, pending, goal, next);
  }

  /** The cluster's slot epoch: the highest of any group. */
  public int slotEpoch() {
    return Math.max(ruleChange.slotEpoch(), splits.isEmpty() ? 0 : splits.getLast().slotEpoch());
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
    return new Sharding(rule, ruleChange, splits, split, goal, choices);
  }

  public Sharding withGoal(Optional<GrowthGoal> next) {
    return new Sharding(rule, ruleChange, splits, pending, next, choices);
  }

  /** Whether a split is in progress, or there is a goal. */
  public boolean isGrowing() {
    return pending.isPresent() || goal.isPresent();
  }

  /** The rule that the change in progress leads to; without one, the present rule. */
  public SlotRule wantedRule() {
    if (!ruleChange.isInProgress()) {
      return rule;
    }
    return ruleChange
        .pins()
        .map(pins -> new SlotRule(rule.hashTags(), pins))
        .orElseGet(() -> rule.withHashTags(!rule.hashTags()));
  }

  /** The rule that requests have to satisfy beside the present one: another only at the fence. */
  public SlotRule nextRule() {
    return ruleChange.isFenced() ? wantedRule() : rule;
  }

  /**
   * At the first step of a change to {@code wanted}, which differs in its hash tags or in its pins.
   */
  public Sharding changingTo(SlotRule wanted) {
    RuleChange begun =
        new RuleChange(
            ruleChange.version() + 1,
            RuleChange.Stage.CHECKING,
            ruleChange.slotEpoch(),
            "",
            Optional.of(wanted.pins()).filter(pins -> !pins.equals(rule.pins())));
    return new Sharding(rule, begun, splits, pending, goal, choices);
  }

  /** With another rule at once. */
  public Sharding withRule(SlotRule next) {
    return withRule(next, RuleChange.Stage.IDLE, "");
  }

  /** After a step of a change of the rule. The fence begins and ends with a new slot epoch. */
  public Sharding withRule(SlotRule next, RuleChange.Stage stage, String obstacle) {
    boolean fence = ruleChange.isFenced() || stage == RuleChange.Stage.FENCED;
    int epoch = fence ? slotEpoch() + 1 : ruleChange.slotEpoch();
    return new Sharding(
        next,
        new RuleChange(ruleChange.version() + 1, stage, epoch, obstacle, ruleChange.pins()),
        splits,
        pending,
        goal,
        choices);
  }

  Sharding afterSplit(long revision) {
    return new Sharding(
        rule,
        ruleChange,
        Stream.concat(splits.stream(), Stream.of(pending.orElseThrow().done(revision))).toList(),
        Optional.empty(),
        goal,
        choices);
  }
}
