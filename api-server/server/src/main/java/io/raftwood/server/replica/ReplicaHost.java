package io.raftwood.server.replica;

import io.raftwood.change.ChangeRing;
import io.raftwood.change.SharedBudget;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.kv.machine.RecordMover;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.join.LogPositions;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.placement.HostedReplica;
import io.raftwood.membership.placement.HostedReplicas;
import io.raftwood.memory.ByteBudget;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.FaultHandler;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.SplitEvent;
import io.raftwood.raft.StoredReplicaState;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftGroupSettings;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.raft.jraft.ReplicaDirectory;
import io.raftwood.raft.jraft.ReplicaSpec;
import io.raftwood.raft.jraft.Seeds;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.routing.LocalReplicas;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas that run on this node: those that the cluster map wants here. Thread-safe; starting
 * and stopping block and happen on one thread at a time.
 */
public final class ReplicaHost
    implements LocalReplicas, HostedReplicas, LogPositions, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaHost.class);

  private final JRaftRuntime runtime;
  private final JRaftGroupSettings settings;
  private final Disk disk;
  private final GroupMachines machines;
  private final ClusterDirectory cluster;
  private final ByteBudget budget;
  private final FaultHandler faults;
  private final NodeSeeds seeds;
  private final Map<String, JRaftGroup> running = new ConcurrentHashMap<>();
  private final Map<String, List<Runnable>> followers = new HashMap<>();
  private final Set<String> quarantined = new ConcurrentSkipListSet<>();
  private volatile Runnable onFirstLeadership = () -> {};

  /**
   * The storage and memory of the replicas.
   *
   * @param raft directory of their Raft state
   * @param tablets their tablets
   * @param space the free disk space of a group's replica
   * @param changeBytes memory for the newest changes of all replicas
   * @param eventBudget memory for their events
   * @param keepsHistory whether data groups archive their snapshots and log
   */
  public record Disk(
      Path raft,
      TabletStore tablets,
      Function<String, ReplicaDiskSpace> space,
      LongSupplier changeBytes,
      SharedBudget eventBudget,
      boolean keepsHistory) {}

  public ReplicaHost(
      JRaftRuntime runtime,
      JRaftGroupSettings settings,
      Disk disk,
      GroupMachines machines,
      ClusterDirectory cluster,
      ByteBudget budget,
      FaultHandler faults) {
    this.runtime = runtime;
    this.settings = settings;
    this.disk = disk;
    this.machines = machines;
    this.cluster = cluster;
    this.budget = budget;
    this.faults = faults;
    this.seeds = new NodeSeeds(disk.raft(), runtime.address(), cluster);
  }

  public GroupMachines machines() {
    return machines;
  }

  /** The seeds of groups that were split off here. */
  public NodeSeeds seeds() {
    return seeds;
  }

  @Override
  public Optional<RaftGroup> find(String group) {
    return Optional.ofNullable(running.get(group));
  }

  /** This node's replica of {@code group} with its controls, if it runs. */
  public Optional<JRaftGroup> replica(String group) {
    return Optional.ofNullable(running.get(group));
  }

  /** All replicas that run, in no particular order. */
  public Collection<JRaftGroup> replicas() {
    return Collections.unmodifiableCollection(running.values());
  }

  long snapshotBytesSent() {
    return runtime.snapshotBytesSent();
  }

  public List<ReplicaStatus> statuses() {
    return running.values().stream().map(JRaftGroup::status).toList();
  }

  /** Groups whose records are being moved, and how far each is, from 0 to 1. */
  public Map<String, Double> moves() {
    Map<String, Double> moves = new TreeMap<>();
    running.forEach((group, replica) ->
        replica.read(RecordMover::progress).ifPresent(done -> moves.put(group, done)));
    return moves;
  }

  /**
   * Starts what does not run yet, if {@code map} wants it on this node, it is stored here, or a
   * split has founded it here.
   *
   * @param joined how this node became a member
   */
  public synchronized void startWanted(ClusterMap map, JoinOutcome.Joined joined) {
    String self = joined.identity().name();
    for (GroupRecord group : map.groups()) {
      boolean data = !CacheRoster.names(group.name());
      if (data
          && !running.containsKey(group.name())
          && group.runsOn(self, directoryOf(group.name()).hasWholeReplica())
          && !awaitsSeed(map, group, self)) {
        start(group.name(), joined);
      }
    }
    List<String> seeded = seeds.stored().groups();
    // The map lists a new group only once that has a leader.
    Stream.concat(
            seeded.stream().filter(group -> !directoryOf(group).exists()),
            map
                .sharding()
                .pending()
                .map(GroupSplit::child)
                .filter(group -> directoryOf(group).hasReplica())
                .stream())
        .filter(group -> !running.containsKey(group))
        .forEach(group -> start(group, joined));
    seeded.forEach(group -> seeds.stored().delete(group, directoryOf(group)));
  }

  /**
   * Whether a replica here is about to split {@code group} off: that spares it a copy. A standby's
   * may be far behind the map.
   */
  private boolean awaitsSeed(ClusterMap map, GroupRecord group, String self) {
    boolean lags =
        map.isStandby(self)
            && map.sharding()
                .originOf(group.name())
                .filter(split ->
                    replica(split.parent())
                        .map(parent -> parent.ownership().epoch() < split.slotEpoch())
                        .orElse(true))
                .isPresent();
    boolean prepares =
        running.values().stream()
            .map(JRaftGroup::ownership)
            .anyMatch(parent -> parent.isPreparing() && parent.cut() == group.firstSlot());
    return (lags || prepares) && !directoryOf(group.name()).exists();
  }

  public synchronized void start(String group, JoinOutcome.Joined joined) {
    ClusterMap initial = joined.initialMap();
    NodeAddress self = runtime.address();
    PeerId peer = new PeerId(self.host(), self.port(), joined.identity().index());
    if (directoryOf(group).isRetiring()) {
      retire(group, directoryOf(group), disk.tablets());
    }
    // A peer that has had a replica may have voted and acknowledged entries: it never goes back to
    // a seed.
    Optional<Seeds.Origin> origin =
        Optional.of(seeds.stored())
            .filter(stored -> stored.has(group) && !directoryOf(group).exists())
            .map(stored ->
                stored.install(group, disk.tablets(), machines.machines(group), this::directoryOf));
    origin.ifPresent(seed -> SplitEvent.INSTALLED.log(seed.parent(), group));
    ReplicaSpec spec =
        new ReplicaSpec(
            group,
            initial.clusterId(),
            peer,
            directoryOf(group).wasRetired()
                ? ReplicaSpec.Founders.NONE
                : origin
                    .map(seed -> new ReplicaSpec.Founders(seed.split().founders(), List.of()))
                    .orElseGet(() -> founders(initial, group, joined)),
            directoryOf(group),
            disk.tablets(),
            machines.machines(group),
            machines.housekeepers(group),
            budget,
            group.equals(ClusterMap.META_GROUP)
                ? ReplicaDiskSpace.AMPLE
                : disk.space().apply(group),
            newRing(),
            eventBudget().newRing(),
            this::nodeName,
            faults,
            seeds);
    run(spec, group.equals(ClusterMap.META_GROUP) ? settings.resting() : settings);
    origin.ifPresent(seed -> SplitEvent.STARTED.log(seed.parent(), group));
  }

  /** Sets the short task that runs when a replica leads for the first time since its start. */
  public void onFirstLeadership(Runnable task) {
    onFirstLeadership = task;
  }

  /** A change ring for a replica that is about to start; the replicas share the budget equally. */
  public ChangeRing newRing() {
    // The meta group has no changes, so it is not counted.
    return new ChangeRing(() -> disk.changeBytes().getAsLong() / Math.max(1, running.size() - 1));
  }

  public SharedBudget eventBudget() {
    return disk.eventBudget();
  }

  /** Starts a replica, unless it is quarantined. */
  public synchronized void run(ReplicaSpec spec, JRaftGroupSettings itsSettings) {
    if (spec.directory().has(ReplicaDirectory.Mark.DIVERGED)) {
      dropHistory(spec.directory());
      quarantined.add(spec.group());
    } else {
      quarantined.remove(spec.group());
      JRaftGroup replica = new JRaftGroup(runtime, spec, itsSettings);
      running.put(spec.group(), replica);
      replica.firstLeadership().thenRun(() -> onFirstLeadership.run());
      for (Runnable task : followers.getOrDefault(spec.group(), List.of())) {
        replica.onApplied(task);
        // The replica may have applied entries already.
        task.run();
      }
    }
  }

  /**
   * Like {@link JRaftGroup#onApplied}, for each replica of {@code group} that starts from now on.
   */
  public synchronized void onApplied(String group, Runnable task) {
    followers.computeIfAbsent(group, any -> new ArrayList<>()).add(task);
  }

  /** Stops {@code replica}, which differs from the others, until it is deleted. */
  public synchronized void quarantine(JRaftGroup replica) {
    if (running.containsValue(replica)) {
      stop(replica.group());
      quarantined.add(replica.group());
      replica.directory().set(ReplicaDirectory.Mark.DIVERGED, true);
      dropHistory(replica.directory());
    }
  }

  /** A quarantined replica serves no history, and nothing would expire it. */
  private static void dropHistory(ReplicaDirectory directory) {
    try {
      directory.deleteHistory("the replica is quarantined");
    } catch (IOException e) {
      LOG.warn("cannot delete the history in {}: {}", directory.path(), e.toString());
    }
  }

  public Set<String> quarantined() {
    return Collections.unmodifiableSet(quarantined);
  }

  /** Stops the replica of {@code group}, if it runs. */
  public synchronized void stop(String group) {
    quarantined.remove(group);
    Optional.ofNullable(running.remove(group)).ifPresent(JRaftGroup::close);
  }

  /** The data groups that have left anything here, running or not. */
  public Set<String> dataGroups() {
    Set<String> groups = new TreeSet<>(running.keySet());
    groups.addAll(groupsOnDisk());
    groups.removeIf(CacheRoster::names);
    groups.removeIf(group -> !directoryOf(group).hasReplica());
    return groups;
  }

  /** Stops the replica of the data group {@code group} and deletes all of it but its vote. */
  public synchronized void retire(String group) {
    retire(group, directoryOf(group), disk.tablets());
  }

  /** Like {@link #retire(String)}, for a replica in other storage, such as the cache's. */
  public synchronized void retire(String group, ReplicaDirectory directory, TabletStore tablets) {
    LOG.info("{} is no longer placed on this node: deleting its replica", group);
    stop(group);
    directory.beginRetirement(group);
    tablets.destroy(group);
    directory.endRetirement();
  }

  @Override
  public Optional<HostedReplica> hosted(String group) {
    return replica(group).map(RunningReplica::new);
  }

  @Override
  public List<HostedReplica> hosted() {
    return running.values().stream().<HostedReplica>map(RunningReplica::new).toList();
  }

  /** The settings of the data and meta groups. */
  public JRaftGroupSettings settings() {
    return settings;
  }

  /** The node's budget for proposals. */
  public ByteBudget budget() {
    return budget;
  }

  public FaultHandler faults() {
    return faults;
  }

  /**
   * Only the incarnation that took part in the formation may found a group, and only where it was
   * meant to: a later incarnation waits until the leader adds it.
   */
  private static ReplicaSpec.Founders founders(
      ClusterMap initial, String name, JoinOutcome.Joined joined) {
    Optional<GroupRecord> group = initial.group(name);
    NodeIdentity self = joined.identity();
    boolean founder =
        initial
            .node(self.name())
            .filter(node -> node.incarnation().equals(self.incarnation()))
            .flatMap(node -> group.filter(record -> record.hostedBy(node.name())))
            .isPresent();
    return founder
        ? new ReplicaSpec.Founders(
            peers(initial, group.get().voters()), peers(initial, group.get().learners()))
        : ReplicaSpec.Founders.NONE;
  }

  private static List<PeerId> peers(ClusterMap map, List<String> names) {
    return names.stream().map(name -> map.node(name).orElseThrow().peer()).toList();
  }

  /** The name of the node behind a peer id. */
  public Optional<String> nodeName(PeerId peer) {
    // Not a stream: a follower calls this for each request that it forwards.
    for (NodeRecord node : cluster.nodes()) {
      if (node.raft().port() == peer.port() && node.raft().host().equals(peer.host())) {
        return Optional.of(node.name());
      }
    }
    return Optional.empty();
  }

  private ReplicaDirectory directoryOf(String group) {
    return new ReplicaDirectory(
        disk.raft().resolve(group), disk.keepsHistory() && !group.equals(ClusterMap.META_GROUP));
  }

  @Override
  public Map<String, Long> lastLogIndexes() {
    Map<String, Long> indexes = new TreeMap<>();
    for (String group : groupsOnDisk()) {
      indexes.put(group, directoryOf(group).lastLogIndex(group));
    }
    return indexes;
  }

  /** The stored state of the data and meta replicas here; only while no replica runs. */
  public List<StoredReplicaState> remains() {
    return groupsOnDisk().stream()
        .filter(group -> !CacheRoster.names(group))
        .flatMap(group -> directoryOf(group).remains(group).stream())
        .map(this::withState)
        .toList();
  }

  /** A power cut may have left more in the state than in the log. */
  private StoredReplicaState withState(StoredReplicaState log) {
    try (Tablet tablet = disk.tablets().open(log.group())) {
      Position state = Position.read(tablet);
      return log.reaching(state.term(), state.index());
    }
  }

  /**
   * What the meta group's map will be once all of its log here is applied; only while no replica
   * runs. Nothing of it is kept: entries that are not committed may yet be replaced.
   */
  public Optional<ClusterMap> mapToCome() {
    String meta = ClusterMap.META_GROUP;
    try (Tablet tablet = disk.tablets().open(meta)) {
      EntryApplier applier = new EntryApplier(machines.machines(meta));
      applier.load(tablet);
      StorageBatch batch = tablet.newBatch();
      directoryOf(meta)
          .read(
              meta,
              applier.position().index(),
              (index, term, entry) -> applier.apply(batch, index, term, entry));
      QueryContext context = new QueryContext(batch, applier.position().clockMillis());
      return ClusterMachine.decodeReply(
          new ClusterMachine().query(context, ClusterMachine.mapQuery().payload()));
    }
  }

  private List<String> groupsOnDisk() {
    if (!Files.isDirectory(disk.raft())) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(disk.raft())) {
      return entries
          .map(entry -> entry.getFileName().toString())
          .filter(group -> directoryOf(group).exists())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    List<JRaftGroup> all = new ArrayList<>(running.values());
    running.clear();
    all.forEach(JRaftGroup::close);
  }
}
