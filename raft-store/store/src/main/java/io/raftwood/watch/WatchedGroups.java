package io.raftwood.watch;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The watchers' view of a cluster map. */
public record WatchedGroups(ClusterMap map) {
  /**
   * The history of a group that was split off continues that of {@code parent} at {@code place}.
   */
  public record Origin(String parent, ChangePosition place, int slotEpoch) {}

  /** The groups that can have changes that match {@code filter}. */
  public List<String> of(ChangeFilter filter) {
    return map.begunGroups().stream()
        .filter(group -> !group.name().equals(ClusterMap.META_GROUP))
        .filter(group -> filter.kinds().stream().anyMatch(kind -> has(group, kind, filter)))
        .map(GroupRecord::name)
        .toList();
  }

  private boolean has(GroupRecord group, ChangeKind kind, ChangeFilter filter) {
    if (CacheRoster.names(group.name()) || kind == ChangeKind.CACHE) {
      return CacheRoster.names(group.name()) && kind == ChangeKind.CACHE;
    }
    return slotOf(kind, filter).map(group::owns).orElse(true);
  }

  /** The slot that places all that {@code filter} takes of {@code kind}, if there is just one. */
  private Optional<Integer> slotOf(ChangeKind kind, ChangeFilter filter) {
    SlotRule rule = map.sharding().rule().in(filter.database());
    if (rule.pin().isPresent()) {
      return Optional.of(rule.pin().getAsInt());
    }
    Optional<Bytes> table = filter.table();
    Optional<Bytes> name = filter.exact() ? Optional.of(filter.name()) : Optional.empty();
    return switch (kind) {
      case KEY -> name.map(rule::slotOf);
      case HASH_FIELD, SET_MEMBER ->
          table.isEmpty() && rule.hashTags()
              ? Optional.empty()
              : table.flatMap(rule::tagOf).or(() -> name).map(Slot::of);
      case SORTED_SET_MEMBER -> table.map(rule::slotOf);
      case TREE -> table.map(SlotRule.ofTrees(filter.database())::slotOf);
      default -> Optional.empty();
    };
  }

  /** The map shows all splits up to this slot epoch. */
  public int slotEpoch() {
    return map.sharding().slotEpoch();
  }

  /** Empty for a group that the cluster was formed with. */
  public Optional<Origin> originOf(String group) {
    return map.sharding()
        .originOf(group)
        .map(split ->
            new Origin(split.parent(), ChangePosition.behind(split.revision()), split.slotEpoch()));
  }

  /** The groups that were split off {@code group}. */
  public List<String> childrenOf(String group) {
    return splitsOf(group).map(GroupSplit::child).toList();
  }

  private Stream<GroupSplit> splitsOf(String parent) {
    return map.sharding().splits().stream().filter(split -> split.parent().equals(parent));
  }

  /** The child of {@code group} that is {@code descendant}, or an ancestor of it. */
  public Optional<String> childToward(String group, String descendant) {
    return originOf(descendant)
        .map(Origin::parent)
        .flatMap(
            parent -> parent.equals(group) ? Optional.of(descendant) : childToward(group, parent));
  }

  /** Whether a replica of {@code group} in {@code slotEpoch} has the slots that the map shows. */
  public boolean agreesWith(String group, int slotEpoch) {
    return slotEpoch <= slotEpoch()
        && splitsOf(group).allMatch(split -> split.slotEpoch() <= slotEpoch);
  }

  /** Whether the map lacks a child of {@code group}, in a cluster that has reached that epoch. */
  public boolean lacksChildOf(String group, int reachedEpoch) {
    return reachedEpoch > slotEpoch() && map.sharding().isCloning(group);
  }

  /** Whether {@code group} may be a data group of a newer map. */
  public boolean lacks(String group) {
    return !CacheRoster.names(group) && map.group(group).isEmpty();
  }

  /**
   * Whether {@code group} is over for good. A later epoch of the cache than the map's is not: the
   * map may be an old one.
   */
  boolean isOver(String group) {
    return map.group(group).isEmpty()
        && (!CacheRoster.names(group)
            || map.cache().groups().stream().anyMatch(now -> now.hasLeftBehind(group)));
  }

  /** The nodes that should have a replica of {@code group}, voters first. */
  public List<String> hostsOf(String group) {
    return map.group(group).stream()
        .flatMap(record -> Stream.concat(record.voters().stream(), record.learners().stream()))
        .toList();
  }
}
