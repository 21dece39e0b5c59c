package io.raftwood.cluster.placement;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.MetaVoters;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates requested placements against a map, and applies them to its groups. Pure. */
public final class PlacementRules {
  /** Why another change has to wait. */
  public static final String GROWING =
      "the cluster is growing: wait until it is done, or use admin grow --cancel";

  private final ClusterMap map;
  private final boolean chosenSeats;

  /** The rules for all requests but {@code ChangePlacement}, which are the same at every level. */
  public PlacementRules(ClusterMap map) {
    this(map, FeatureLevel.FIRST);
  }

  public PlacementRules(ClusterMap map, int level) {
    this.map = map;
    this.chosenSeats = Feature.CHOSEN_SEATS.isEnabledAt(level);
  }

  /** Why {@code wishes} are invalid; empty if they are valid. */
  public Optional<String> objection(List<GroupPreference> wishes) {
    Set<String> groups = new HashSet<>();
    for (GroupPreference wish : wishes) {
      if (!groups.add(wish.group())) {
        return Optional.of(wish.group() + " occurs twice");
      }
      Optional<String> objection = objection(wish);
      if (objection.isPresent()) {
        return objection;
      }
    }
    return Optional.empty();
  }

  private Optional<String> objection(GroupPreference wish) {
    Optional<GroupRecord> group = map.group(wish.group());
    if (group.isEmpty()) {
      return Optional.of("there is no group " + wish.group());
    }
    if (wish.voters().isEmpty()) {
      return Optional.of("a group needs a voter");
    }
    Set<String> wanted = new HashSet<>(wish.voters());
    if (wanted.size() != wish.voters().size()) {
      return Optional.of("a node occurs twice in " + wish.voters());
    }
    List<String> present = group.get().voters();
    if (wish.group().equals(ClusterMap.META_GROUP) && !wanted.equals(new HashSet<>(present))) {
      return seating(wish.voters());
    }
    if (map.sharding().isCloning(wish.group()) && !wish.voters().equals(present)) {
      return Optional.of(wish.group() + " is being split: wait until that is done");
    }
    boolean moves = !group.get().slots().isEmpty() && !wanted.equals(new HashSet<>(present));
    if (moves && map.sharding().goal().isPresent()) {
      return Optional.of(GROWING);
    }
    return wish.voters().stream()
        .filter(name -> !present.contains(name))
        .flatMap(name -> newcomer(wish.group(), name).stream())
        .findFirst();
  }

  /** A node that is being drained may have a seat: it gets its own back if its heir fails. */
  private Optional<String> seating(List<String> voters) {
    if (!chosenSeats) {
      return Optional.of("the meta group's voters follow from the nodes of the cluster");
    }
    if (voters.size() > MetaVoters.MAX) {
      return Optional.of("the meta group has at most " + MetaVoters.MAX + " voters");
    }
    return voters.stream()
        .filter(name ->
            map.node(name)
                .filter(NodeRecord::registered)
                .filter(node -> node.standing() != MemberState.LEAVING)
                .isEmpty())
        .map(name -> "node " + name + " cannot vote in the meta group")
        .findFirst();
  }

  /** Why {@code name} cannot be given a replica of {@code group}. */
  private Optional<String> newcomer(String group, String name) {
    Optional<NodeRecord> node = map.node(name);
    if (node.isEmpty()) {
      return Optional.of("there is no node " + name);
    }
    if (!node.get().registered()) {
      return Optional.of("node " + name + " was added but has never been started");
    }
    if (node.get().standing() != MemberState.ACTIVE) {
      return Optional.of("node " + name + " is " + node.get().standing().token());
    }
    // Only the proposer knows whether the cache is switched off.
    return !chosenSeats && map.cache().lacksMemory(group, name)
        ? Optional.of("node " + name + " has no memory for the cache")
        : Optional.empty();
  }

  /** The groups after applying {@code wishes}, which must be valid. */
  public List<GroupRecord> placed(List<GroupPreference> wishes) {
    return map.groups().stream()
        .map(group ->
            wishes.stream()
                .filter(wish -> wish.group().equals(group.name()))
                .findFirst()
                .map(wish -> placed(group, wish.voters()))
                .orElse(group))
        .toList();
  }

  private static GroupRecord placed(GroupRecord group, List<String> voters) {
    return new GroupRecord(
        group.name(),
        group.firstSlot(),
        group.endSlot(),
        voters,
        group.learners().stream().filter(name -> !voters.contains(name)).toList());
  }
}
