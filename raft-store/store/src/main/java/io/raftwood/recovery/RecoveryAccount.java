package io.raftwood.recovery;

import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.formation.Formation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Describes a recovery plan in text, for the confirmation prompt and the written report. */
public final class RecoveryAccount {
  private RecoveryAccount() {}

  public static List<String> lines(RecoveryPlan plan) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "cluster " + plan.formerClusterId() + " continues as " + plan.formation().clusterId());
    lines.add(
        "survivors: "
            + plan.formation().members().stream()
                .map(Formation.Member::name)
                .collect(Collectors.joining(", ")));
    lines.add("given up: " + (plan.lost().isEmpty() ? "-" : String.join(", ", plan.lost())));
    plan.formation().members().stream()
        .filter(node -> plan.moved().contains(node.name()))
        .forEach(node ->
            lines.add(node.name() + " moves to http " + node.http() + " and raft " + node.raft()));
    for (RecoveryPlan.Choice choice : plan.groups()) {
      lines.add(
          choice.group()
              + ": "
              + source(choice, plan)
              + listed("; voters dropped: ", choice.dropped())
              + listed("; other logs: ", choice.others())
              + listed("; deleted, to be copied again: ", discarded(choice.group(), plan)));
    }
    plan.intact().forEach(group -> lines.add(group + ": has all its voters, and stays as it is"));
    return lines;
  }

  /** To which moment each group is recovered; nothing for a cluster without standbys. */
  public static List<String> moments(RecoveryPlan plan, List<SurvivorState> survivors) {
    List<SurvivorState.Moment> applied =
        survivors.stream().flatMap(survivor -> survivor.moments().stream()).toList();
    return plan.groups().stream()
        .map(RecoveryPlan.Choice::group)
        .flatMap(group ->
            moment(group, plan, applied).stream()
                .mapToObj(Instant::ofEpochMilli)
                .map(moment -> group + promise(moment) + moment))
        .toList();
  }

  private static String promise(Instant moment) {
    return moment.isAfter(Instant.now())
        ? ": the moment is unknown, since its time is ahead of the clock: "
        : ": has every write that was acknowledged before ";
  }

  /**
   * What any survivor has applied is in the longest log. A group without a replica is as far as its
   * parent.
   */
  private static OptionalLong moment(
      String group, RecoveryPlan plan, List<SurvivorState.Moment> applied) {
    OptionalLong own =
        applied.stream()
            .filter(one -> one.group().equals(group))
            .mapToLong(SurvivorState.Moment::millis)
            .max();
    Optional<GroupSplit> origin = plan.sharding().flatMap(sharding -> sharding.originOf(group));
    return own.isPresent() || origin.isEmpty() ? own : moment(origin.get().parent(), plan, applied);
  }

  private static String listed(String title, List<String> names) {
    return names.isEmpty() ? "" : title + String.join(", ", names);
  }

  private static String source(RecoveryPlan.Choice choice, RecoveryPlan plan) {
    return plan.sharding()
        .flatMap(sharding -> sharding.originOf(choice.group()))
        .filter(split -> choice.lastIndex() == 0)
        .map(split ->
            "no log is left; starts from %s on %s, WITHOUT ANY WRITE SINCE THE SPLIT"
                .formatted(split.parent(), choice.node()))
        .orElse(
            "the log of %s, last entry %s/%s (term/index)"
                .formatted(choice.node(), choice.lastTerm(), choice.lastIndex()));
  }

  private static List<String> discarded(String group, RecoveryPlan plan) {
    return plan.discarded().stream()
        .filter(replica -> replica.group().equals(group))
        .map(RecoveryPlan.Replica::node)
        .toList();
  }
}
