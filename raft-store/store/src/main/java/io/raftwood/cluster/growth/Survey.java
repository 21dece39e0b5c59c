package io.raftwood.cluster.growth;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GrowthGoal.Target;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.raft.DiskSpace;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The cluster state that growth planning needs. Methods that return text describe an obstacle.
 *
 * @param nodes those that have responded, by name
 * @param leaders nodes by group
 * @param placed the groups whose configuration is as the map wants it
 * @param census empty unless there are pins, or splits are planned
 * @param level the cluster's feature level
 */
public record Survey(
    ClusterMap map,
    Map<String, NodeUsage> nodes,
    Map<String, String> leaders,
    Set<String> placed,
    SplitGuard guard,
    Census census,
    int level) {
  private static final String REMEDY =
      ". Stop sending them and run 'raftwood admin guard clear', or use --force";

  /** Without it, the writes between a plan and its first split could block the growth at once. */
  private static final int PLAN_MARGIN_PERCENT = 5;

  /** A copy of these observations with another map. */
  public Survey on(ClusterMap other) {
    return new Survey(other, nodes, leaders, placed, guard, census, level);
  }

  /** The replicas of {@code group}, by node. */
  public Map<String, NodeUsage.Replica> replicas(GroupRecord group) {
    Map<String, NodeUsage.Replica> found = new TreeMap<>();
    nodes.forEach(
        (node, usage) -> usage.replica(group.name()).ifPresent(one -> found.put(node, one)));
    return found;
  }

  /** The size of the largest replica of {@code group}. */
  public long bytes(GroupRecord group) {
    return replicas(group).values().stream().mapToLong(NodeUsage.Replica::bytes).max().orElse(0);
  }

  /**
   * The size of {@code target}, if all slots of its group hold the same beside pinned databases.
   */
  public long bytes(Target target) {
    GroupRecord group = target.groupIn(map);
    long spread = bytes(group) - storedBytes(group, pinnedIn(group.slots()));
    return spread * width(target.slots()) / width(group.slots())
        + storedBytes(group, pinnedIn(target.slots()));
  }

  /** The bytes that splits can take from {@code group}: all but its largest pinned database. */
  long divisibleBytes(GroupRecord group) {
    return bytes(group)
        - pinnedIn(group.slots()).stream()
            .mapToLong(database -> storedBytes(group, List.of(database)))
            .max()
            .orElse(0);
  }

  /** Databases are measured before compression, and groups after it. */
  private long storedBytes(GroupRecord group, List<Integer> databases) {
    long uncompressed =
        census.usages().stream()
            .filter(usage -> usage.group().equals(group.name()))
            .mapToLong(DatabaseUsage::bytes)
            .sum();
    double ratio = Math.min(1, (double) bytes(group) / Math.max(1, uncompressed));
    return (long) (ratio * databases.stream().mapToLong(this::databaseBytes).sum());
  }

  /** The databases that are pinned to one of {@code slots}, ascending. */
  public List<Integer> pinnedIn(SlotRange slots) {
    Map<Integer, Integer> pins = map.sharding().rule().pins();
    return pins.keySet().stream().filter(n -> slots.contains(pins.get(n))).sorted().toList();
  }

  long databaseBytes(int database) {
    return census.of(database).stream().mapToLong(DatabaseUsage::bytes).sum();
  }

  /** Whether it is known that no other group has data of {@code database}. */
  boolean hasAllKeys(GroupRecord group, int database) {
    return Stream.concat(
            census.of(database).stream().map(DatabaseUsage::group), census.unavailable().stream())
        .allMatch(group.name()::equals);
  }

  static int width(SlotRange slots) {
    return slots.to() - slots.from();
  }

  /** What a voter of {@code group} that has responded is still busy with. */
  public Optional<String> unsettled(GroupRecord group) {
    int epoch = map.sharding().slotEpochOf(group.name());
    for (String node : group.voters().stream().filter(nodes::containsKey).toList()) {
      Optional<NodeUsage.State> state =
          nodes
              .get(node)
              .replica(group.name())
              .filter(one -> one.slotEpoch() >= epoch)
              .map(NodeUsage.Replica::state);
      if (!state.equals(Optional.of(NodeUsage.State.SETTLED))) {
        return Optional.of(
            group.name()
                + " is "
                + state.map(NodeUsage.State::token).orElse("catching up")
                + " on "
                + node);
      }
    }
    return Optional.empty();
  }

  /** An active node that has not responded: its disk and its requests are unknown. */
  public Optional<String> absentNode() {
    return map.nodes().stream()
        .filter(node -> node.standing() == MemberState.ACTIVE && !nodes.containsKey(node.name()))
        .map(node -> "node " + node.name() + " is not up: start it, or drain it")
        .findFirst();
  }

  /** Why {@code group} must not be split at {@code cut} now. */
  public Optional<String> splitObstacle(GroupRecord group, int cut, boolean forced) {
    return splitObstacle(group, cut, forced, 0);
  }

  private Optional<String> splitObstacle(
      GroupRecord group, int cut, boolean forced, int marginPercent) {
    for (var replica : replicas(group).entrySet()) {
      NodeUsage node = nodes.get(replica.getKey());
      if (replica.getValue().state() == NodeUsage.State.RESTORING) {
        return Optional.of(
            "a restore into "
                + group.name()
                + " has not ended: finish it first, or run 'raftwood backup abort-restore'");
      }
      long bytes = node.bytesToSplit(replica.getValue()) * (100 + marginPercent) / 100;
      if (group.hostedBy(replica.getKey())
          && (node.space().atMost(DiskSpace.FULL) || node.freeBytes() < bytes)) {
        return Optional.of(shortage(replica.getKey(), "split " + group.name(), bytes));
      }
    }
    return forced ? Optional.empty() : crossings(cut);
  }

  /** Why a goal that splits {@code group} at {@code cut} must not be accepted. */
  public Optional<String> plannedSplitObstacle(GroupRecord group, int cut, boolean forced) {
    return splitObstacle(group, cut, forced, PLAN_MARGIN_PERCENT);
  }

  /** Why {@code node} cannot take copies of that size. */
  Optional<String> copyObstacle(String node, long bytes) {
    if (map.node(node).filter(NodeRecord::takesReplicas).isEmpty() || !nodes.containsKey(node)) {
      return Optional.of("node " + node + " is not active, and takes no replicas");
    }
    return nodes.get(node).canReceive(bytes)
        ? Optional.empty()
        : Optional.of(shortage(node, "take replicas", 2 * bytes));
  }

  private String shortage(String node, String purpose, long needed) {
    NodeUsage usage = nodes.get(node);
    String detail =
        usage.freeBytes() < needed
            ? (usage.freeBytes() >> 20)
                + " MiB of "
                + ((needed >> 20) + 1)
                + " MiB, within disk.min-free and disk.quota"
            : "its disk alarm is raised";
    return "node " + node + " has too little free disk to " + purpose + ": " + detail;
  }

  private Optional<String> crossings(int cut) {
    List<SeenRequest> broken = brokenAt(cut);
    return broken.isEmpty()
        ? guard.failure()
        : Optional.of(new GrowthAdvice(this).refusal(cut, broken));
  }

  /** Why the pins must not become those of {@code next}, unless that is forced. */
  public Optional<String> ruleObstacle(SlotRule next) {
    if (map.dataGroups().size() == 1) {
      return Optional.empty();
    }
    SlotRule now = map.sharding().rule();
    for (GroupRecord group : map.dataGroups()) {
      List<SeenRequest> broken =
          group.firstSlot() == 0
              ? List.of()
              : guard.brokenAt(SlotRange.ALL, group.firstSlot(), next, next::pinOf).stream()
                  .filter(seen ->
                      seen.databases().stream().anyMatch(n -> !home(now, n).equals(home(next, n))))
                  .toList();
      if (!broken.isEmpty()) {
        return Optional.of(
            "the change would break requests whose keys could then be in several groups: "
                + SeenRequest.describe(broken)
                + REMEDY);
      }
    }
    return guard.failure();
  }

  /** Why hash tags must stay on, unless that is forced. */
  public Optional<String> hashTagsObstacle() {
    return hashTagsWarning().map(warning -> warning + REMEDY).or(guard::failure);
  }

  /** Names the requests that fail without hash tags, now or after a split. */
  public Optional<String> hashTagsWarning() {
    // The first group's slot 0 stands for any cut.
    List<Integer> cuts = map.dataGroups().stream().map(GroupRecord::firstSlot).toList();
    List<SeenRequest> needing =
        guard.keptTogetherByTags(cuts).stream()
            .filter(seen -> !pinnedIn(SlotRange.ALL).containsAll(seen.databases()))
            .toList();
    return needing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the split guard has seen requests whose keys only hash tags keep in one group: "
                + SeenRequest.describe(needing)
                + ". Without tags they can fail"
                + (cuts.size() == 1 ? " after a split" : ""));
  }

  /** The slots of the groups that can have keys of {@code database}. */
  private SlotRange home(SlotRule rule, int database) {
    return rule.pinOf(database).stream().mapToObj(this::groupAt).findAny().orElse(SlotRange.ALL);
  }

  private SlotRange groupAt(int slot) {
    return map.dataGroups().stream()
        .map(GroupRecord::slots)
        .filter(slots -> slots.contains(slot))
        .findFirst()
        .orElseThrow();
  }

  /** The requests that were seen, and that a split at {@code cut} would break. */
  public List<SeenRequest> brokenAt(int cut) {
    SlotRule rule = map.sharding().rule();

    return guard.brokenAt(groupAt(cut), cut, rule, rule::pinOf);
  }
}
