package io.raftwood.server.route;

import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.NodeAddress;
import io.raftwood.routing.GroupLocator;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotSpan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates groups and their leaders, from the cluster map and the nodes' reports. */
public final class DirectoryLocator implements GroupLocator {
  private final String self;
  private final ClusterDirectory cluster;
  private final StatusBoard board;

  public DirectoryLocator(String self, ClusterDirectory cluster, StatusBoard board) {
    this.self = self;
    this.cluster = cluster;
    this.board = board;
  }

  @Override
  public Optional<String> groupOf(int slot) {
    return cluster.groupOfSlot(slot).map(GroupRecord::name);
  }

  @Override
  public Optional<String> groupOf(RoutingKey key) {
    return cluster.groupOf(key).map(GroupRecord::name);
  }

  @Override
  public int ruleEpoch() {
    return cluster.map().map(map -> map.sharding().ruleChange().slotEpoch()).orElse(0);
  }

  @Override
  public boolean isRuleChanging() {
    return cluster.isRuleChanging() && cluster.map().isPresent();
  }

  @Override
  public void together(String command, SlotSpan span) {
    cluster.crossings().count(command, span);
  }

  @Override
  public int slotEpoch() {
    return cluster.slotEpoch();
  }

  @Override
  public int slotEpochOf(String group) {
    return cluster.slotEpochOf(group);
  }

  @Override
  public void moved(String group, int slotEpoch) {
    cluster.moved(group, slotEpoch);
  }

  @Override
  public Optional<String> leaderOf(String group) {
    return board.leaderOf(group);
  }

  @Override
  public boolean hears(String node) {
    return board.mayBeUp(node);
  }

  @Override
  public List<String> hostsOf(String group) {
    return cluster.routingMap().stream()
        .flatMap(map ->
            map.group(group).stream()
                .flatMap(record ->
                    Stream.concat(
                        record.voters().stream(),
                        record.learners().stream().filter(node -> !map.isStandby(node)))))
        .toList();
  }

  @Override
  public Optional<NodeAddress> raftAddressOf(String node) {
    return cluster.node(node).map(NodeRecord::raft);
  }

  @Override
  public String self() {
    return self;
  }
}
