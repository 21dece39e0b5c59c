package io.raftwood.server.route;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.Sharding;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.routing.RequestRouter;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The client for requests to whole data groups, through the router. */
public final class DataGroupClient implements ReplicatedKvGroups.Client {
  private final RequestRouter router;
  private final ClusterDirectory cluster;

  /** Most Redis commands ask for the groups, which change only with the map. */
  private volatile Known known = new Known(Optional.empty(), List.of());

  private record Known(Optional<ClusterMap> map, List<KvGroups.Group> groups) {}

  public DataGroupClient(RequestRouter router, ClusterDirectory cluster) {
    this.router = router;
    this.cluster = cluster;
  }

  @Override
  public List<KvGroups.Group> groups() {
    Optional<ClusterMap> map = cluster.routingMap();
    Known last = known;
    if (!last.map().equals(map)) {
      last = new Known(map, map.map(DataGroupClient::groupsOf).orElse(List.of()));
      known = last;
    }
    return last.groups();
  }

  private static List<KvGroups.Group> groupsOf(ClusterMap map) {
    return map.dataGroups().stream()
        .map(group -> group(group, map.sharding()))
        .sorted(Comparator.comparingInt(group -> group.slots().from()))
        .toList();
  }

  @Override
  public SlotRule rule() {
    return cluster.rule();
  }

  @Override
  public SlotRule nextRule() {
    return cluster.nextRule();
  }

  @Override
  public int slotEpoch() {
    return cluster.slotEpoch();
  }

  private static KvGroups.Group group(GroupRecord group, Sharding sharding) {

    return new KvGroups.Group(
        group.name(),
        new SlotRange(group.firstSlot(), group.endSlot()),
        group.voters(),
        sharding.originOf(group.name()).isPresent());
  }

  @Override
  public List<String> nodes() {
    return cluster.primaries().stream().map(NodeRecord::name).toList();
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      String group, Command command, RequestOptions options) {
    return router.write(group, command, options);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      String group, Query query, RequestOptions options) {
    return router.read(group, query, options);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> readReplica(
      String node, String group, Query query, RequestOptions options) {
    return router.readReplica(node, group, query, options);
  }
}
