package io.raftwood.cluster.machine;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.SplitStep;
import io.raftwood.cluster.formation.InitialPlacement;
import java.util.List;
import java.util.Optional;

/** Applies the steps of a split to the map. Apply thread only; deterministic. */
record SplitDecisions(ClusterState state, ClusterMap map) {
  ClusterResult take(SplitStep step) {
    Optional<GroupSplit> pending = map.sharding().pending().filter(split -> concerns(step, split));
    if (pending.isPresent()) {
      return advance(pending.get(), step);
    }
    if (map.sharding().splits().stream().anyMatch(split -> concerns(step, split))) {
      return step instanceof SplitStep.Cancel
          ? refused(step.parent() + " has split already")
          : unchanged();
    }
    if (step instanceof SplitStep.Begin) {
      return begin(step.parent(), step.cut());
    }
    return step instanceof SplitStep.Cancel ? unchanged() : refused("no such split is under way");
  }

  private static boolean concerns(SplitStep step, GroupSplit split) {
    return split.parent().equals(step.parent()) && split.cut() == step.cut();
  }

  private ClusterResult begin(String parent, int cut) {
    int groups = map.dataGroups().size();
    if (map.sharding().pending().isPresent()) {
      return refused(map.sharding().pending().get().parent() + " is being split");
    }
    if (map.sharding().ruleChange().isInProgress()) {
      return refused(map.sharding().ruleChange().activity());
    }
    if (map.group(parent).filter(group -> group.slots().canBeCutAt(cut)).isEmpty()) {
      return refused("slot " + cut + " does not divide that group");
    }
    if (groups >= Sharding.DATA_GROUPS_MAX) {
      return refused("a cluster has at most " + Sharding.DATA_GROUPS_MAX + " data groups");
    }
    return pending(
        Optional.of(
            new GroupSplit(
                parent,
                InitialPlacement.dataGroupName(groups),
                cut,
                map.sharding().slotEpoch() + 1,
                GroupSplit.Stage.PREPARING,
                List.of(),
                0)));
  }

  private ClusterResult advance(GroupSplit split, SplitStep step) {
    boolean preparing = split.stage() == GroupSplit.Stage.PREPARING;
    if (step instanceof SplitStep.Cancel) {
      return preparing
          ? pending(Optional.empty())
          : refused(split.parent() + " may have split already");
    }
    if (step instanceof SplitStep.Finish finish) {
      return preparing
          ? refused(split.parent() + " has not been cloned")
          : changed(map.afterSplit(finish.revision()));
    }
    if (preparing && step instanceof SplitStep.Clone clone) {
      return clone.founders().equals(map.votersOf(split.parent()))
          ? pending(Optional.of(split.cloning(clone.founders())))
          : refused("the voters of " + split.parent() + " are being changed");
    }
    return unchanged();
  }

  private ClusterResult pending(Optional<GroupSplit> split) {
    return changed(map.with(map.sharding().withPending(split)));
  }

  private ClusterResult changed(ClusterMap next) {
    return new ClusterResult.Accepted(
        state.storeChanged(next, next.nodes(), next.groups()).epoch(), true);
  }

  private ClusterResult unchanged() {
    return new ClusterResult.Accepted(map.epoch(), false);
  }

  private static ClusterResult refused(String reason) {
    return new ClusterResult.InvalidPlacement(reason);
  }
}
