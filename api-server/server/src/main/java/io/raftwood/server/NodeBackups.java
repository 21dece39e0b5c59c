package io.raftwood.server;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.backup.BackupViews;
import io.raftwood.backup.WriteHolds;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.redis.machine.UndeliveredElements;
import io.raftwood.server.replica.GroupMachines;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageSnapshot;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** The views that backups read on this node, from its own replicas, and their metrics. */
record NodeBackups(ReplicaHost replicas, ClusterDirectory cluster)
    implements BackupViews.Source, WriteHolds.Replicas {
  private static final int ID_BYTES = 16;

  /** Creates the views of the replicas. */
  BackupViews views(PrometheusRegistry registry) {
    SecureRandom random = new SecureRandom();
    BackupViews views =
        new BackupViews(this, GroupMachines.ARCHIVES, () -> id(random), System::nanoTime);
    GaugeWithCallback.builder()
        .name("raftwood_backup_views")
        .help("Snapshots open on this node for backups.")
        .callback(callback -> callback.call(views.open()))
        .register(registry);
    CounterWithCallback.builder()
        .name("raftwood_backup_bytes_total")
        .help("Bytes of records and trees read here by backups and exports.")
        .callback(callback -> callback.call(views.bytesRead()))
        .register(registry);

    return views;
  }

  /** Holds writes on followers too: one may become the leader meanwhile. */
  @Override
  public Map<String, CompletableFuture<Long>> holdWrites(CompletableFuture<Void> end) {
    return cluster.map().stream()
        .flatMap(map -> map.dataGroups().stream())
        .flatMap(group -> replicas.replica(group.name()).stream())
        .collect(Collectors.toMap(JRaftGroup::group, replica -> replica.holdWrites(end)));
  }

  @Override
  public SlotRange slotsOf(String group) {
    return cluster
        .map()
        .flatMap(map -> map.group(group))
        .map(GroupRecord::slots)
        .orElse(SlotRange.ALL);
  }

  @Override
  public SlotRule rule() {
    return cluster.rule();
  }

  @Override
  public CompletableFuture<StorageSnapshot> hold(
      String group, Deadline deadline, Executor executor) {
    Optional<JRaftGroup> replica = replicas.replica(group);
    return replica.isPresent()
        ? replica.get().hold(deadline, executor).thenApplyAsync(NodeBackups::whole, executor)
        : CompletableFuture.failedFuture(
            new GroupUnavailableException("no replica of " + group + " runs here"));
  }

  static StorageSnapshot whole(StorageSnapshot stored) {
    try {
      Position at = Position.read(stored);
      return UndeliveredElements.putBack(stored, at.revision(), at.clockMillis());
    } catch (RuntimeException e) {
      stored.close();
      throw e;
    }
  }

  private static String id(SecureRandom random) {
    byte[] id = new byte[ID_BYTES];
    random.nextBytes(id);
    return HexFormat.of().formatHex(id);
  }
}
