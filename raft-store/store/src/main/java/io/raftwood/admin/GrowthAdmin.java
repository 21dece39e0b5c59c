package io.raftwood.admin;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.growth.Census;
import io.raftwood.cluster.growth.Survey;
import io.raftwood.raft.Deadline;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Splitting data groups and spreading them. Thread-safe; no method blocks, and all can be repeated.
 * A future completes when the change is in the cluster map, with the state of the cluster then. It
 * fails with {@link io.raftwood.cluster.placement.PlanRefusedException} if the change is refused.
 */
public interface GrowthAdmin {
  /** A survey with a growth goal, and what the operator should know about its splits. */
  record Plan(Survey survey, List<String> warnings) {}

  /** The same, but its changes may end the history. Those of this one are refused for that. */
  GrowthAdmin endingHistory();

  /** Fails with a refusal if a node keeps history that giving a group these voters would end. */
  CompletableFuture<Void> demandHistory(List<GroupPreference> moves);

  /** Surveys the cluster; changes nothing. */
  CompletableFuture<Survey> look();

  /** Counts the keys of each database in each group; changes nothing. */
  CompletableFuture<Census> census();

  /** What {@link #grow} would return; changes nothing. */
  CompletableFuture<Plan> plan(OptionalInt groups, boolean force, Deadline deadline);

  /**
   * Grows to that many data groups, or to as many as suit the nodes. Databases that the splits
   * would break are pinned first.
   *
   * @param force whether to split although atomic requests reach across a cut
   */
  CompletableFuture<Plan> grow(OptionalInt groups, boolean force, Deadline deadline);

  /** Grows to the groups that {@code ranges} makes of a map; they name their first voters. */
  CompletableFuture<Survey> apply(
      Function<ClusterMap, List<GrowthGoal.Target>> ranges, Deadline deadline);

  /**
   * Splits one group, and moves nothing. The first split pins the unused databases. With {@code
   * force}, nodes may also be down.
   */
  CompletableFuture<Survey> split(String group, int cut, boolean force, Deadline deadline);

  /** Has the split guard forget the requests that used {@code database}, or all. */
  CompletableFuture<Survey> clearGuard(OptionalInt database);

  /** Gives up the goal, and a split that is still being prepared. */
  CompletableFuture<Survey> cancel(Deadline deadline);
}
