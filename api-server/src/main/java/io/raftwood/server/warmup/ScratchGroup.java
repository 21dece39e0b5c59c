package io.raftwood.server.warmup;

import io.raftwood.change.ChangeRing;
import io.raftwood.change.SharedBudget;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.level.FeatureLevel;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.AdmissionBudget;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.FaultHandler;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftGroupSettings;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.raft.jraft.ReplicaDirectory;
import io.raftwood.raft.jraft.ReplicaSpec;
import io.raftwood.raft.jraft.SplitHost;
import io.raftwood.routing.GroupLocator;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.replica.GroupMachines;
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

/**
 * A group that no cluster map knows, with all its replicas in this process. The leader is its only
 * voter, so it needs no election. If the node can reach its own port, a learner gets the entries
 * through that. One thread starts and closes it.
 */
final class ScratchGroup implements AutoCloseable {
  /** No group of a cluster has this name. */
  static final String NAME = "warm-up";

  private static final String LEADER = "leader";
  private static final String LEARNER = "learner";
  private static final long MIB = 1 << 20;
  private static final RocksDbSettings STORAGE = new RocksDbSettings(MIB, 4 * MIB, MIB, 1);
  private static final Duration PATIENCE = Duration.ofSeconds(5);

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

  /**
   * Starts the replicas. Blocks.
   *
   * @return the records as the leader's node reaches them, and as another node does
   */
  List<KvStore> start() {
    List<PeerId> learners = runtime.ownPort().isPresent() ? List.of(peer(LEARNER)) : List.of();
    ReplicaSpec.Founders founders = new ReplicaSpec.Founders(List.of(peer(LEADER)), learners);
    if (!learners.isEmpty()) {
      start(LEARNER, founders);
    }
    start(LEADER, founders);
    RequestRouter leaders = router(LEADER);
    RequestOptions options =
        new RequestOptions(
            ReadConsistency.LINEARIZABLE,
            false,
            Deadline.after(PATIENCE),
            Optional.empty(),
            runtime.ticker());
    leaders
        .write(NAME, new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand(), options)
        .join();
    return List.of(new ReplicatedKvStore(leaders), new ReplicatedKvStore(router(LEARNER)));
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
            GroupMachines.ofAllFamilies(),
            List.of(),
            new AdmissionBudget(MIB),
            ReplicaDiskSpace.AMPLE,
            new ChangeRing(() -> MIB),
            new SharedBudget(MIB).newRing(),
            peer -> Optional.of(peer.equals(peer(LEADER)) ? LEADER : LEARNER),
            faults,
            SplitHost.NONE);
    replicas.put(role, new JRaftGroup(runtime, spec, JRaftGroupSettings.DEFAULT));
  }

  private PeerId peer(String role) {
    NodeAddress address = runtime.address();
    return new PeerId(address.host(), address.port(), role.equals(LEADER) ? 0 : 1);
  }

  private RequestRouter router(String role) {
    return new RequestRouter(
        new Locator(role, runtime.address()),
        // The learner serves no reads: it would often wait for a heartbeat to know of a commit.
        group -> leader().filter(replica -> role.equals(LEADER)),
        runtime.ownPort().orElse(runtime.transport()),
        runtime.ticker(),
        PATIENCE,
        PATIENCE,
        query -> true);
  }

  /** The replica that forwarded requests are for, while it runs. Thread-safe. */
  Optional<RaftGroup> leader() {
    return Optional.ofNullable(replicas.get(LEADER));
  }

  /** Stops what was started; the files stay. Blocks. */
  @Override
  public void close() {
    // The leader first: it would complain of a learner that is gone.
    for (String role : List.of(LEADER, LEARNER)) {
      Optional.ofNullable(replicas.remove(role)).ifPresent(JRaftGroup::close);
    }
    tablets.forEach(RocksDbTabletStore::close);
  }

  /** Each replica counts as a node of its own, and both are at this node's address. */
  private record Locator(String self, NodeAddress address) implements GroupLocator {
    @Override
    public Optional<String> groupOf(int slot) {
      return Optional.of(NAME);
    }

    @Override
    public Optional<String> leaderOf(String group) {
      return Optional.of(LEADER);
    }

    @Override
    public List<String> hostsOf(String group) {
      return List.of(LEADER);
    }

    @Override
    public Optional<NodeAddress> raftAddressOf(String node) {
      return Optional.of(address);
    }
  }
}
