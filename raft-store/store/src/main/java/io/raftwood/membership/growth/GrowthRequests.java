package io.raftwood.membership.growth;

import io.raftwood.admin.GrowthAdmin;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.GrowthGoal.Target;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ShardingCommand.ChangeGrowth;
import io.raftwood.cluster.command.ShardingCommand.SetDefaultPins;
import io.raftwood.cluster.command.SplitStep;
import io.raftwood.cluster.growth.Census;
import io.raftwood.cluster.growth.DefaultPins;
import io.raftwood.cluster.growth.GrowthAdvice;
import io.raftwood.cluster.growth.GrowthPath;
import io.raftwood.cluster.growth.GrowthPlanner;
import io.raftwood.cluster.growth.PinPlan;
import io.raftwood.cluster.growth.Survey;
import io.raftwood.cluster.placement.PlacementRules;
import io.raftwood.cluster.placement.PlanRefusedException;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.slot.CutCounts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Turns an operator's growth request into a command for the meta group: plans it on the newest map,
 * and again if the map has moved on meanwhile. Runs on any node.
 *
 * @param history tells whether there is history that a change must not end
 */
public record GrowthRequests(
    ClusterDirectory directory,
    Surveyor surveyor,
    MetaClient meta,
    Supplier<CompletableFuture<Boolean>> history)
    implements GrowthAdmin {
  private static final int REPETITIONS_MAX = 5;
  private static final String SPLIT = "a split";

  /** A command, and the survey that it rests on. */
  private record Planned(Survey survey, ChangeGrowth command) {}

  @Override
  public GrowthAdmin endingHistory() {
    return new GrowthRequests(
        directory, surveyor, meta, () -> CompletableFuture.completedFuture(false));
  }

  @Override
  public CompletableFuture<Void> demandHistory(List<GroupPreference> moves) {
    return unlessHistory(
        moves.stream()
            .flatMap(move ->
                directory.map().flatMap(map -> map.group(move.group())).stream()
                    .flatMap(group -> departure(group, move.voters()).stream()))
            .findFirst());
  }

  /** A new replica begins its history anew, so a group keeps its own only if a voter stays. */
  private static Optional<String> departure(GroupRecord group, List<String> voters) {
    return !group.slots().isEmpty() && Collections.disjoint(group.voters(), voters)
        ? Optional.of("moving all replicas of " + group.name())
        : Optional.empty();
  }

  /** What in {@code goal} would end the history. */
  private static Optional<String> historyEnd(ClusterMap map, GrowthGoal goal) {
    return goal.targets().size() > map.dataGroups().size()
        ? Optional.of(SPLIT)
        : goal.targets().stream()
            .flatMap(target -> departure(target.groupIn(map), target.voters()).stream())
            .findFirst();
  }

  private CompletableFuture<Void> unlessHistory(Optional<String> end) {
    if (end.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return history
        .get()
        .thenAccept(kept -> {
          if (kept) {
            throw new PlanRefusedException(
                end.get()
                    + " ends the history, so that 'backup save --at' cannot go back before it: save"
                    + " what you need, then add --end-history (HTTP: end-history=true)");
          }
        });
  }

  @Override
  public CompletableFuture<Survey> look() {
    return CompletableFuture.completedFuture(null).thenCompose(now -> surveyor.survey(map()));
  }

  @Override
  public CompletableFuture<Census> census() {
    return CompletableFuture.completedFuture(null).thenCompose(now -> surveyor.censuses().take());
  }

  @Override
  public CompletableFuture<Plan> plan(OptionalInt groups, boolean force, Deadline deadline) {
    return newest(deadline)
        .thenCompose(map -> planGrowth(map, groups, force))
        .thenApply(Planned::survey)
        .thenCompose(survey -> warnings(survey, deadline).thenApply(all -> new Plan(survey, all)));
  }

  /** The warnings are collected first, as the splits begin at once. */
  @Override
  public CompletableFuture<Plan> grow(OptionalInt groups, boolean force, Deadline deadline) {
    Function<ClusterMap, CompletableFuture<Planned>> planning =
        map -> planGrowth(map, groups, force);
    Supplier<CompletableFuture<Survey>> again = () -> make(planning, deadline, REPETITIONS_MAX);
    return newest(deadline)
        .thenCompose(planning)
        .thenCompose(planned -> {
          CompletableFuture<List<String>> warnings = warnings(planned.survey(), deadline);
          CompletableFuture<Survey> begun =
              warnings.thenCompose(known -> propose(planned, deadline, again));
          return begun.thenCombine(warnings, Plan::new);
        });
  }

  private CompletableFuture<List<String>> warnings(Survey survey, Deadline deadline) {
    if (GrowthPath.of(survey.map()).splits().isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    Survey pinned = new PinPlan(survey).applied();
    List<String> known = new GrowthAdvice(pinned).warnings();
    Deadline searchEnd = Deadline.after(Duration.ofNanos(deadline.remainingNanos() / 3));
    return new TagSearch(surveyor.censuses().client(), surveyor.executor(), pinned.map(), searchEnd)
        .warning()
        .thenApply(tags -> Stream.concat(known.stream(), tags.stream()).toList());
  }

  @Override
  public CompletableFuture<Survey> apply(
      Function<ClusterMap, List<Target>> ranges, Deadline deadline) {
    return make(map -> planTable(map, ranges.apply(map)), deadline, REPETITIONS_MAX);
  }

  @Override
  public CompletableFuture<Survey> split(String group, int cut, boolean force, Deadline deadline) {
    return make(map -> planSplit(map, group, cut, force, deadline), deadline, REPETITIONS_MAX);
  }

  @Override
  public CompletableFuture<Survey> cancel(Deadline deadline) {
    return make(this::planCancel, deadline, REPETITIONS_MAX);
  }

  /** The nodes report first; otherwise their earlier counts would arrive after the clearing. */
  @Override
  public CompletableFuture<Survey> clearGuard(OptionalInt database) {
    int databases = database.isPresent() ? 1 << database.getAsInt() : CutCounts.Kind.ALL_DATABASES;
    return CompletableFuture.completedFuture(null)
        .thenCompose(now -> surveyor.flushGuard(map()))
        .thenCompose(all -> surveyor.guard().clear(databases))
        .thenCompose(done -> look());
  }

  private CompletableFuture<Planned> planGrowth(ClusterMap map, OptionalInt groups, boolean force) {
    return map.sharding()
        .goal()
        .filter(goal -> groups.isEmpty() || groups.getAsInt() == goal.targets().size())
        .map(goal -> new GrowthGoal(goal.targets(), goal.estimated(), goal.forced() || force))
        .map(goal -> withGoal(map, Optional.of(goal)))
        .orElseGet(() -> planGoal(map, planner -> planner.grow(groups, force)));
  }

  /** hustdb's tools follow a table with {@code increase} by the plain one that it comes to. */
  private CompletableFuture<Planned> planTable(ClusterMap map, List<Target> ranges) {
    return map.sharding()
            .goal()
            .filter(goal -> ranges.stream().allMatch(range -> agrees(goal, range)))
            .isPresent()
        ? withGoal(map, map.sharding().goal())
        : planGoal(map, planner -> planner.table(ranges));
  }

  private static boolean agrees(GrowthGoal goal, Target range) {
    return !goal.estimated()
        && goal.targets().stream()
            .filter(target -> !target.slots().intersect(range.slots()).isEmpty())
            .allMatch(target -> Collections.indexOfSubList(target.voters(), range.voters()) == 0);
  }

  /** The cuts follow from the first survey; the second asks what reaches across them. */
  private CompletableFuture<Planned> planGoal(
      ClusterMap map, Function<GrowthPlanner, GrowthGoal> choice) {
    demandIdle(map);
    return surveyor
        .survey(map)
        .thenApply(GrowthPlanner::new)
        .thenApply(choice)
        .thenCompose(
            goal -> withGoal(map, goal.isMetBy(map) ? Optional.empty() : Optional.of(goal)))
        .thenCompose(planned -> {
          Optional<GrowthGoal> wanted = planned.command().goal();
          wanted.ifPresent(goal -> demandSplits(planned.survey(), goal));
          return unlessHistory(wanted.flatMap(goal -> historyEnd(map, goal)))
              .thenApply(allowed -> planned);
        });
  }

  private static void demandSplits(Survey survey, GrowthGoal goal) {
    GrowthPlanner.refuse(survey.absentNode());
    Survey pinned = new PinPlan(survey).applied();
    for (GroupRecord group : survey.map().dataGroups()) {
      goal.cutsOf(group)
          .forEach(
              cut -> GrowthPlanner.refuse(pinned.plannedSplitObstacle(group, cut, goal.forced())));
    }
  }

  private CompletableFuture<Planned> planSplit(
      ClusterMap map, String group, int cut, boolean force, Deadline deadline) {
    Sharding sharding = map.sharding();
    if (Stream.concat(sharding.splits().stream(), sharding.pending().stream())
        .anyMatch(split -> split.parent().equals(group) && split.cut() == cut)) {
      return withGoal(map, sharding.goal());
    }
    demandIdle(map);
    GroupRecord parent =
        map.group(group)
            .filter(found -> !found.slots().isEmpty())
            .orElseThrow(() -> new PlanRefusedException("there is no data group of that name"));
    if (!parent.slots().canBeCutAt(cut)) {
      throw new PlanRefusedException(
          "slot "
              + cut
              + " does not divide "
              + group
              + ", which has "
              + parent.firstSlot()
              + ".."
              + parent.endSlot());
    }
    return surveyor
        .survey(map, true)
        .thenApply(survey -> {
          GrowthPlanner.refuse(survey.absentNode().filter(why -> !force));
          GrowthPlanner.refuse(survey.splitObstacle(parent, cut, force));
          return new Planned(
              survey, ChangeGrowth.of(map, Optional.empty()).with(new SplitStep.Begin(group, cut)));
        })
        .thenCompose(planned ->
            unlessHistory(Optional.of(SPLIT))
                .thenCompose(allowed -> pinUnused(planned.survey(), deadline))
                .thenApply(pinned -> planned));
  }

  /** New pins outdate the plan of the split, which is then made again. */
  private CompletableFuture<?> pinUnused(Survey survey, Deadline deadline) {
    Map<Integer, Integer> pins = DefaultPins.ofSingleSplit(survey);
    if (pins.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    if (!survey.census().unavailable().isEmpty()) {
      throw new GroupUnavailableException(
          survey.census().unavailable().getFirst() + " has not reported its databases");
    }
    return meta.propose(new SetDefaultPins(pins, Set.of(), survey.map().sharding()), deadline);
  }

  private CompletableFuture<Planned> planCancel(ClusterMap map) {
    ChangeGrowth end = ChangeGrowth.of(map, Optional.empty());
    ChangeGrowth command =
        map.sharding()
            .pending()
            .filter(split -> split.stage() == GroupSplit.Stage.PREPARING)
            .map(split -> end.with(new SplitStep.Cancel(split.parent(), split.cut())))
            .orElse(end);
    return surveyor.survey(map).thenApply(survey -> new Planned(survey, command));
  }

  private CompletableFuture<Planned> withGoal(ClusterMap map, Optional<GrowthGoal> goal) {
    return surveyor
        .survey(map.with(map.sharding().withGoal(goal)))
        .thenApply(survey -> new Planned(survey, ChangeGrowth.of(map, goal)));
  }

  private static void demandIdle(ClusterMap map) {
    if (map.sharding().isGrowing()) {
      throw new PlanRefusedException(PlacementRules.GROWING);
    }
  }

  private CompletableFuture<Survey> make(
      Function<ClusterMap, CompletableFuture<Planned>> planning,
      Deadline deadline,
      int repetitions) {
    if (repetitions < 0) {
      throw new GroupUnavailableException("the cluster map changes all the time");
    }
    return newest(deadline)
        .thenCompose(planning)
        .thenCompose(
            planned -> propose(planned, deadline, () -> make(planning, deadline, repetitions - 1)));
  }

  private CompletableFuture<Survey> propose(
      Planned planned, Deadline deadline, Supplier<CompletableFuture<Survey>> again) {
    return meta.propose(planned.command(), deadline)
        .thenCompose(result -> {
          if (result instanceof ClusterResult.InvalidPlacement invalid) {
            throw new PlanRefusedException(invalid.reason());
          }
          return result instanceof ClusterResult.Accepted
              ? CompletableFuture.completedFuture(planned.survey().on(map()))
              : again.get();
        });
  }

  private CompletableFuture<ClusterMap> newest(Deadline deadline) {
    return meta.catchUp(deadline).thenApply(done -> map());
  }

  private ClusterMap map() {
    return directory.map().orElseThrow(ClusterDirectory::noMember);
  }
}
