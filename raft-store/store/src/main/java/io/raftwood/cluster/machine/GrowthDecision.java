package io.raftwood.cluster.machine;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.cluster.placement.PlacementRules;
import java.util.Optional;

/** Applies {@link ShardingCommand.ChangeGrowth} to the map. Apply thread only; deterministic. */
record GrowthDecision(ClusterState state, ClusterMap map) {
  ClusterResult take(ShardingCommand.ChangeGrowth command) {
    if (command.expectedEpoch() != map.epoch()) {
      return new ClusterResult.EpochMismatch(map.epoch());
    }
    // While there is a goal, the rules forbid all other commands to move replicas.
    PlacementRules rules = new PlacementRules(map.with(map.sharding().withGoal(Optional.empty())));
    Optional<String> objection = rules.objection(command.groups());
    if (objection.isPresent()) {
      return new ClusterResult.InvalidPlacement(objection.get());
    }
    ClusterMap next =
        map.with(map.nodes(), rules.placed(command.groups()))
            .with(map.sharding().withGoal(command.goal()));
    ClusterResult unchanged = new ClusterResult.Accepted(map.epoch(), false);
    ClusterResult result =
        command.split().map(new SplitDecisions(state, next)::take).orElse(unchanged);
    return result.equals(unchanged) && !next.equals(map)
        ? new ClusterResult.Accepted(
            state.storeChanged(next, next.nodes(), next.groups()).epoch(), true)
        : result;
  }
}
