package io.raftwood.watch;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a cluster map says to those who watch. */
record WatchedGroups(ClusterMap map) {
  /** Those that can have changes that {@code filter} takes. */
  List<String> of(ChangeFilter filter) {
    return map.begunGroups().stream()
        .filter(group -> !group.name().equals(ClusterMap.META_GROUP))
        .filter(group -> filter.kinds().stream().anyMatch(kind -> has(group, kind, filter)))
        .map(GroupRecord::name)
        .toList();
  }

  private static boolean has(GroupRecord group, ChangeKind kind, ChangeFilter filter) {
    if (CacheRoster.names(group.name()) || kind == ChangeKind.CACHE) {
      return CacheRoster.names(group.name()) && kind == ChangeKind.CACHE;
    }
    if (kind.isEvent()) {
      return true;
    }
    boolean byTable = kind == ChangeKind.SORTED_SET_MEMBER || kind == ChangeKind.TREE;
    Optional<Bytes> owner = byTable ? filter.table() : Optional.of(filter.name());
    boolean known = byTable || filter.exact();
    return !known || owner.map(Slot::of).filter(slot -> !group.owns(slot)).isEmpty();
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

  /** Where the replicas of {@code group} are, but for {@code self}. */
  List<NodeAddress> othersWith(String group, String self) {
    List<String> hosts = new ArrayList<>();
    map.group(group)
        .ifPresent(
            record -> {
              hosts.addAll(record.voters());
              hosts.addAll(record.learners());
            });
    hosts.remove(self);
    return hosts.stream().flatMap(host -> map.node(host).stream()).map(NodeRecord::raft).toList();
  }
}
