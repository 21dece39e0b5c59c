package io.raftwood.cluster.growth;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.GrowthGoal.Target;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.cluster.placement.PlacementPlan;
import io.raftwood.cluster.placement.PlacementPlanner;
import io.raftwood.cluster.placement.PlacementRules;
import io.raftwood.cluster.placement.PlanRefusedException;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the goal of growth. Pure. Public methods throw {@link PlanRefusedException} when there is
 * no good one.
 */
public record GrowthPlanner(Survey survey) {
  /** A slot table names master1 and master2. */
  private static final int TABLE_VOTERS = 2;

  /** Splits the largest groups until there are {@code groups}, or as many as suit the nodes. */
  public GrowthGoal grow(OptionalInt groups, boolean forced) {
    int present = survey.map().dataGroups().size();
    if (groups.orElse(present) < present) {
      throw new PlanRefusedException(
          "there are " + present + " data groups, and groups cannot be merged");
    }
    demandCount(groups.orElse(present));
    refuse(survey.absentNode());
    Balancer balancer = groups.isPresent() ? spread(groups.getAsInt()) : suitable(present);
    refuse(balancer.shortage().filter(why -> !balancer.isBalanced()));
    return new GrowthGoal(withLeaders(balancer.targets()), true, forced);
  }

  /** Makes a group of each of {@code ranges}, which name its first voters. */
  public GrowthGoal table(List<Target> ranges) {
    demandCount(ranges.size());
    refuse(survey.absentNode());
    Balancer balancer =
        new Balancer(survey, ranges.stream().map(this::completed).toList(), TABLE_VOTERS).spread();
    refuse(balancer.obstacle());
    return new GrowthGoal(balancer.targets(), false, false);
  }

  /** {@code goal} corrected by the sizes that its groups have turned out to have. */
  GrowthGoal measured(GrowthGoal goal) {
    return new GrowthGoal(
        withLeaders(new Balancer(survey, goal.targets(), 0).spread().targets()),
        false,
        goal.forced());
  }

  private Target completed(Target range) {
    List<String> present = range.groupIn(survey.map()).voters();
    return new Target(
        range.slots(),
        Stream.concat(range.voters().stream(), present.stream())
            .distinct()
            .limit(Math.max(present.size(), range.voters().size()))
            .toList());
  }

  /**
   * The fewest groups that can be balanced, from two replicas a node to one group a node. More
   * groups cost CPU, because each batches its writes alone.
   */
  private Balancer suitable(int present) {
    int nodes = (int) survey.map().nodes().stream().filter(NodeRecord::takesReplicas).count();
    int voters = InitialPlacement.DATA_VOTERS_MAX;
    int most = nodes <= voters ? 1 : Math.min(nodes, Sharding.DATA_GROUPS_MAX);
    int fewest = Math.max(present, Math.min(most, (2 * nodes + voters - 1) / voters));
    Balancer best = spread(fewest);
    for (int count = fewest + 1; count <= most && !best.isBalanced(); count++) {
      Balancer finer = spread(count);
      if (finer.peak() < best.peak()) {
        best = finer;
      }
    }
    return best;
  }

  private Balancer spread(int count) {
    List<GroupRecord> groups = survey.map().dataGroups();
    long[] weights =
        groups.stream()
            .mapToLong(group -> Balancer.weight(group.slots(), survey.divisibleBytes(group)))
            .toArray();
    int[] parts = new int[groups.size()];
    Arrays.fill(parts, 1);
    for (int total = groups.size(); total < count; total++) {
      int largest =
          IntStream.range(0, parts.length)
              .boxed()
              .filter(at -> parts[at] < Survey.width(groups.get(at).slots()))
              .max(Comparator.comparingLong(at -> weights[at] / parts[at]))
              .orElseThrow();
      parts[largest]++;
    }
    List<Target> targets = new ArrayList<>();
    for (int at = 0; at < parts.length; at++) {
      GroupRecord group = groups.get(at);
      int width = Survey.width(group.slots());
      for (int part = 0; part < parts[at]; part++) {
        int from = group.firstSlot() + width * part / parts[at];
        int to = group.firstSlot() + width * (part + 1) / parts[at];
        targets.add(new Target(new SlotRange(from, to), group.voters()));
      }
    }
    return new Balancer(survey, targets, 0).spread();
  }

  private List<Target> withLeaders(List<Target> targets) {
    List<GroupRecord> groups =
        targets.stream()
            .map(one ->
                new GroupRecord(
                    one.slots().toString(),
                    one.slots().from(),
                    one.slots().to(),
                    one.voters(),
                    List.of()))
            .toList();
    ClusterMap grown = survey.map().with(survey.map().nodes(), groups);
    PlacementPlan plan = new PlacementPlanner(grown, survey.nodes().keySet()).balanceLeaders();
    return new PlacementRules(grown).placed(plan.groups()).stream().map(Target::of).toList();
  }

  private void demandCount(int groups) {
    if (groups > Math.max(Sharding.DATA_GROUPS_MAX, survey.map().dataGroups().size())) {
      throw new PlanRefusedException(
          "a cluster has at most " + Sharding.DATA_GROUPS_MAX + " data groups");
    }
  }

  public static void refuse(Optional<String> obstacle) {
    if (obstacle.isPresent()) {
      throw new PlanRefusedException(obstacle.get());
    }
  }
}
