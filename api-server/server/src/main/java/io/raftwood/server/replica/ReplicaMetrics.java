package io.raftwood.server.replica;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.CopyProgress;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.ReplicaStatus.Role;
import io.raftwood.raft.jraft.JRaftGroup;
import java.util.function.IntSupplier;
import java.util.function.ToDoubleFunction;

/** Metrics of the replicas on this node, sampled at the scrape. */
public final class ReplicaMetrics {
  private final ReplicaHost replicas;

  public ReplicaMetrics(ReplicaHost replicas) {
    this.replicas = replicas;
  }

  public void register(PrometheusRegistry registry) {
    status(registry, "raft_is_leader", "1 if this replica is the leader.", s -> flag(leads(s)));
    status(
        registry, "raft_has_leader", "1 if a leader is known.", s -> flag(s.leader().isPresent()));
    status(registry, "raft_term", "The current term.", ReplicaStatus::term);
    status(registry, "raft_commit_index", "Highest committed index known.", s -> s.commitIndex());
    status(registry, "raft_applied_index", "Highest index applied.", s -> s.appliedIndex());
    status(registry, "raft_last_log_index", "Last index on disk.", s -> s.lastLogIndex());
    status(registry, "raft_snapshot_index", "Index of the last snapshot.", s -> s.snapshotIndex());
    status(
        registry,
        "store_revision",
        "The group's revision. Each command raises it; pins, restores and recoveries make it jump.",
        s -> s.revision());
    gauge(registry, "raft_pending_commands", "Commands not yet applied.", g -> g.pendingCommands());
    gauge(registry, "store_disk_bytes", "Size on disk.", g -> g.figures().diskBytes());
    gauge(
        registry,
        "store_memtable_bytes",
        "Bytes not yet flushed.",
        g -> g.figures().memtableBytes());
    gauge(registry, "store_rows", "Rows, estimated.", g -> g.figures().estimatedKeys());
    counter(
        registry,
        "contained_exceptions_total",
        "Exceptions of state machines that were contained; each is a bug.",
        g -> g.contained().count());
    registerSnapshots(registry);
    WorkingMemory memory = WorkingMemory.OF_PROCESS;
    ofMemory(registry, "slots_max", "Heavy requests that may run at once.", memory::slots);
    ofMemory(registry, "slots", "Heavy requests that run.", () -> memory.usage().slots());
    ofMemory(
        registry,
        "waiting",
        "Log entries and reads that wait for working memory.",
        () -> memory.usage().waiting());
  }

  private static void ofMemory(
      PrometheusRegistry registry, String name, String help, IntSupplier value) {
    GaugeWithCallback.builder()
        .name("raftwood_working_memory_" + name)
        .help(help)
        .callback(callback -> callback.call(value.getAsInt()))
        .register(registry);
  }

  private void registerSnapshots(PrometheusRegistry registry) {
    gauge(
        registry,
        "snapshot_copy_done_bytes",
        "Bytes received of the snapshot being copied; 0 if none.",
        g -> copy(g).doneBytes());
    gauge(
        registry,
        "snapshot_copy_left_bytes",
        "Bytes still to come of the snapshot being copied; 0 if none.",
        g -> copy(g).leftBytes());
    gauge(
        registry,
        "raft_log_retained_followers",
        "Followers for which this leader retains its log.",
        g -> g.snapshots().retainedFollowers());
    counter(
        registry,
        "snapshot_received_bytes_total",
        "Snapshot files received from leaders.",
        g -> g.snapshots().receivedBytes());
    counter(
        registry,
        "snapshot_scrubbed_bytes_total",
        "Snapshot files read again and verified.",
        g -> g.snapshots().scrubbedBytes());
    CounterWithCallback.builder()
        .name("raftwood_snapshot_sent_bytes_total")
        .help("Snapshot files sent to followers, of all groups.")
        .callback(callback -> callback.call(replicas.snapshotBytesSent()))
        .register(registry);
  }

  private static CopyProgress copy(JRaftGroup group) {
    return group.snapshots().progress().orElse(new CopyProgress(0, 0));
  }

  private void counter(
      PrometheusRegistry registry, String name, String help, ToDoubleFunction<JRaftGroup> value) {
    CounterWithCallback.builder()
        .name("raftwood_" + name)
        .help(help)
        .labelNames("group")
        .callback(callback ->
            replicas.replicas().forEach(g -> callback.call(value.applyAsDouble(g), g.group())))
        .register(registry);
  }

  private void status(
      PrometheusRegistry registry,
      String name,
      String help,
      ToDoubleFunction<ReplicaStatus> value) {
    gauge(registry, name, help, group -> value.applyAsDouble(group.status()));
  }

  private void gauge(
      PrometheusRegistry registry, String name, String help, ToDoubleFunction<JRaftGroup> value) {
    GaugeWithCallback.builder()
        .name("raftwood_" + name)
        .help(help)
        .labelNames("group")
        .callback(callback ->
            replicas
                .replicas()
                .forEach(group -> callback.call(value.applyAsDouble(group), group.group())))
        .register(registry);
  }

  private static boolean leads(ReplicaStatus status) {
    return status.role() == Role.LEADER;
  }

  private static double flag(boolean value) {
    return value ? 1 : 0;
  }
}
