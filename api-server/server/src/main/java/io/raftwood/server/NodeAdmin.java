package io.raftwood.server;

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
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.placement.PlacementPlanner;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.kv.size.ClusterHoldings;
import io.raftwood.membership.check.HashCheck;
import io.raftwood.membership.check.SnapshotRequests;
import io.raftwood.membership.control.ControlLoops;
import io.raftwood.membership.growth.GrowthRequests;
import io.raftwood.membership.growth.HistoryKeepers;
import io.raftwood.membership.healing.Healer;
import io.raftwood.membership.placement.OperatorChanges;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.admin.DivergenceAlarms;
import io.raftwood.server.admin.NodeAlarms;
import io.raftwood.server.admin.ProcessControls;
import io.raftwood.server.eviction.LimitRequests;
import io.raftwood.server.eviction.NodeEviction;
import io.raftwood.server.history.NodeHistory;
import io.raftwood.server.member.ReplicaAudits;
import io.raftwood.server.route.DataGroupClient;
import io.raftwood.server.samples.RecentMetrics;
import io.raftwood.server.samples.TopExchange;
import io.raftwood.server.time.NodeTime;
import io.raftwood.top.ClusterTop;
import io.raftwood.top.RequestSampler;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The admin API of this node, served from its own replicas and the other nodes' reports. */
final class NodeAdmin implements ClusterAdmin {
  /** Told of the replicas that differ. */
  final DivergenceAlarms divergence;

  private final NodeReplication node;
  private final Healer healer;
  private final NodeReadiness readiness;
  private final ProcessControls controls;
  private final OperatorChanges changes;
  private final GrowthAdmin growth;
  private final LimitAdmin limits;
  private final TimeAdmin time;
  private final RecentMetrics recent;
  private final TopExchange top;
  private final HashCheck hashes;
  private final ReplicaAudits audits;
  private final NodeAlarms alarms;

  /** Serves the other nodes' part in operators' requests from now on. */
  NodeAdmin(
      NodeReplication node,
      ControlLoops loops,
      RequestRouter router,
      NodeReadiness readiness,
      ProcessControls controls,
      NodeEviction eviction,
      NodeHistory archives) {
    this.node = node;
    this.healer = loops.healer();
    this.readiness = readiness;
    this.controls = controls;
    String self = controls.node();
    changes = node.membership.changes();
    var keepers = new HistoryKeepers(archives.isOn(), loops.surveyor(), node.levels::level);
    node.runtime.serve(PeerMessageKind.KEEPS_HISTORY, keepers);
    growth =
        new GrowthRequests(node.cluster, loops.surveyor(), node.membership.meta(), keepers::any);
    var groups = new ReplicatedKvGroups(new DataGroupClient(router, node.cluster));
    var tables = new ClusterHoldings(groups, router, node.longQueries);
    limits = new LimitRequests(eviction, growth::census, tables, router, node.longQueries);
    time =
        new NodeTime(
            node.runtime,
            node.cluster,
            node.cache::isTurnedOff,
            node.replicas,
            node.longQueries,
            node.registry);
    recent =
        new RecentMetrics(
            self, node.runtime, node.cluster, node.board, node.replicas, node.registry);
    top =
        new TopExchange(
            self,
            new RequestSampler(System.nanoTime()),
            node.cluster::map,
            node.runtime.transport());
    node.runtime.serve(PeerMessageKind.TOP, top);
    hashes = hashCheck(router);
    audits = new ReplicaAudits(self, node.cluster, node.replicas, hashes, node.membership::later);
    divergence = new DivergenceAlarms(node.cluster, System::nanoTime, node.registry);
    alarms =
        new NodeAlarms(
            node.cluster,
            node.replicas,
            self,
            node.disks.space(),
            node.cache::expected,
            archives::alarm);
  }

  private HashCheck hashCheck(RequestRouter router) {
    return new HashCheck(
        node.cluster,
        node.cache::isTurnedOff,
        (group, id, deadline) ->
            router
                .write(group, new KernelCommand.Barrier(id).toCommand(), unattended(deadline))
                .thenApply(Replicated::appliedIndex),
        node.runtime.transport(),
        node.runtime.ticker(),
        new SecureRandom()::nextLong);
  }

  private RequestOptions unattended(Deadline deadline) {
    return RequestOptions.linearizable(deadline, node.runtime.ticker());
  }

  /** About every 500 ms, on one thread; does not block. */
  void tick() {
    recent.tick();
    readiness.tick();
    audits.tick();
  }

  @Override
  public List<Alarm> alarms() {
    List<Alarm> all = new ArrayList<>(divergence.alarms());
    all.addAll(alarms.alarms(vitals()));
    node.cluster.map().map(ZoneHealth::new).ifPresent(zones -> all.addAll(zones.alarms()));
    all.addAll(healer.alarms());
    standbys().ifPresent(standbys -> all.addAll(standbys.alarms()));
    all.addAll(time().alarms());
    all.addAll(cache().alarms());
    all.addAll(node.board.copies().alarms());
    all.addAll(node.board.disks().alarms());
    if (!TestFault.activeNames().isEmpty()) {
      all.add(new Alarm("test-faults", "defective on purpose: " + TestFault.activeNames()));
    }
    return all;
  }

  @Override
  public List<String> healing() {
    return node.cluster.map().map(healer::remarks).orElse(List.of());
  }

  @Override
  public LevelAdmin levels() {
    return node.levels.control();
  }

  @Override
  public GrowthAdmin growth() {
    return growth;
  }

  @Override
  public LimitAdmin limits() {
    return limits;
  }

  @Override
  public TimeAdmin time() {
    return time;
  }

  @Override
  public CacheAdmin cache() {
    return node.cache;
  }

  @Override
  public List<NodeSample> samples() {
    return recent.samples();
  }

  @Override
  public ClusterTop top() {
    return top;
  }

  @Override
  public Map<String, Double> moves() {
    return node.replicas.moves();
  }

  @Override
  public SyncStatus sync() {
    return node.lag;
  }

  @Override
  public Optional<ClusterMap> clusterMap() {
    return node.cluster.map();
  }

  @Override
  public List<ReplicaReport> replicas() {
    List<ReplicaReport> reports = new ArrayList<>();
    for (var replica : node.replicas.replicas()) {
      reports.add(
          new ReplicaReport(controls.node(), 0, replica.status(), replica.snapshots().progress()));
    }
    node.board.replicas().stream()
        .filter(report -> !report.node().equals(controls.node()) && listed(report.node()))
        .forEach(reports::add);
    return reports;
  }

  @Override
  public List<NodeHealth> vitals() {
    List<NodeHealth> all = new ArrayList<>(node.board.vitals());
    all.removeIf(vitals -> !listed(vitals.node()));
    Set<String> heard = all.stream().map(NodeHealth::node).collect(Collectors.toSet());
    node.cluster.nodes().stream()
        .filter(one -> one.registered() && !heard.contains(one.name()))
        .map(NodeRecord::name)
        .map(name -> new NodeHealth(name, node.board.silence(name).toMillis(), NodeStats.UNKNOWN))
        .forEach(all::add);
    return all;
  }

  @Override
  public NodeControls controls() {
    return controls;
  }

  /** Whether {@code name} is in the map: a removed node's reports stay on the board. */
  private boolean listed(String name) {
    return node.cluster.map().map(map -> map.node(name).isPresent()).orElse(true);
  }

  @Override
  public List<HealthCheck> readiness() {
    return readiness.checks();
  }

  @Override
  public CompletableFuture<List<GroupCheck>> check(JobProgress progress) {
    return hashes
        .check(progress)
        .thenApply(checks -> {
          checks.stream()
              .filter(GroupCheck::equal)
              .forEach(check -> divergence.equal(check.group(), check.index()));
          return checks;
        });
  }

  @Override
  public Users users() {
    return node.membership.meta().users();
  }

  @Override
  public CompletableFuture<ClusterResult> propose(ClusterCommand command, Deadline deadline) {
    return node.membership.meta().propose(command, deadline);
  }

  @Override
  public CompletableFuture<NodeChangeResult> change(
      NodeChange change,
      boolean force,
      Function<List<GroupPreference>, CompletableFuture<Void>> guard,
      Deadline deadline) {
    return changes.make(change, force, guard, deadline);
  }

  @Override
  public NodeChangeResult plan(NodeChange change, boolean force) {
    return changes.plan(change, force);
  }

  @Override
  public PlacementPlanner planner(ClusterMap map) {
    return changes.groups().planner(map);
  }

  @Override
  public boolean settled(String group) {
    return node.cluster.map().filter(map -> changes.groups().settled(map, group)).isPresent();
  }

  @Override
  public CompletableFuture<List<SnapshotReport>> snapshot(
      Optional<String> group, JobProgress progress) {
    return new SnapshotRequests(node.cluster, node.cache::isTurnedOff, node.runtime.transport())
        .take(group, progress);
  }
}
