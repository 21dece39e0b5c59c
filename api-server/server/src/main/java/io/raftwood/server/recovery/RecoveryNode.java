package io.raftwood.server.recovery;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.change.SharedBudget;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.membership.join.StoredLocalNode;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.FaultHandler;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.StoredReplicaState;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftGroupSettings;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.recovery.RecoveryMark;
import io.raftwood.recovery.RecoveryPlan;
import io.raftwood.recovery.RecoveryRefusedException;
import io.raftwood.recovery.RecoveryStep;
import io.raftwood.recovery.Survivor;
import io.raftwood.recovery.SurvivorState;
import io.raftwood.server.NodeTls;
import io.raftwood.server.ServerNode;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.replica.GroupMachines;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.replica.TreeMetrics;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.server.settings.StartFailedException;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import io.raftwood.tls.TlsIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A surviving node during a recovery: its Raft port is open, it serves no data, and a replica runs
 * only while its group is being recovered here. For one thread.
 */
final class RecoveryNode implements Survivor, AutoCloseable {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);

  private final DataDirectory data;
  private final RocksDbTabletStore tablets;
  private final JRaftRuntime runtime;
  private final ReplicaHost replicas;
  private final GroupMachines machines =
      new GroupMachines(new TreeMetrics(new PrometheusRegistry()), holder -> false);
  private final StoredSplits splits;
  private final SurvivorState facts;
  private final ClusterDirectory known = new ClusterDirectory();

  /**
   * Opens the storage of a stopped member.
   *
   * @throws RecoveryRefusedException when it belongs to no cluster, or the port cannot be used
   * @throws io.raftwood.membership.join.DataDirectoryException when it is in use
   */
  RecoveryNode(ServerConfig config, DataDirectory data, FaultHandler faults) {
    this.data = data;
    if (!data.current().formed()) {
      throw new RecoveryRefusedException(data.path() + " belongs to no cluster");
    }
    Optional<TlsIdentity> identity = identity(config);
    tablets =
        new RocksDbTabletStore(
            data.path().resolve(ServerNode.TABLETS), ConfigTranslation.storage(config.storage()));
    runtime =
        new JRaftRuntime(
            ConfigTranslation.address(config.raft().endpoint()),
            NodeTls.of(config, identity, known, data));
    replicas =
        new ReplicaHost(
            runtime,
            quick(ConfigTranslation.groups(config.raft(), config.storage())),
            new ReplicaHost.Disk(
                data.path().resolve(ServerNode.RAFT),
                tablets,
                group -> ReplicaDiskSpace.AMPLE,
                () -> 0,
                new SharedBudget(() -> 0),
                false),
            machines,
            new ClusterDirectory(),
            new ByteBudget(config.raft().queueBytesMax()),
            faults);
    replicas.seeds().beginRecovery();
    splits =
        new StoredSplits(data.path().resolve(ServerNode.RAFT), tablets, replicas.seeds().stored());
    FormationPlan seeds = ConfigTranslation.plan(config);
    facts = look(seeds.node(data.current().name()).orElseThrow());
    facts
        .map()
        .map(map -> facts.http().isPresent() ? moved(map, seeds) : map)
        .ifPresent(known::offer);
    runtime.identify(new StoredLocalNode(data, known));
    try {
      runtime.start();
    } catch (IllegalStateException e) {
      throw new RecoveryRefusedException(e.getMessage());
    }
  }

  private static Optional<TlsIdentity> identity(ServerConfig config) {
    try {
      return ConfigTranslation.identity(config.tls());
    } catch (StartFailedException e) {
      throw new RecoveryRefusedException(e.getMessage());
    }
  }

  private static JRaftGroupSettings quick(JRaftGroupSettings configured) {
    return new JRaftGroupSettings(
        ELECTION_TIMEOUT,
        configured.snapshotInterval(),
        configured.snapshotLogMargin(),
        configured.snapshotLogBytes(),
        configured.catchUpMargin(),
        configured.flushInterval(),
        configured.proposals(),
        // One survivor's clock must not decide: the voters step time when the group serves again.
        Optional.empty(),
        configured.snapshots(),
        false);
  }

  /** A node that has moved looks for the others where its configuration has them. */
  private static ClusterMap moved(ClusterMap map, FormationPlan seeds) {
    List<NodeRecord> nodes =
        map.nodes().stream()
            .map(node ->
                seeds
                    .node(node.name())
                    .map(seed -> node.withAddresses(seed.http(), seed.raft()))
                    .orElse(node))
            .toList();
    return map.with(nodes, map.groups());
  }

  /** The other nodes of the cluster, at the addresses where they are to be asked. */
  List<NodeRecord> others() {
    return known.nodes().stream().filter(node -> !node.name().equals(facts.node())).toList();
  }

  private SurvivorState look(FormationPlan.Node configured) {
    NodeIdentity self = data.current();
    var address = runtime.address();
    List<StoredReplicaState> remains = replicas.remains();
    Optional<ClusterMap> map = replicas.mapToCome();
    ClusterMap formed = InitialPlacement.of(self.formation().orElseThrow());
    // After an earlier move, the map here may still be the one from before it.
    boolean listed =
        configured.isListedIn(map.orElse(formed))
            && (formed.node(self.name()).isEmpty() || configured.isListedIn(formed));
    return new SurvivorState(
        self.name(),
        self.incarnation(),
        new PeerId(address.host(), address.port(), self.index()),
        self.formation().orElseThrow(),
        map,
        splits.withSeeds(remains),
        splits.slots(remains),
        listed ? Optional.empty() : Optional.of(configured.http()),
        map.filter(this::tellsMoments).isPresent()
            ? remains.stream().map(this::moment).toList()
            : List.of());
  }

  /** Time is logged each second only for standbys, and an interrupted recovery has advanced it. */
  private boolean tellsMoments(ClusterMap map) {
    return !map.standbys().isEmpty()
        && data.current().clusterId().equals(Optional.of(map.clusterId()))
        && !new RecoveryMark(data.path()).exists();
  }

  /** The log may go further, but with entries of a leader that was deposed. */
  private SurvivorState.Moment moment(StoredReplicaState replica) {
    try (Tablet tablet = tablets.open(replica.group())) {
      return new SurvivorState.Moment(replica.group(), Position.read(tablet).clockMillis());
    }
  }

  /** Messages to and from the other survivors. */
  JRaftRuntime runtime() {
    return runtime;
  }

  @Override
  public SurvivorState facts() {
    return facts;
  }

  @Override
  public String execute(RecoveryStep step, RecoveryPlan plan) {
    return switch (step.kind()) {
      case ADOPT -> adopt(plan);
      case LEAD, LEAD_WITH_LOG -> lead(step, plan);
      case DISCARD -> discard(step.group(), plan);
      case FINISH -> {
        new RecoveryMark(data.path()).clear();
        yield "done; start it as usual";
      }
    };
  }

  private String adopt(RecoveryPlan plan) {
    NodeIdentity self = data.current();
    if (plan.formation().member(self.name()).isEmpty()) {
      throw new RecoveryRefusedException("the plan does not name node '" + self.name() + "'");
    }
    data.raise(FeatureLevel.OLDEST_SERVED);
    self.clusterId().filter(former -> !hasAdopted(plan)).ifPresent(data::succeed);
    data.save(self.formed(plan.formation(), self.index()));
    return "belongs to cluster " + plan.formation().clusterId();
  }

  private boolean hasAdopted(RecoveryPlan plan) {
    return data.current().clusterId().equals(Optional.of(plan.formation().clusterId()));
  }

  private String discard(String group, RecoveryPlan plan) {
    if (!plan.discarded().contains(new RecoveryPlan.Replica(group, facts.node()))
        || !hasAdopted(plan)) {
      throw new RecoveryRefusedException(
          "nobody planned that " + facts.node() + " deletes " + group);
    }
    splits.seeds().discard(group);
    if (replicas.dataGroups().contains(group)) {
      replicas.retire(group);
    }
    return group + " is deleted on this node";
  }

  private String lead(RecoveryStep step, RecoveryPlan plan) {
    String group = step.group();
    if (!plan.isChosen(group, facts.node()) || !hasAdopted(plan)) {
      throw new RecoveryRefusedException("nobody planned that " + facts.node() + " leads " + group);
    }
    splits.requireData(group);
    new RecoveryMark(data.path()).set();
    replicas.start(group, new JoinOutcome.Joined(data.current(), Optional.empty()));
    try {
      JRaftGroup replica = replicas.replica(group).orElseThrow();
      new SoleVoter(replica, facts.peer(), machines.machines(group))
          .recover(plan, step.kind() == RecoveryStep.Kind.LEAD_WITH_LOG);
      splits.seeds().groups().stream()
          .filter(child ->
              splits.seeds().origin(child).parent().equals(group)
                  && !plan.isChosen(child, facts.node()))
          .forEach(splits.seeds()::discard);
      ReplicaStatus status = replica.status();
      return group
          + " is recovered on this node in term "
          + status.term()
          + ", applied to "
          + status.appliedIndex()
          + ", revision "
          + status.revision();
    } finally {
      replicas.stop(group);
    }
  }

  @Override
  public void close() {
    replicas.close();
    runtime.close();
    tablets.close();
  }
}
