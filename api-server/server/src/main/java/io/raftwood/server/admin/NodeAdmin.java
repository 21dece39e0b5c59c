package io.raftwood.server.admin;

import io.raftwood.admin.Alarm;
import io.raftwood.admin.CacheAdmin;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.GroupCheck;
import io.raftwood.admin.GrowthAdmin;
import io.raftwood.admin.HealthCheck;
import io.raftwood.admin.JobProgress;
import io.raftwood.admin.LevelAdmin;
import io.raftwood.admin.LimitAdmin;
import io.raftwood.admin.NodeChange;
import io.raftwood.admin.NodeChangeResult;
import io.raftwood.admin.NodeControls;
import io.raftwood.admin.NodeHealth;
import io.raftwood.admin.NodeSample;
import io.raftwood.admin.NodeStats;
import io.raftwood.admin.ReplicaReport;
import io.raftwood.admin.SnapshotReport;
import io.raftwood.admin.SyncStatus;
import io.raftwood.admin.TimeAdmin;
import io.raftwood.admin.ZoneHealth;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.placement.PlacementPlanner;
import io.raftwood.cluster.user.Users;
import io.raftwood.membership.check.HashCheck;
import io.raftwood.membership.check.SnapshotRequests;
import io.raftwood.membership.healing.Healer;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaGroupAccess;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.OperatorChanges;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.membership.report.VoterLag;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.TestFault;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.samples.RecentMetrics;
import io.raftwood.top.ClusterTop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The admin API of this node, served from its own replicas and the other nodes' reports. */
public final class NodeAdmin implements ClusterAdmin {
  private final String self;
  private final ClusterDirectory cluster;
  private final StatusBoard board;
  private final ReplicaHost replicas;
  private final HashCheck hashes;
  private final Supplier<List<HealthCheck>> readiness;
  private final MetaGroupAccess meta;
  private final VoterLag lag;
  private final DivergenceAlarms alarms;
  private final NodeAlarms disks;
  private final LevelAdmin levels;
  private final GroupObserver groups;
  private final Operations operations;
  private final Healer healer;

  public NodeAdmin(
      String self,
      ClusterDirectory cluster,
      StatusBoard board,
      ReplicaHost replicas,
      Watches watches,
      Operations operations) {
    this.readiness = watches.readiness();
    this.hashes = watches.hashes();
    this.lag = watches.lag();
    this.alarms = watches.alarms();
    this.disks = watches.disks();
    this.levels = watches.levels();
    this.meta = watches.meta();
    this.healer = watches.healer();
    this.self = self;
    this.cluster = cluster;
    this.board = board;
    this.replicas = replicas;
    this.groups = operations.changes().groups();
    this.operations = operations;
  }

  /**
   * The services that execute operator requests.
   *
   * @param changes of nodes, placement and leadership
   * @param growth of the data groups
   * @param snapshots of replicas anywhere
   * @param controls of this process
   * @param time of the groups
   * @param cache its state, and its reset
   * @param recent the last hour of metrics
   */
  public record Operations(
      OperatorChanges changes,
      GrowthAdmin growth,
      LimitAdmin limits,
      SnapshotRequests snapshots,
      NodeControls controls,
      TimeAdmin time,
      CacheAdmin cache,
      RecentMetrics recent,
      ClusterTop top) {}

  /**
   * The node's monitors.
   *
   * @param hashes compares replicas
   * @param readiness whether the node can serve
   * @param lag the replication lag of voters
   * @param alarms for divergent replicas
   * @param disks alarms for low disk space and for nodes that are down
   * @param meta access to the meta group
   * @param levels the cluster's feature level
   * @param healer rebuilds the replicas of dead nodes
   */
  public record Watches(
      HashCheck hashes,
      Supplier<List<HealthCheck>> readiness,
      VoterLag lag,
      DivergenceAlarms alarms,
      NodeAlarms disks,
      MetaGroupAccess meta,
      LevelAdmin levels,
      Healer healer) {}

  @Override
  public List<Alarm> alarms() {
    List<Alarm> all = new ArrayList<>(alarms.alarms());
    all.addAll(disks.alarms(vitals()));
    cluster.map().map(ZoneHealth::new).ifPresent(zones -> all.addAll(zones.alarms()));
    all.addAll(healer.alarms());
    all.addAll(time().alarms());
    all.addAll(cache().alarms());
    all.addAll(board.copies().alarms());
    all.addAll(board.disks().alarms());
    if (!TestFault.activeNames().isEmpty()) {
      all.add(new Alarm("test-faults", "defective on purpose: " + TestFault.activeNames()));
    }
    return all;
  }

  @Override
  public List<String> healing() {
    return cluster.map().map(healer::remarks).orElse(List.of());
  }

  @Override
  public LevelAdmin levels() {
    return levels;
  }

  @Override
  public GrowthAdmin growth() {
    return operations.growth();
  }

  @Override
  public LimitAdmin limits() {
    return operations.limits();
  }

  @Override
  public TimeAdmin time() {
    return operations.time();
  }

  @Override
  public CacheAdmin cache() {
    return operations.cache();
  }

  @Override
  public List<NodeSample> samples() {
    return operations.recent().samples();
  }

  @Override
  public ClusterTop top() {
    return operations.top();
  }

  @Override
  public Map<String, Double> moves() {
    return replicas.moves();
  }

  @Override
  public SyncStatus sync() {
    return lag;
  }

  @Override
  public Optional<ClusterMap> clusterMap() {
    return cluster.map();
  }

  @Override
  public List<ReplicaReport> replicas() {
    List<ReplicaReport> reports = new ArrayList<>();
    for (var replica : replicas.replicas()) {
      reports.add(new ReplicaReport(self, 0, replica.status(), replica.snapshots().progress()));
    }
    board.replicas().stream()
        .filter(report -> !report.node().equals(self) && listed(report.node()))
        .forEach(reports::add);
    return reports;
  }

  @Override
  public List<NodeHealth> vitals() {
    List<NodeHealth> all = new ArrayList<>(board.vitals());
    all.removeIf(vitals -> !listed(vitals.node()));
    Set<String> heard = all.stream().map(NodeHealth::node).collect(Collectors.toSet());
    cluster.nodes().stream()
        .filter(node -> node.registered() && !heard.contains(node.name()))
        .map(NodeRecord::name)
        .map(name -> new NodeHealth(name, board.silence(name).toMillis(), NodeStats.UNKNOWN))
        .forEach(all::add);
    return all;
  }

  @Override
  public NodeControls controls() {
    return operations.controls();
  }

  /** Whether {@code node} is in the map: a removed node's reports stay on the board. */
  private boolean listed(String node) {
    return cluster.map().map(map -> map.node(node).isPresent()).orElse(true);
  }

  @Override
  public List<HealthCheck> readiness() {
    List<HealthCheck> checks = new ArrayList<>(readiness.get());
    if (cluster.isRuleExpected()) {
      checks.add(new HealthCheck("hash-tags", false, "waiting to learn whether they are on"));
    }
    if (healer.awaitsDefault()) {
      checks.add(new HealthCheck("defaults", false, "healing and JSON are about to be turned on"));
    }
    levels.obstacle().ifPresent(why -> checks.add(new HealthCheck("feature-level", false, why)));
    return checks;
  }

  @Override
  public CompletableFuture<List<GroupCheck>> check(JobProgress progress) {
    return hashes
        .check(progress)
        .thenApply(
            checks -> {
              checks.stream()
                  .filter(GroupCheck::equal)
                  .forEach(check -> alarms.equal(check.group(), check.index()));
              return checks;
            });
  }

  @Override
  public Users users() {
    return meta.users();
  }

  @Override
  public CompletableFuture<ClusterResult> propose(ClusterCommand command, Deadline deadline) {
    return meta.propose(command, deadline);
  }

  @Override
  public CompletableFuture<NodeChangeResult> change(
      NodeChange change, boolean force, Deadline deadline) {
    return operations.changes().make(change, force, deadline);
  }

  @Override
  public NodeChangeResult plan(NodeChange change, boolean force) {
    return operations.changes().plan(change, force);
  }

  @Override
  public PlacementPlanner planner(ClusterMap map) {
    return groups.planner(map);
  }

  @Override
  public boolean settled(String group) {
    return cluster.map().filter(map -> groups.settled(map, group)).isPresent();
  }

  @Override
  public CompletableFuture<List<SnapshotReport>> snapshot(
      Optional<String> group, JobProgress progress) {
    return operations.snapshots().take(group, progress);
  }
}
