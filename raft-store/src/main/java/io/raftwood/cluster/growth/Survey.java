package io.raftwood.cluster.growth;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GrowthGoal.Target;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.SlotRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * The cluster state that growth planning needs. Methods that return text describe an obstacle.
 *
 * @param nodes those that have responded, by name
 * @param leaders nodes by group
 * @param placed the groups whose configuration is as the map wants it
 * @param guard empty below feature level 7, where the nodes report their own counts
 */
public record Survey(
    ClusterMap map,
    Map<String, NodeUsage> nodes,
    Map<String, String> leaders,
    Set<String> placed,
    SplitGuard guard) {
  /** A survey with an empty guard. */
  public Survey(
      ClusterMap map,
      Map<String, NodeUsage> nodes,
      Map<String, String> leaders,
      Set<String> placed) {
    this(map, nodes, leaders, placed, SplitGuard.EMPTY);
  }

  /** A copy of these observations with another map. */
  public Survey on(ClusterMap other) {
    return new Survey(other, nodes, leaders, placed, guard);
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

  /** The size of {@code target}, if all slots of its group hold the same. */
  public long bytes(Target target) {
    GroupRecord group = target.groupIn(map);
    return bytes(group) * width(target.slots()) / width(group.slots());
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
    for (var replica : replicas(group).entrySet()) {
      NodeUsage node = nodes.get(replica.getKey());
      if (replica.getValue().state() == NodeUsage.State.RESTORING) {
        return Optional.of(
            "a restore into "
                + group.name()
                + " has not ended: finish it first, or run 'raftwood backup abort-restore'");
      }
      long bytes = node.bytesToSplit(replica.getValue());
      if (group.hostedBy(replica.getKey())
          && (node.space().atMost(DiskSpace.FULL) || node.freeBytes() < bytes)) {
        return Optional.of(shortage(replica.getKey(), "split " + group.name(), bytes));
      }
    }
    return forced ? Optional.empty() : crossings(cut);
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
        : Optional.of(
            ("a split at slot %d would break requests that use keys on both sides: %s."
                    + " Give such keys a common hash tag ('raftwood admin hash-tags') and run"
                    + " 'raftwood admin guard clear', or use --force")
                .formatted(cut, SeenRequest.describe(broken)));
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
                  .filter(
                      seen ->
                          seen.databases().stream()
                              .anyMatch(n -> !home(now, n).equals(home(next, n))))
                  .toList();
      if (!broken.isEmpty()) {
        return Optional.of(
            "the change would break requests whose keys could then be in several groups: "
                + SeenRequest.describe(broken)
                + ". Stop sending them and run 'raftwood admin guard clear', or use --force");
      }
    }
    return guard.failure();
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
    return brokenAt(cut, map.sharding().rule()::pinOf);
  }

  /** The same if the databases were pinned to the slots that {@code pins} gives. */
  public List<SeenRequest> brokenAt(int cut, IntFunction<OptionalInt> pins) {

    List<SeenRequest> broken =
        new ArrayList<>(guard.brokenAt(groupAt(cut), cut, map.sharding().rule(), pins));
    Map<String, Long> counts = new TreeMap<>();
    nodes.values().stream()
        .flatMap(node -> node.crossings().stream())
        .filter(crossing -> crossing.cut() == cut)
        .forEach(crossing -> counts.merge(crossing.command(), crossing.count(), Long::sum));
    counts.forEach((command, count) -> broken.add(new SeenRequest(command, List.of(0), count)));
    return broken;
  }
}
