package io.raftwood.server;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.raftwood.backup.BackupStatus;
import io.raftwood.backup.BackupStatusMachine;
import io.raftwood.backup.BackupStatusStore;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.routing.RequestRouter;
import io.raftwood.storage.TabletClosedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

/** The status of scheduled backups in the meta group, and its metrics. */
record NodeBackupStatus(NodeReplication node, RequestRouter router) implements BackupStatusStore {
  @Override
  public BackupStatus local() {
    return stored()
        .orElseThrow(() -> new GroupUnavailableException("no replica of meta runs here"));
  }

  private Optional<BackupStatus> stored() {
    try {
      return node.replicas
          .replica(ClusterMap.META_GROUP)
          .map(meta -> meta.read(BackupStatusMachine::read));
    } catch (TabletClosedException e) {
      return Optional.empty();
    }
  }

  @Override
  public CompletableFuture<BackupStatus> update(Command command, Deadline deadline) {
    RequestOptions options = RequestOptions.linearizable(deadline, node.longQueries);
    return router
        .write(ClusterMap.META_GROUP, command, options)
        .thenApply(reply -> BackupStatusMachine.result(reply.value()));
  }

  void registerMetrics() {
    gauge(
        "raftwood_backup_completed_timestamp_seconds",
        "When the last scheduled backup was complete, with its upload; 0 if none was.",
        BackupStatus::completedMillis);
    gauge(
        "raftwood_backup_due_timestamp_seconds",
        "When the next scheduled backup is overdue; 0 if none is expected.",
        BackupStatus::dueMillis);
  }

  private void gauge(String name, String help, ToLongFunction<BackupStatus> millis) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .callback(callback ->
            stored().ifPresent(status -> callback.call(millis.applyAsLong(status) / 1e3)))
        .register(node.registry);
  }
}
