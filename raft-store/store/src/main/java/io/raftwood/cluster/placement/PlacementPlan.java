package io.raftwood.cluster.placement;

import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.command.MemberStateChange;
import io.raftwood.cluster.command.PlacementCommand;
import java.util.List;

/**
 * A planned placement change, ready to be proposed.
 *
 * @param marks nodes that get another standing
 * @param groups the groups that get other voters, or the same in another order
 */
public record PlacementPlan(List<MemberStateChange> marks, List<GroupPreference> groups) {
  public PlacementPlan {
    marks = List.copyOf(marks);
    groups = List.copyOf(groups);
  }

  /** The command that requests this change on a map with {@code epoch}. */
  public PlacementCommand.ChangePlacement command(long epoch) {
    return new PlacementCommand.ChangePlacement(marks, groups, epoch);
  }
}
