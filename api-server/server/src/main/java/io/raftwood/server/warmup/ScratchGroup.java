package io.raftwood.server.warmup;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.SharedBudget;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.PinChoices;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.memory.ByteBudget;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.FaultHandler;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftGroupSettings;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.raft.jraft.ReplicaDirectory;
import io.raftwood.raft.jraft.ReplicaSpec;
import io.raftwood.raft.jraft.SplitHost;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.member.NodeLevels;
import io.raftwood.server.replica.GroupMachines;
import io.raftwood.server.replica.TreeMetrics;
import io.raftwood.server.route.DirectoryLocator;
import io.raftwood.server.route.QueryCost;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * A group in a cluster map of its own, with all its replicas in this process. The leader is its
 * only voter, so it needs no election. If the node can reach its own port, a learner gets the
 * entries through that. One thread starts and closes it.
 */
final class ScratchGroup implements AutoCloseable {
  /** No group of a cluster has this name. */
  static final String NAME = "warm-up";

  static final String LEADER = "leader";
  private static final String LEARNER = "learner";

  /** The nodes that take requests: the leader's, and one that forwards them. */
  static final List<String> NODES = List.of(LEADER, LEARNER);

  private static final IntSupplier LEVEL = () -> FeatureLevel.NEWEST;

  private static final long MIB = 1 << 20;
  private static final RocksDbSettings STORAGE = new RocksDbSettings(MIB, 4 * MIB, MIB, 1);

  /** Unlike a node's, these never delay an entry for more commands. */
  private static final JRaftGroupSettings REPLICAS =
      JRaftGroupSettings.DEFAULT.with(new ProposalSettings(2, 1, 65_536));

  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** With hash tags, like a new cluster. */
  private static final Sharding SHARDING =
      new Sharding(
          SlotRule.HASH_TAGS,
          new RuleChange(1, RuleChange.Stage.IDLE, 1, "", Optional.empty()),
          List.of(),
          Optional.empty(),
          Optional.empty(),
          PinChoices.NONE);

  final ClusterDirectory cluster = new ClusterDirectory();

  /** Its clock stands still, so one report stays fresh. */
  final StatusBoard board = new StatusBoard(() -> 0);

  final GroupMachines machines =
      new GroupMachines(new TreeMetrics(new PrometheusRegistry()), holder -> false)
          .counting(cluster.crossings(), group -> true);
  final SharedBudget eventBudget = new SharedBudget(() -> MIB);

  private final JRaftRuntime runtime;
  private final Path directory;
  private final FaultHandler faults;
  private final String id = UUID.randomUUID().toString();
  private final List<RocksDbTabletStore> tablets = new ArrayList<>();
  private final Map<String, JRaftGroup> replicas = new ConcurrentHashMap<>();

  /** Keeps its files below {@code directory}; starts nothing yet. */
  ScratchGroup(JRaftRuntime runtime, Path directory, FaultHandler faults) {
    this.runtime = runtime;
    this.directory = directory;
    this.faults = faults;
  }

  /** Starts the replicas. Blocks. */
  void start() {
    cluster.offer(map());
    List<PeerId> learners = runtime.ownPort().isPresent() ? List.of(peer(LEARNER)) : List.of();
    ReplicaSpec.Founders founders = new ReplicaSpec.Founders(List.of(peer(LEADER)), learners);
    if (!learners.isEmpty()) {
      start(LEARNER, founders);
    }
    start(LEADER, founders);
    write(new KernelCommand.RaiseLevel(FeatureLevel.NEWEST));
    write(
        new KernelCommand.AdoptRule(
            SlotRange.ALL, SHARDING.rule(), SHARDING.slotEpoch(), SHARDING.rule()));
    board.accept(new NodeReport(id, LEADER, id, 1, List.of(replicas.get(LEADER).status())));
  }

  private void write(KernelCommand command) {
    RequestOptions options =
        RequestOptions.linearizable(Deadline.after(PATIENCE), runtime.ticker());
    router(LEADER).write(NAME, command.toCommand(), options).join();
  }

  private void start(String role, ReplicaSpec.Founders founders) {
    RocksDbTabletStore store =
        new RocksDbTabletStore(directory.resolve(role + "-tablets"), STORAGE);
    tablets.add(store);
    ReplicaSpec spec =
        new ReplicaSpec(
            NAME,
            id,
            peer(role),
            founders,
            new ReplicaDirectory(directory.resolve(role)),
            store,
            machines.machines(NAME),
            List.of(),
            new ByteBudget(MIB),
            ReplicaDiskSpace.AMPLE,
            new ChangeRing(() -> MIB),
            eventBudget.newRing(),
            peer -> Optional.of(peer.equals(peer(LEADER)) ? LEADER : LEARNER),
            faults,
            SplitHost.NONE);
    replicas.put(role, new JRaftGroup(runtime, spec, REPLICAS));
  }

  private PeerId peer(String role) {
    NodeAddress address = runtime.address();
    return new PeerId(address.host(), address.port(), role.equals(LEADER) ? 0 : 1);
  }

  /** The learner's address is only a name. It is no host of the group, so nothing dials it. */
  private ClusterMap map() {
    NodeAddress here = runtime.address();
    return new ClusterMap(
            id,
            1,
            List.of(
                new NodeRecord(LEADER, here, here, id, 0, 1),
                new NodeRecord(LEARNER, here, new NodeAddress("learner.invalid", 1), id, 1, 1)),
            List.of(new GroupRecord(NAME, 0, InitialPlacement.SLOTS, List.of(LEADER), List.of())),
            CacheRoster.NONE)
        .with(SHARDING);
  }

  /** The records as each of the {@link #NODES} reaches them. */
  List<KvStore> records() {
    return NODES.stream().map(this::router).<KvStore>map(ReplicatedKvStore::new).toList();
  }

  /** The learner serves no reads: it would often wait for a heartbeat to know of a commit. */
  Optional<JRaftGroup> replicaOn(String node) {
    return node.equals(LEADER) ? Optional.ofNullable(replicas.get(LEADER)) : Optional.empty();
  }

  RequestRouter router(String node) {
    return new RequestRouter(
        new DirectoryLocator(node, cluster, board),
        group -> replicaOn(node).map(RaftGroup.class::cast),
        runtime.ownPort().orElse(runtime.transport()),
        runtime.ticker(),
        PATIENCE,
        PATIENCE,
        NodeLevels.rules(query -> !QueryCost.isLong(query), LEVEL, LEVEL));
  }

  /** The replica that forwarded requests are for, while it runs. Thread-safe. */
  Optional<RaftGroup> leader() {
    return Optional.ofNullable(replicas.get(LEADER));
  }

  /** Stops what was started; the files stay. Blocks. */
  @Override
  public void close() {
    // The leader first: it would complain of a learner that is gone.
    for (String role : NODES) {
      Optional.ofNullable(replicas.remove(role)).ifPresent(JRaftGroup::close);
    }
    tablets.forEach(RocksDbTabletStore::close);
  }
}
