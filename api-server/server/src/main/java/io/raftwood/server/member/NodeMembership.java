package io.raftwood.server.member;

import io.raftwood.admin.JobProgress;
import io.raftwood.admin.NodeStats;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.level.Feature;
import io.raftwood.membership.check.SnapshotRequests;
import io.raftwood.membership.check.SnapshotService;
import io.raftwood.membership.check.StateHashService;
import io.raftwood.membership.control.ControlLoops;
import io.raftwood.membership.healing.Testimony;
import io.raftwood.membership.join.ClusterHandshake;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.HelloRequest;
import io.raftwood.membership.join.HelloService;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.membership.join.RemovalWatch;
import io.raftwood.membership.join.SeedRules;
import io.raftwood.membership.join.StartRecorder;
import io.raftwood.membership.level.JoinLevelGuard;
import io.raftwood.membership.meta.ClusterCommandService;
import io.raftwood.membership.meta.ClusterCommands;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.ClusterMapUpdater;
import io.raftwood.membership.meta.MetaGroupAccess;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.MembershipSteps;
import io.raftwood.membership.placement.OperatorChanges;
import io.raftwood.membership.placement.PeerChangeRequests;
import io.raftwood.membership.placement.ReplicaRetirement;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.ReportSender;
import io.raftwood.membership.report.ReportService;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.PeerChanges;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.server.replica.LifecycleThread;
import io.raftwood.server.replica.NodeExits;
import io.raftwood.server.replica.NodeTasks;
import io.raftwood.server.replica.ReplicaHost;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node as a member of its cluster: the handshake, the replicas that follow the cluster map,
 * the reports, and the placement that it executes while it leads the meta group.
 */
public final class NodeMembership implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMembership.class);
  private static final long TICK_MILLIS = ControlLoops.TICK_MILLIS;
  private static final long RECORDER_TICK_MILLIS = 100;

  private static final int NONCE_BYTES = 8;
  private static final Duration SNAPSHOT_PATIENCE = Duration.ofSeconds(5);
  private static final Duration CATCH_UP_PATIENCE = Duration.ofSeconds(60);
  private static final Duration CLI_PATIENCE = Duration.ofSeconds(60);

  private final JRaftRuntime runtime;
  private final DataDirectory data;
  private final Wishes wishes;
  private final ClusterDirectory cluster;
  private final StatusBoard board;
  private final ReplicaHost replicas;
  private final NodeExits endings;
  private final MetaGroupAccess meta;
  private final LifecycleThread lifecycle = new LifecycleThread("replica-lifecycle");

  private final NodeTasks tasks;
  private volatile Supplier<NodeStats> figures = () -> NodeStats.UNKNOWN;
  private volatile boolean startRecorded;
  private volatile Optional<ReportSender> reports = Optional.empty();
  private volatile Optional<String> clusterId = Optional.empty();

  public NodeMembership(
      JRaftRuntime runtime,
      DataDirectory data,
      Wishes wishes,
      ClusterDirectory cluster,
      StatusBoard board,
      ReplicaHost replicas,
      NodeExits endings) {
    this.runtime = runtime;
    this.data = data;
    this.wishes = wishes;
    this.cluster = cluster;
    this.board = board;
    this.replicas = replicas;
    this.endings = endings;
    this.tasks = new NodeTasks("membership", runtime, endings);
    this.meta =
        new MetaGroupAccess(
            new ClusterCommands(runtime.transport(), this::everybody),
            this::clusterId,
            () -> replicas.find(ClusterMap.META_GROUP),
            cluster,
            runtime.ticker());
  }

  /**
   * The settings that concern the cluster.
   *
   * @param plan for forming a new cluster
   * @param seedsOnlyItself whether the plan of the next start names no other node
   * @param foundingWait for a call of another cluster, before this node founds one alone
   */
  public record Wishes(
      FormationPlan plan,
      BooleanSupplier seedsOnlyItself,
      Duration foundingWait,
      boolean cacheEnabled) {}

  /** Sets the source of the reports' node statistics; to be called before {@link #entered}. */
  public void figures(Supplier<NodeStats> told) {
    figures = told;
  }

  /** Executes operators' changes of nodes and placement. */
  public OperatorChanges changes() {
    return OperatorChanges.of(observer(), meta, runtime.transport(), wishes.seedsOnlyItself());
  }

  /** Executes the group changes that clients of JRaft's {@code CliService} request. */
  public PeerChanges peerChanges() {
    return new PeerChangeRequests(cluster, observer(), changes(), runtime.ticker(), CLI_PATIENCE);
  }

  /** The state of the groups, by this node's map and reports. */
  public GroupObserver observer() {
    return new GroupObserver(cluster, board, wishes.cacheEnabled());
  }

  public MetaGroupAccess meta() {
    return meta;
  }

  /**
   * Registers the services for other nodes; to be called before the runtime starts.
   *
   * @param newcomers decides who may become a member
   */
  public void serve(JoinLevelGuard newcomers) {
    runtime.serve(
        PeerMessageKind.HELLO,
        new HelloService(data, wishes.plan(), cluster, board, () -> clusterId.isPresent()));
    runtime.serve(PeerMessageKind.WARMING, board.warming());
    runtime.serve(PeerMessageKind.SLOW_DISK, board.disks());
    runtime.serve(PeerMessageKind.HEARD, Testimony.service(board));
    runtime.serve(PeerMessageKind.COPY_REPORT, board.copies());
    runtime.serve(
        PeerMessageKind.CLUSTER_COMMAND,
        new ClusterCommandService(
            this::clusterId, () -> replicas.find(ClusterMap.META_GROUP), newcomers));
    runtime.serve(
        PeerMessageKind.MEMBERSHIP_STEP, new MembershipSteps(this::clusterId, replicas::hosted));
    runtime.serve(
        PeerMessageKind.TAKE_SNAPSHOT, new SnapshotService(this::clusterId, replicas::hosted));
    runtime.serve(PeerMessageKind.STATE_HASH, new StateHashService(replicas::hosted));
  }

  private Optional<String> clusterId() {
    return clusterId;
  }

  /** Finds or founds the cluster; to be called once the runtime has started. */
  public CompletableFuture<JoinOutcome> join() {
    NodeJoining joining = new NodeJoining(runtime, data.current(), wishes);
    cluster.onChange(joining::checkSeeds);
    return joining.run(
        () ->
            new ClusterHandshake(
                data, wishes.plan(), runtime.transport(), replicas, System::nanoTime),
        new ReportService(this::clusterId, board));
  }

  /**
   * Starts the replicas of a member; completes with the same outcome once they run.
   *
   * @param periodic tasks that run twice a second from then on; they must not block
   */
  public CompletableFuture<JoinOutcome> entered(
      JoinOutcome outcome, ControlLoops loops, List<Runnable> periodic) {
    if (!(outcome instanceof JoinOutcome.Joined member)) {
      return CompletableFuture.completedFuture(outcome);
    }
    return CompletableFuture.supplyAsync(() -> enter(member, loops, periodic), lifecycle);
  }

  private JoinOutcome enter(
      JoinOutcome.Joined member, ControlLoops loops, List<Runnable> periodic) {
    NodeIdentity self = member.identity();
    LOG.info(
        "node '{}' is a member of cluster {} (index {}, start {})",
        self.name(),
        self.clusterId().orElseThrow(),
        self.index(),
        self.starts());
    member.map().ifPresent(cluster::offer);
    replicas.start(ClusterMap.META_GROUP, member);
    JRaftGroup replica = replicas.replica(ClusterMap.META_GROUP).orElseThrow();
    ClusterMapUpdater watch =
        new ClusterMapUpdater(replica, self.formation().orElseThrow(), cluster);
    watch.tick();
    cluster.offer(member.initialMap());
    cluster.onChange(map -> follow(member));
    replicas.seeds().onSeed(() -> follow(member));
    cluster.map().ifPresent(map -> replicas.startWanted(map, member));
    clusterId = self.clusterId();
    Runnable look =
        () -> {
          watch.tick();
          meta.tick();
        };
    replica.onApplied(look);
    reports = Optional.of(new ReportSender(this::report, board, this::others, runtime.transport()));
    tasks.every(TICK_MILLIS, look);
    tasks.every(
        TICK_MILLIS, () -> sendReport(Feature.NEWS_BETWEEN_NODES.isEnabledAt(replica.level())));
    CopyReportSender copies =
        new CopyReportSender(self.name(), replicas, board.copies(), runtime.transport());
    tasks.every(TICK_MILLIS, () -> copies.send(others().values()));
    SnapshotRequests snapshots = new SnapshotRequests(cluster, group -> false, runtime.transport());
    loops.start(
        tasks::every,
        new HelloRequest(self, wishes.plan()),
        group ->
            snapshots.take(
                Optional.of(group),
                cluster.primaries(),
                JobProgress.whileAdvancing(SNAPSHOT_PATIENCE)),
        () -> sendReport(false),
        retirement -> retire(retirement, member));
    RemovalWatch removal = removalWatch(self);
    tasks.every(TICK_MILLIS, removal::tick);
    runtime
        .tls()
        .ifPresent(tls -> tls.onUnlisted(epoch -> tasks.soon(() -> removal.unlisted(epoch))));
    periodic.forEach(task -> tasks.every(TICK_MILLIS, task));
    recordStart(self);
    return member;
  }

  private RemovalWatch removalWatch(NodeIdentity self) {
    return new RemovalWatch(
        self,
        cluster,
        board,
        new ClusterCommands(runtime.transport(), this::everybody),
        System::nanoTime,
        endings::removed);
  }

  private void retire(ReplicaRetirement retirement, JoinOutcome.Joined member) {
    // A replica may have waited for a seed that its parent has skipped by a snapshot.
    follow(member);
    later(() -> retirement.due(replicas.dataGroups()).forEach(replicas::retire));
  }

  /** The process ends if the cluster has seen a later start of this incarnation. */
  private void recordStart(NodeIdentity self) {
    byte[] nonce = new byte[NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    ClusterCommands commands = new ClusterCommands(runtime.transport(), this::everybody);
    StartRecorder recorder = new StartRecorder(self, commands, Bytes.wrap(nonce));
    recorder
        .outcome()
        .thenCompose(refusal ->
            refusal.isPresent() ? CompletableFuture.completedFuture(refusal) : checkSeeds(self))
        .thenAccept(refusal -> {
          refusal.ifPresent(endings::refused);
          startRecorded = true;
        });
    tasks.until(recorder.outcome(), RECORDER_TICK_MILLIS, recorder::tick);
  }

  /** A map from the log's past may have members that are gone, so this catches up first. */
  private CompletableFuture<Optional<JoinOutcome.Refused>> checkSeeds(NodeIdentity self) {
    if (wishes.plan().nodes().size() > 1 || self.starts() == 1) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return meta.catchUp(Deadline.after(CATCH_UP_PATIENCE))
        .thenApply(done -> cluster.map().flatMap(map -> SeedRules.refusal(map, self.name())));
  }

  /**
   * Whether the cluster map counts this process start. Before that, a copy of the data directory
   * made now could later be put back unnoticed, so the node does not call itself ready.
   */
  public boolean startRecorded() {
    return startRecorded;
  }

  /** Sends the other nodes a report of this node's replicas at once. */
  public void reportNow() {
    tasks.soon(() -> sendReport(false));
  }

  private void sendReport(boolean mayRest) {
    reports.ifPresent(sender -> sender.tick(mayRest));
  }

  private void follow(JoinOutcome.Joined member) {
    later(() -> cluster.map().ifPresent(map -> replicas.startWanted(map, member)));
  }

  /** Runs {@code task} on the thread of the periodic ones, without waiting for a tick. */
  public void soon(Runnable task) {
    tasks.soon(task);
  }

  /** Runs {@code task} on the thread that starts and stops replicas. */
  public void later(Runnable task) {
    tasks.run(lifecycle, task);
  }

  private NodeReport report() {
    NodeIdentity self = data.current();
    return new NodeReport(
        clusterId.orElseThrow(),
        self.name(),
        self.incarnation(),
        cluster.epoch(),
        replicas.statuses(),
        figures.get());
  }

  private Map<String, NodeAddress> others() {
    Map<String, NodeAddress> others = everybody();
    others.remove(data.current().name());
    return others;
  }

  private Map<String, NodeAddress> everybody() {
    Map<String, NodeAddress> addresses = new LinkedHashMap<>();
    for (NodeRecord node : cluster.map().orElseThrow().nodes()) {
      addresses.put(node.name(), node.raft());
    }
    return addresses;
  }

  @Override
  public void close() {
    tasks.close();
    lifecycle.close();
  }
}
