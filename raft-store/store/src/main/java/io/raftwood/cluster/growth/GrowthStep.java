package io.raftwood.cluster.growth;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ShardingCommand.ChangeGrowth;
import io.raftwood.cluster.command.SplitStep;
import io.raftwood.cluster.placement.PlacementPlanner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The next step of cluster growth. It is derived from a survey alone, so a new leader of the meta
 * group can continue where the previous one stopped.
 *
 * @param command absent while it has to wait
 * @param text what it does, or waits for
 * @param blocked whether the wait may need an operator
 */
public record GrowthStep(Optional<ClusterCommand> command, String text, boolean blocked) {
  /** Empty if there is no goal, and all data groups are trimmed and in place. */
  public static Optional<GrowthStep> next(Survey survey) {
    Sharding sharding = survey.map().sharding();
    if (!sharding.isGrowing()) {
      return unfinished(survey);
    }
    return survey
        .absentNode()
        .map(GrowthStep::blockedBy)
        .or(() -> sharding.pending().map(split -> splitting(survey, split)))
        .or(() -> sharding.goal().map(goal -> towards(survey, goal)));
  }

  private static GrowthStep splitting(Survey survey, GroupSplit split) {
    GroupRecord parent = survey.map().group(split.parent()).orElseThrow();
    return unfinished(survey, parent).orElse(waitingFor(split.parent() + " is being split"));
  }

  private static GrowthStep towards(Survey survey, GrowthGoal goal) {
    ClusterMap map = survey.map();
    GrowthPath path = GrowthPath.of(map);
    if (!path.splits().isEmpty()) {
      GroupSplit split = path.splits().get(0);
      GroupRecord parent = map.group(split.parent()).orElseThrow();
      ChangeGrowth begin =
          ChangeGrowth.of(map, Optional.of(goal))
              .with(new SplitStep.Begin(split.parent(), split.cut()));
      return unfinished(survey, parent)
          .or(() -> pinning(survey, split.cut()))
          .or(() ->
              survey.splitObstacle(parent, split.cut(), goal.forced()).map(GrowthStep::blockedBy))
          .orElse(taking(begin, GrowthPath.text(split)));
    }
    if (goal.estimated()) {
      return unfinished(survey)
          .orElseGet(() ->
              taking(
                  ChangeGrowth.of(map, Optional.of(new GrowthPlanner(survey).measured(goal))),
                  "check the plan against the measured sizes"));
    }
    Map<String, GrowthStep> firsts = new LinkedHashMap<>();
    path.moves()
        .forEach(move -> firsts.computeIfAbsent(move.group(), group -> moving(survey, move)));
    return firsts.values().stream()
        .filter(step -> step.command().isPresent())
        .findFirst()
        .or(() -> unfinished(survey))
        .or(() -> firsts.values().stream().findFirst())
        .orElseGet(() -> finishing(survey));
  }

  /** Growth has no other reason to move the cache than its zones. */
  private static GrowthStep finishing(Survey survey) {
    ClusterMap map = survey.map();
    List<GroupPreference> cache =
        new PlacementPlanner(map, survey.nodes().keySet())
            .repairZones().groups().stream()
                .filter(group -> CacheRoster.names(group.group()))
                .toList();
    return taking(
        new ChangeGrowth(Optional.empty(), cache, Optional.empty(), map.epoch()), "finish");
  }

  /** Even forced growth waits until it knows which databases it can keep working. */
  private static Optional<GrowthStep> pinning(Survey survey, int cut) {
    RuleChange change = survey.map().sharding().ruleChange();
    if (change.isInProgress()) {
      return Optional.of(waitingFor(change.activity()));
    }
    PinPlan plan = new PinPlan(survey);
    Optional<String> unknown =
        survey
            .guard()
            .failure()
            .or(() ->
                survey.census().unavailable().stream()
                    .findFirst()
                    .filter(group ->
                        plan.pinsUnused()
                            || plan.applied().brokenAt(cut).stream()
                                .anyMatch(SeenRequest::isPinnable))
                    .map(group -> group + " has not reported its databases"));
    if (unknown.isPresent()) {
      return unknown.map(GrowthStep::blockedBy);
    }
    String again =
        change.pins().isEmpty() || change.obstacle().isEmpty()
            ? ""
            : " (the last change failed: " + change.obstacle() + ")";
    return plan.command().map(command -> taking(command, String.join("; ", plan.steps()) + again));
  }

  private static GrowthStep moving(Survey survey, GrowthPath.Move move) {
    ClusterMap map = survey.map();
    GroupRecord group = map.group(move.group()).orElseThrow();
    ChangeGrowth command =
        new ChangeGrowth(
            map.sharding().goal(),
            List.of(new GroupPreference(group.name(), move.voters())),
            Optional.empty(),
            map.epoch());
    return unfinished(survey, group)
        .or(() -> move.to().flatMap(to -> copying(survey, group, to)))
        .orElse(taking(command, move.text()));
  }

  /** A node sends or receives one copy at a time. The receiver is a group's last voter. */
  private static Optional<GrowthStep> copying(Survey survey, GroupRecord group, String to) {
    List<String> ends = List.of(survey.leaders().get(group.name()), to);
    boolean busy =
        survey.map().dataGroups().stream()
            .filter(other -> !survey.placed().contains(other.name()))
            .flatMap(other ->
                Stream.of(
                    survey.leaders().getOrDefault(other.name(), to),
                    other.voters().get(other.voters().size() - 1)))
            .anyMatch(ends::contains);
    return busy
        ? Optional.of(waitingFor("another copy is under way"))
        : survey.copyObstacle(to, survey.bytes(group)).map(GrowthStep::blockedBy);
  }

  private static Optional<GrowthStep> unfinished(Survey survey) {
    List<GroupRecord> groups = survey.map().dataGroups();
    return Stream.concat(
            groups.stream().flatMap(group -> unfinished(survey, group).stream()),
            groups.stream().flatMap(group -> leftovers(survey, group)))
        .findFirst();
  }

  private static Optional<GrowthStep> unfinished(Survey survey, GroupRecord group) {
    if (!survey.leaders().containsKey(group.name())) {
      return Optional.of(blockedBy(group.name() + " has no leader"));
    }
    if (!survey.placed().contains(group.name())) {
      return Optional.of(
          waitingFor(group.name() + " is moving to " + String.join(", ", group.voters())));
    }
    boolean restoring =
        survey.replicas(group).values().stream()
            .anyMatch(replica -> replica.state() == NodeUsage.State.RESTORING);
    return survey.unsettled(group).map(restoring ? GrowthStep::blockedBy : GrowthStep::waitingFor);
  }

  private static Stream<GrowthStep> leftovers(Survey survey, GroupRecord group) {
    return survey.replicas(group).keySet().stream()
        .filter(node -> !group.hostedBy(node))
        .map(node -> waitingFor(group.name() + " is being deleted on " + node));
  }

  private static GrowthStep taking(ClusterCommand command, String text) {
    return new GrowthStep(Optional.of(command), text, false);
  }

  private static GrowthStep waitingFor(String text) {
    return new GrowthStep(Optional.empty(), text, false);
  }

  private static GrowthStep blockedBy(String text) {
    return new GrowthStep(Optional.empty(), text, true);
  }
}
