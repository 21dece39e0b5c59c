package io.raftwood.server.route;

import io.raftwood.backup.ReplicatedRestoreStore;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.kv.KvGroups;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.Command;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.routing.RequestRouter;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The client through which restores write to the data groups. */
public record RestoreGroupClient(RequestRouter router, ClusterDirectory cluster)
    implements ReplicatedRestoreStore.Client {
  @Override
  public List<String> groups() {
    return new DataGroupClient(router, cluster)
        .groups().stream().map(KvGroups.Group::name).toList();
  }

  @Override
  public int slotEpoch() {
    return cluster.slotEpoch();
  }

  @Override
  public int ruleEpoch() {
    return router.locator().ruleEpoch();
  }

  @Override
  public String groupOf(RoutingKey key) {
    return cluster
        .groupOf(key)
        .map(GroupRecord::name)
        .orElseThrow(() -> new GroupUnavailableException(SlotRule.CHANGING));
  }

  @Override
  public CompletableFuture<Bytes> write(String group, Command command, RequestOptions options) {
    return router.write(group, command, options).thenApply(Replicated::value);
  }
}
