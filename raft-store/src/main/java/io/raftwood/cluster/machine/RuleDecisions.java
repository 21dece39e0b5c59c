package io.raftwood.cluster.machine;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.RuleChange.Stage;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.raft.SlotRule;

/** Applies the steps of a slot rule change to the map. Apply thread only; deterministic. */
record RuleDecisions(ClusterState state, ClusterMap map) {
  ClusterResult set(ClusterCommand.SetRule command) {
    Sharding now = map.sharding();
    RuleChange change = now.ruleChange();
    SlotRule wanted = change.isInProgress() ? now.rule().other() : now.rule();
    if (change.version() > 0 && (command.initial() || command.rule() == wanted)) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    if (command.rule() == now.rule()) {
      return step(now.rule(), Stage.IDLE, change.isInProgress() ? "the change was cancelled" : "");
    }
    if (now.pending().isPresent()) {
      return new ClusterResult.InvalidPlacement(now.pending().get().parent() + " is being split");
    }
    // One group has every name under either rule, and learns the rule when it prepares a split.
    return map.dataGroups().size() == 1
        ? step(command.rule(), Stage.IDLE, "")
        : step(now.rule(), Stage.CHECKING, "");
  }

  ClusterResult checked(ClusterCommand.RuleChecked command) {
    SlotRule rule = map.sharding().rule();
    RuleChange change = map.sharding().ruleChange();
    if (!change.isInProgress() || change.version() != command.version()) {
      return new ClusterResult.Accepted(map.epoch(), false);
    }
    if (!command.obstacle().isEmpty()) {
      return step(rule, Stage.IDLE, command.obstacle());
    }
    return change.isFenced() ? step(rule.other(), Stage.IDLE, "") : step(rule, Stage.FENCED, "");
  }

  private ClusterResult step(SlotRule rule, Stage stage, String obstacle) {
    ClusterMap next = map.with(map.sharding().withRule(rule, stage, obstacle));
    return new ClusterResult.Accepted(
        state.storeChanged(next, next.nodes(), next.groups()).epoch(), true);
  }
}
