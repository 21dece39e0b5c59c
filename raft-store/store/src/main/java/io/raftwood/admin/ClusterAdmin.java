package io.raftwood.admin;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.placement.PlacementPlanner;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.Deadline;
import io.raftwood.slot.SlotRule;
import io.raftwood.top.ClusterTop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The administration interface of a cluster, on any node. Thread-safe; no method blocks. */
public interface ClusterAdmin {
  /** The cluster map as this node knows it; empty before the node has joined a cluster. */
  Optional<ClusterMap> clusterMap();

  /** The state of the standbys now; empty without a cluster map. */
  default Optional<StandbyHealth> standbys() {
    return clusterMap().map(map -> new StandbyHealth(map, vitals(), System.currentTimeMillis()));
  }

  /** What this node knows of every replica of the cluster, itself included. */
  List<ReplicaReport> replicas();

  /** What this node knows of every node's process and disk, itself included. */
  List<NodeHealth> vitals();

  /** The controls that affect only this process. */
  NodeControls controls();

  /** The checks behind readiness; the node is ready when all pass. Cheap: returns at once. */
  List<HealthCheck> readiness();

  /** What this node has found that an operator must see to. Cheap: returns at once. */
  List<Alarm> alarms();

  /** A sentence for each node that is down: when it is healed, or why not. Cheap. */
  List<String> healing();

  /** The cluster's feature level. */
  LevelAdmin levels();

  /** Splitting data groups and spreading them. */
  GrowthAdmin growth();

  /** The size limits of Redis databases. */
  LimitAdmin limits();

  /** The replicated time of the groups. */
  TimeAdmin time();

  /** The state of the cache, and its reset. */
  CacheAdmin cache();

  /** The last hour of the metrics of all nodes, oldest first. */
  List<NodeSample> samples();

  /** Who and what causes the requests. */
  ClusterTop top();

  /**
   * The local groups whose records are migrating to the layout of a new feature level, each with
   * its progress from 0 to 1. Cheap: returns at once.
   */
  Map<String, Double> moves();

  /** The replication lag of the nodes. */
  SyncStatus sync();

  /**
   * Takes a state hash of every group at one log index on all its replicas and compares them.
   *
   * <p>Fails with a {@link io.raftwood.raft.failure.ReplicationException}.
   */
  CompletableFuture<List<GroupCheck>> check(JobProgress progress);

  /**
   * Takes over a backup's {@code rule}, except for the databases whose pins were chosen here. Waits
   * for that, and says why it was refused. Safe to repeat.
   *
   * @param unused the databases of which the backup does not tell whether they are to be spread
   */
  default CompletableFuture<Optional<String>> setSlotRule(
      SlotRule rule, DatabaseSet unused, Deadline deadline) {
    return new SlotRules(this).set(rule, unused, deadline);
  }

  /** The user accounts, as this node knows them. */
  Users users();

  /**
   * Changes the state of the meta group; when the future completes, this node knows of the change.
   * A refusal is a result. Applied at most once.
   *
   * <p>Fails with a {@link io.raftwood.raft.failure.ReplicationException}.
   */
  CompletableFuture<ClusterResult> propose(ClusterCommand command, Deadline deadline);

  /**
   * Changes nodes, placement or leadership. When the future completes, the change is in the cluster
   * map or is refused; executing it takes longer: see {@link #settled}.
   *
   * <p>Fails with a {@link io.raftwood.raft.failure.ReplicationException}.
   *
   * @param force whether to go on though a change of the same groups is in progress, or a group
   *     shrinks
   * @param guard gets the new voters of each plan before that is proposed; its failure is that of
   *     the change
   */
  CompletableFuture<NodeChangeResult> change(
      NodeChange change,
      boolean force,
      Function<List<GroupPreference>, CompletableFuture<Void>> guard,
      Deadline deadline);

  /**
   * What {@link #change} would return now, as far as this node can tell; nothing is changed.
   *
   * @throws io.raftwood.raft.failure.GroupUnavailableException when the node is no member of a
   *     cluster yet
   */
  NodeChangeResult plan(NodeChange change, boolean force);

  /** Plans changes of the placement on {@code map}, with the nodes that report as the live ones. */
  PlacementPlanner planner(ClusterMap map);

  /** Whether {@code group} is known to be as the cluster map wants it. Cheap: returns at once. */
  boolean settled(String group);

  /** Has every replica take a snapshot now: of {@code group}, or of all groups if it is empty. */
  CompletableFuture<List<SnapshotReport>> snapshot(Optional<String> group, JobProgress progress);
}
