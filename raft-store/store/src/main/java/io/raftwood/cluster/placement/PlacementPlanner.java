package io.raftwood.cluster.placement;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.MemberStateChange;
import io.raftwood.cluster.formation.InitialPlacement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Plans placement changes for all groups except the meta group. Pure: it sees a map and the live
 * nodes, and never removes a voter if too few live ones would remain.
 *
 * <p>Every method throws {@link PlanRefusedException} when there is no good plan.
 */
public final class PlacementPlanner {
  private static final Optional<MemberState> ACTIVE = Optional.of(MemberState.ACTIVE);

  private static final String NOBODY = "";

  private final ClusterMap map;
  private final ZoneRule zones;
  private final Liveness liveness;
  private final Set<String> live;
  private final Map<String, List<String>> wanted = new LinkedHashMap<>();

  /** Plans for {@code map}, of which only the {@code live} nodes are known. */
  public PlacementPlanner(ClusterMap map, Set<String> live) {
    this(map, Liveness.of(live));
  }

  public PlacementPlanner(ClusterMap map, Liveness liveness) {
    this.map = map;
    this.zones = new ZoneRule(map);
    this.liveness = liveness;
    this.live = liveness.nodes();
    for (GroupRecord group : map.groups()) {
      if (!group.name().equals(ClusterMap.META_GROUP)) {
        wanted.put(group.name(), new ArrayList<>(group.voters()));
      }
    }
  }

  /**
   * Drains {@code node}: in each of its groups, the node with the fewest replicas replaces it.
   *
   * @param force whether a group for which there is none may shrink
   */
  public PlacementPlan drain(String node, boolean force) {
    return vacate(
        node, known(node).isStandby() ? MemberState.STANDBY : MemberState.DRAINING, force);
  }

  /** Like {@link #drain}, but {@code node} keeps its replicas as a standby. */
  public PlacementPlan demote(String node, boolean force) {
    known(node);
    return vacate(node, MemberState.STANDBY, force);
  }

  private PlacementPlan vacate(String node, MemberState standing, boolean force) {
    for (Map.Entry<String, List<String>> group : wanted.entrySet()) {
      if (group.getValue().contains(node)) {
        Optional<String> heir = heir(group.getKey(), node);
        if (heir.isEmpty() && (!force || group.getValue().size() == 1)) {
          throw new PlanRefusedException(noHeir(node, group.getKey(), group.getValue().size()));
        }
        replace(group.getValue(), node, heir);
      }
    }
    return plan(List.of(new MemberStateChange(node, standing)));
  }

  private static String noHeir(String node, String group, int voters) {
    return "no other node can take "
        + node
        + "'s replica of "
        + group
        + ": add a node"
        + (voters > 1 ? ", or use --force to go on with " + (voters - 1) + " voters" : "");
  }

  /**
   * Moves all replicas of {@code old} to {@code next}, and drains {@code old}. In a group where
   * {@code next} votes already, the node with the fewest replicas takes the place.
   *
   * @param force whether a group for which there is none may shrink
   */
  public PlacementPlan replace(String old, String next, boolean force) {
    refuseStandby(old, "add the new node as a standby, and remove this one");
    NodeRecord target = known(next);
    if (old.equals(next)) {
      throw new PlanRefusedException("a node cannot take its own place");
    }
    if (!target.registered() || !live.contains(next)) {
      throw new PlanRefusedException("node " + next + " is not up: start it first");
    }
    if (target.standing() != MemberState.ACTIVE) {
      throw new PlanRefusedException("node " + next + " is " + target.standing().token());
    }
    for (Map.Entry<String, List<String>> group : wanted.entrySet()) {
      if (group.getValue().contains(old)) {
        if (!liveness.canHost(map, group.getKey(), next)) {
          throw new PlanRefusedException("node " + next + " has no memory for the cache");
        }
        boolean there = group.getValue().contains(next);
        Optional<String> heir = there ? heir(group.getKey(), old) : Optional.of(next);
        if (heir.isEmpty() && !force) {
          throw new PlanRefusedException(
              next
                  + " votes in "
                  + group.getKey()
                  + " already, and "
                  + noHeir(old, group.getKey(), group.getValue().size()));
        }
        replace(group.getValue(), old, heir);
      }
    }
    return plan(List.of(new MemberStateChange(old, MemberState.DRAINING)));
  }

  /**
   * Makes {@code voters} the only voters of {@code group}; the first is the preferred leader.
   *
   * @param mayShrink whether they may be fewer than now
   */
  public PlacementPlan place(String group, List<String> voters, boolean mayShrink) {
    List<String> present = wanted.get(group);
    if (present == null) {
      throw new PlanRefusedException(
          group.equals(ClusterMap.META_GROUP)
              ? "the meta group's voters follow from the nodes: add or remove nodes"
              : "there is no group " + group);
    }
    if (voters.isEmpty()) {
      throw new PlanRefusedException("a group needs a voter");
    }
    if (voters.size() < present.size() && !mayShrink) {
      throw wouldShrink(group, voters.size(), present.size());
    }
    for (String node : voters) {
      known(node);
      if (!present.contains(node) && !live.contains(node)) {
        throw new PlanRefusedException("node " + node + " is not up: start it first");
      }
      if (!present.contains(node) && !liveness.canHost(map, group, node)) {
        throw new PlanRefusedException("node " + node + " has no memory for the cache");
      }
    }
    wanted.put(group, new ArrayList<>(voters));
    return plan(List.of());
  }

  /** Puts the cache {@code group}, whose content is given up, on nodes that can start it anew. */
  public PlacementPlan restart(String group) {
    List<String> voters = wanted.get(group);
    for (String node : List.copyOf(voters)) {
      if (!live.contains(node) || !liveness.canHost(map, group, node)) {
        replace(voters, node, heir(group, node));
      }
    }
    if (voters.isEmpty()) {
      throw new PlanRefusedException("no node that is up has memory for the cache");
    }
    return new PlacementPlan(List.of(), List.of(new GroupPreference(group, voters)));
  }

  /**
   * Gives the replicas of {@code dead} to other nodes, of its zone if it has one. A group stays as
   * it is if there is none, or if it could not agree to the change.
   *
   * @param fits whether a node has disk space for all of these groups
   */
  public PlacementPlan heal(String dead, BiPredicate<String, List<String>> fits) {
    String zone = zones.zoneOf(dead);
    wanted.forEach((group, voters) -> {
      if (voters.contains(dead)
          && (liveness.committing().contains(group) || liveness.dormant().contains(group))) {
        candidates(group)
            .filter(node -> zone.isEmpty() || zone.equals(zones.zoneOf(node)))
            .filter(node -> fits.test(node, received(node, group)))
            .min(bestHeirFirst(voters, dead))
            .ifPresent(heir -> replace(voters, dead, Optional.of(heir)));
      }
    });
    return new PlacementPlan(List.of(), changes());
  }

  /** The groups that {@code node} gets by this plan, if it also gets {@code next}. */
  private List<String> received(String node, String next) {
    return wanted.keySet().stream()
        .filter(group ->
            group.equals(next)
                || wanted.get(group).contains(node) && !present(group).contains(node))
        .toList();
  }

  /** Lets {@code node} have replicas again. */
  public PlacementPlan undrain(String node) {
    refuseStandby(node, "use 'raftwood admin nodes promote' if it is to get votes");
    return promote(node);
  }

  private void refuseStandby(String node, String remedy) {
    if (known(node).isStandby()) {
      throw new PlanRefusedException("node " + node + " is a standby: " + remedy);
    }
  }

  /** Makes {@code node} an active one, whatever it was. */
  public PlacementPlan promote(String node) {
    if (known(node).standing() == MemberState.LEAVING) {
      throw new PlanRefusedException("node " + node + " is being removed");
    }
    return new PlacementPlan(List.of(new MemberStateChange(node, MemberState.ACTIVE)), List.of());
  }

  /**
   * Gives all votes to the map's active nodes.
   *
   * @param force whether a group may shrink
   */
  PlacementPlan toActiveNodes(boolean force) {
    wanted.forEach((group, voters) -> {
      int size = voters.size();
      if (voters.removeIf(node -> map.node(node).filter(NodeRecord::takesReplicas).isEmpty())) {
        fill(group, Math.max(size, InitialPlacement.DATA_VOTERS_MAX));
      }
      if (voters.isEmpty()) {
        throw new PlanRefusedException("none of these nodes has memory for the cache");
      }
      if (voters.size() < Math.min(size, InitialPlacement.DATA_VOTERS_MAX) && !force) {
        throw wouldShrink(group, voters.size(), size);
      }
    });
    return changes().isEmpty() ? plan(List.of()) : balanceLeaders();
  }

  /** Adds voters to {@code group} until it has {@code size}, as far as there are nodes. */
  private void fill(String group, int size) {
    Stream.generate(() -> heir(group, NOBODY))
        .limit(size - wanted.get(group).size())
        .forEach(heir -> heir.ifPresent(wanted.get(group)::add));
  }

  private static PlanRefusedException wouldShrink(String group, int voters, int present) {
    return new PlanRefusedException(
        group
            + " would have "
            + voters
            + " voters instead of "
            + present
            + ": use --force if that is meant");
  }

  /** Lets {@code node}, one of its voters, lead {@code group} whenever it can. */
  public PlacementPlan prefer(String group, String node) {
    GroupRecord record =
        map.group(group).orElseThrow(() -> new PlanRefusedException("there is no group " + group));
    known(node);
    if (!record.voters().contains(node)) {
      throw new PlanRefusedException(
          "node "
              + node
              + " does not vote in "
              + group
              + ": "
              + String.join(", ", record.voters()));
    }
    if (!live.contains(node)) {
      throw new PlanRefusedException("node " + node + " is not up");
    }
    List<String> voters = new ArrayList<>(record.voters());
    voters.remove(node);
    voters.add(0, node);
    wanted.put(group, voters);
    return plan(List.of());
  }

  /** Spreads leadership evenly over the preferred zone: moves as few groups as that takes. */
  public PlacementPlan balanceLeaders() {
    wanted.values().forEach(voters -> voters.sort(Comparator.comparingInt(zones::leaderRank)));
    Map<String, Integer> leads = new HashMap<>();
    wanted.values().forEach(voters -> leads.merge(voters.get(0), 1, Integer::sum));
    boolean moved = true;
    while (moved) {
      moved = wanted.values().stream().anyMatch(voters -> relieve(voters, leads));
    }
    return plan(List.of());
  }

  /** Whether another voter leads so much less that it should lead this group. */
  private boolean relieve(List<String> voters, Map<String, Integer> leads) {
    String first = voters.get(0);
    int burden = burden(first, leads);
    Optional<String> relief =
        voters.stream()
            .filter(node -> mayLead(node) && zones.leaderRank(node) == zones.leaderRank(first))
            .min(Comparator.comparingInt(node -> leads.getOrDefault(node, 0)))
            .filter(node -> leads.getOrDefault(node, 0) + 1 < burden);
    relief.ifPresent(node -> {
      voters.remove(node);
      voters.add(0, node);
      leads.merge(first, -1, Integer::sum);
      leads.merge(node, 1, Integer::sum);
    });
    return relief.isPresent();
  }

  private int burden(String node, Map<String, Integer> leads) {
    return mayLead(node) ? leads.getOrDefault(node, 0) : Integer.MAX_VALUE;
  }

  private boolean mayLead(String node) {
    return live.contains(node) && map.node(node).filter(NodeRecord::takesReplicas).isPresent();
  }

  /** Spreads replicas evenly over all active nodes, and leadership with them. */
  public PlacementPlan spread() {
    var unused = repairZones();
    boolean moved = true;
    while (moved) {
      moved = wanted.entrySet().stream().anyMatch(this::lighten);
    }
    return balanceLeaders();
  }

  /** Whether a replica of the group goes from its most loaded node to a much less loaded one. */
  private boolean lighten(Map.Entry<String, List<String>> group) {
    List<String> voters = group.getValue();
    if (voters.size() < InitialPlacement.DATA_VOTERS_MAX) {
      Optional<String> more = heir(group.getKey(), NOBODY);
      more.ifPresent(voters::add);
      return more.isPresent();
    }
    return move(
        group.getKey(),
        (from, to) -> load(to) + 1 < load(from) && !zones.losesBy(voters, from, to));
  }

  /** Whether the most loaded voter for which that is {@code worthwhile} has got an heir. */
  private boolean move(String group, BiPredicate<String, String> worthwhile) {
    List<String> voters = wanted.get(group);
    Optional<Swap> best =
        Swap.best(
            voters.stream(), candidates(group), Comparator.comparingInt(this::load), worthwhile);
    best.ifPresent(swap -> replace(voters, swap.from(), Optional.of(swap.to())));
    return best.isPresent();
  }

  /** Moves as few replicas as it takes to keep the {@link ZoneRule}, or to come closer to it. */
  public PlacementPlan repairZones() {
    wanted.forEach((group, voters) -> {
      boolean moved = true;
      while (moved && zones.excess(voters) > 0) {
        moved = move(group, (from, to) -> zones.gainsBy(voters, from, to));
      }
    });
    return new PlacementPlan(List.of(), changes());
  }

  /**
   * Has the named voters lead each group, in that order. As many of its other voters stay as it had
   * places left; for one that is draining the node with the fewest replicas steps in.
   */
  public PlacementPlan lead(Map<String, List<String>> firsts) {
    wanted.forEach((group, present) -> {
      List<String> voters = firsts.getOrDefault(group, present);
      int size = Math.max(present.size(), voters.size());
      List<String> all = new ArrayList<>(voters);
      present.stream()
          .sorted(Comparator.comparingInt(node -> zones.count(voters, zones.zoneOf(node))))
          .filter(node -> !all.contains(node) && all.size() < size)
          .filter(node -> map.node(node).map(NodeRecord::standing).equals(ACTIVE))
          .forEach(all::add);
      wanted.put(group, all);
      fill(group, size);
    });
    return plan(List.of());
  }

  private Optional<String> heir(String group, String leaving) {
    return candidates(group).min(bestHeirFirst(wanted.get(group), leaving));
  }

  /** The node with the fewest replicas, among those that suit the zones of {@code voters} best. */
  private Comparator<String> bestHeirFirst(List<String> voters, String leaving) {
    return Comparator.<String>comparingInt(node -> zones.excessAfter(voters, leaving, node))
        .thenComparingInt(this::load);
  }

  private Stream<String> candidates(String group) {
    return map.nodes().stream()
        .filter(NodeRecord::takesReplicas)
        .map(NodeRecord::name)
        .filter(node -> live.contains(node) && liveness.canHost(map, group, node))
        .filter(node -> !wanted.get(group).contains(node));
  }

  private int load(String node) {
    return (int) wanted.values().stream().filter(voters -> voters.contains(node)).count();
  }

  private static void replace(List<String> voters, String old, Optional<String> next) {
    int place = voters.indexOf(old);
    if (next.isPresent()) {
      voters.set(place, next.get());
    } else {
      voters.remove(place);
    }
  }

  private NodeRecord known(String node) {
    return map.node(node).orElseThrow(() -> PlanRefusedException.noNode(node));
  }

  private PlacementPlan plan(List<MemberStateChange> marks) {
    List<GroupPreference> changed = changes();
    changed.forEach(group -> demandQuorum(group.group(), present(group.group()), group.voters()));
    return new PlacementPlan(marks, changed);
  }

  private List<GroupPreference> changes() {
    return wanted.entrySet().stream()
        .filter(group -> !group.getValue().equals(present(group.getKey())))
        .map(group -> new GroupPreference(group.getKey(), group.getValue()))
        .toList();
  }

  private List<String> present(String group) {
    return map.group(group).orElseThrow().voters();
  }

  /** Both the present and the coming voters must be able to agree to the change. */
  private void demandQuorum(String group, List<String> present, List<String> voters) {
    if (Set.copyOf(present).equals(Set.copyOf(voters)) || liveness.dormant().contains(group)) {
      return;
    }
    // The map's voters are not the present ones while a change waits for nodes that are down.
    if (!liveness.committing().contains(group)) {
      demandMajority(group, present);
    }
    if (present.stream().anyMatch(node -> live.contains(node) && !voters.contains(node))) {
      demandMajority(group, voters);
    }
  }

  private void demandMajority(String group, List<String> voters) {
    List<String> up = voters.stream().filter(live::contains).toList();
    if (2 * up.size() <= voters.size()) {
      throw new PlanRefusedException(
          group
              + " would lose its quorum: of "
              + String.join(", ", voters)
              + (up.isEmpty() ? " none is up" : " only " + String.join(", ", up) + " is up")
              + (CacheRoster.names(group) && !liveness.committing().contains(group)
                  ? "; if the others are lost, run 'raftwood admin cache reset --lost' first"
                  : ""));
    }
  }
}
