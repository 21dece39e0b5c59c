package io.raftwood.cluster;

import io.raftwood.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The nodes and groups of a cluster, and the wanted placement: the state of the meta group.
 *
 * @param clusterId 32 hexadecimal digits, unique to this cluster
 * @param epoch +1 with every change of the map
 * @param nodes in the order of hustdb's peer numbers; never reordered
 * @param groups the meta group first, then the data groups in slot order, then the cache groups,
 *     which own no slots of records
 * @param cache memories and epochs of the cache
 * @param sharding the slot rule and the splits
 * @param leaderZones the zones in which leaders are preferred, the best first
 * @param healing when the replicas of a dead node are rebuilt
 * @param json whether clients and scripts know the commands of JSON
 */
public record ClusterMap(
    String clusterId,
    long epoch,
    List<NodeRecord> nodes,
    List<GroupRecord> groups,
    CacheRoster cache,
    Sharding sharding,
    List<String> leaderZones,
    HealingPolicy healing,
    boolean json) {
  public static final String META_GROUP = "meta";

  public ClusterMap {
    nodes = List.copyOf(nodes);
    groups = List.copyOf(groups);
    leaderZones = List.copyOf(leaderZones);
  }

  /** A map whose data groups are as they were formed. */
  public ClusterMap(
      String clusterId,
      long epoch,
      List<NodeRecord> nodes,
      List<GroupRecord> groups,
      CacheRoster cache) {
    this(
        clusterId,
        epoch,
        nodes,
        groups,
        cache,
        Sharding.INITIAL,
        List.of(),
        HealingPolicy.UNDECIDED,
        false);
  }

  /** A map without cache. */
  public ClusterMap(
      String clusterId, long epoch, List<NodeRecord> nodes, List<GroupRecord> groups) {
    this(clusterId, epoch, nodes, groups, CacheRoster.NONE);
  }

  /**
   * The peer id of the replica of {@code group} on {@code node}: of the node's present incarnation,
   * or for a cache group of its present memory. Empty for an unknown node, for one that has never
   * registered itself, and for one without memory.
   */
  public Optional<PeerId> peerOf(String group, String node) {
    return node(node).flatMap(record -> peerOf(group, record));
  }

  /** The same for one of this map's nodes. */
  public Optional<PeerId> peerOf(String group, NodeRecord node) {
    if (!node.registered()) {
      return Optional.empty();
    }
    return CacheRoster.names(group)
        ? cache
            .member(node.name())
            .map(member -> new PeerId(node.raft().host(), node.raft().port(), member.index()))
        : Optional.of(node.peer());
  }

  /** The peers that should vote in {@code group}, in preference order. */
  public List<PeerId> votersOf(String group) {
    return group(group).stream()
        .flatMap(record -> record.voters().stream())
        .flatMap(node -> peerOf(group, node).stream())
        .toList();
  }

  /** All groups but cache groups that have not begun their first epoch. */
  public List<GroupRecord> begunGroups() {
    return groups.stream()
        .filter(group -> cache.group(group.name()).filter(c -> c.epoch() == 0).isEmpty())
        .toList();
  }

  public Optional<NodeRecord> node(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /** The nodes that are no standbys, in their order. */
  public List<NodeRecord> primaries() {
    return nodes.stream().filter(node -> !node.isStandby()).toList();
  }

  public List<NodeRecord> standbys() {
    return nodes.stream().filter(NodeRecord::isStandby).toList();
  }

  public boolean isStandby(String name) {
    return node(name).filter(NodeRecord::isStandby).isPresent();
  }

  public Optional<GroupRecord> group(String name) {
    return groups.stream().filter(group -> group.name().equals(name)).findFirst();
  }

  /** The groups that own slots, in their order. */
  public List<GroupRecord> dataGroups() {
    return groups.stream().filter(group -> group.endSlot() > group.firstSlot()).toList();
  }

  /** This map with another sharding, at the same epoch. */
  public ClusterMap with(Sharding changed) {
    return new ClusterMap(
        clusterId, epoch, nodes, groups, cache, changed, leaderZones, healing, json);
  }

  /** This map with other nodes and groups, at the same epoch. */
  public ClusterMap with(List<NodeRecord> newNodes, List<GroupRecord> newGroups) {
    return new ClusterMap(
        clusterId, epoch, newNodes, newGroups, cache, sharding, leaderZones, healing, json);
  }

  /** This map with another cache, at the same epoch. */
  public ClusterMap with(CacheRoster changed) {
    return new ClusterMap(
        clusterId, epoch, nodes, groups, changed, sharding, leaderZones, healing, json);
  }

  /** This map with other preferred zones, at the same epoch. */
  public ClusterMap withLeaderZones(List<String> zones) {
    return new ClusterMap(clusterId, epoch, nodes, groups, cache, sharding, zones, healing, json);
  }

  /** This map with another policy for healing, at the same epoch. */
  public ClusterMap with(HealingPolicy changed) {
    return new ClusterMap(
        clusterId, epoch, nodes, groups, cache, sharding, leaderZones, changed, json);
  }

  /** This map with JSON on or off, at the same epoch. */
  public ClusterMap withJson(boolean on) {
    return new ClusterMap(
        clusterId, epoch, nodes, groups, cache, sharding, leaderZones, healing, on);
  }

  /** This map at the next epoch. */
  public ClusterMap next() {
    return new ClusterMap(
        clusterId, epoch + 1, nodes, groups, cache, sharding, leaderZones, healing, json);
  }

  /** This map with its pending split done at {@code revision}, at the same epoch. */
  public ClusterMap afterSplit(long revision) {
    List<GroupRecord> divided =
        groups.stream().flatMap(sharding.pending().orElseThrow()::divide).toList();
    return with(nodes, divided).with(sharding.afterSplit(revision));
  }

  /** This map with {@code later}, and with the groups that its further splits have made. */
  public ClusterMap caughtUpWith(Sharding later) {
    List<GroupRecord> divided = groups;
    for (GroupSplit split : later.splits()) {
      if (group(split.child()).isEmpty()) {
        divided =
            divided.stream()
                .flatMap(
                    one -> one.slots().canBeCutAt(split.cut()) ? split.divide(one) : Stream.of(one))
                .toList();
      }
    }
    return with(nodes, divided).with(later);
  }
}
