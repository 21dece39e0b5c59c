package io.raftwood.cluster.machine;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.RuleChange.Stage;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.slot.SlotRule;
import java.util.function.UnaryOperator;

/** Applies the steps of a slot rule change to the map. Apply thread only; deterministic. */
record RuleDecisions(ClusterState state, ClusterMap map) {
  ClusterResult set(ShardingCommand.SetRule command) {
    Sharding now = map.sharding();
    boolean chosen = now.ruleChange().version() > 0;
    if (chosen && command.initial()) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    return !chosen && command.rule().equals(now.rule())
        ? step(now.rule(), Stage.IDLE, "")
        : begin(rule -> rule.withHashTags(command.rule().hashTags()));
  }

  ClusterResult pin(ShardingCommand.SetPins command) {
    return begin(command::appliedTo);
  }

  private ClusterResult begin(UnaryOperator<SlotRule> change) {
    Sharding now = map.sharding();
    if (change.apply(now.wantedRule()).equals(now.wantedRule())) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    SlotRule wanted = change.apply(now.rule());
    if (now.ruleChange().isInProgress()) {
      return wanted.equals(now.rule())
          ? step(wanted, Stage.IDLE, "the change was cancelled")
          : new ClusterResult.InvalidPlacement(now.ruleChange().activity());
    }
    if (now.pending().isPresent()) {
      return new ClusterResult.InvalidPlacement(now.pending().get().parent() + " is being split");
    }
    // One group has every name under any rule, and learns the rule when it prepares a split.
    return store(map.dataGroups().size() == 1 ? now.withRule(wanted) : now.changingTo(wanted));
  }

  ClusterResult checked(ShardingCommand.RuleChecked command) {
    SlotRule rule = map.sharding().rule();
    RuleChange change = map.sharding().ruleChange();
    if (!change.isInProgress() || change.version() != command.version()) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    if (!command.obstacle().isEmpty()) {
      return step(rule, Stage.IDLE, command.obstacle());
    }
    return change.isFenced()
        ? step(map.sharding().wantedRule(), Stage.IDLE, "")
        : step(rule, Stage.FENCED, "");
  }

  private ClusterResult step(SlotRule rule, Stage stage, String obstacle) {
    return store(map.sharding().withRule(rule, stage, obstacle));
  }

  private ClusterResult store(Sharding sharding) {
    ClusterMap next = map.with(sharding);
    return new ClusterResult.Accepted(
        state.storeChanged(next, next.nodes(), next.groups()).epoch(), true);
  }
}
