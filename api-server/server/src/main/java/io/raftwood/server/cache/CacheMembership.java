package io.raftwood.server.cache;

import io.raftwood.admin.Alarm;
import io.raftwood.admin.CacheAdmin;
import io.raftwood.cache.machine.CacheActivity;
import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.cache.CacheOutage;
import io.raftwood.membership.cache.CacheRegistrar;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.meta.ClusterCommands;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.ReplicaRetirement;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.replica.LifecycleThread;
import io.raftwood.server.replica.NodeExits;
import io.raftwood.server.replica.NodeTasks;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.settings.StartFailedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * This node's part in the cache: its memory, registered with the meta group, and the replicas that
 * run on it.
 */
public final class CacheMembership implements CacheAdmin, AutoCloseable {
  private static final long TICK_MILLIS = 500;
  private static final long REGISTRAR_TICK_MILLIS = 100;
  private static final long SPACE_TICK_MILLIS = 250;
  private static final long RETIREMENT_TICK_MILLIS = 2_000;

  /** How long a starting node delays its readiness for a cache that has not started. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final ServerConfig config;
  private final JRaftRuntime runtime;
  private final ClusterDirectory cluster;
  private final StatusBoard board;
  private final ReplicaHost replicas;
  private final Optional<Path> root;
  private final CacheActivity activity = new CacheActivity();
  private final CacheOutage outage;
  private final NodeTasks tasks;
  private final LifecycleThread lifecycle = new LifecycleThread("cache-lifecycle");
  private volatile Optional<Deadline> patience = Optional.empty();
  private Optional<CacheMemory> memory = Optional.empty();
  private Optional<CacheReplicas> hosted = Optional.empty();

  /**
   * Finds out whether this node can take part.
   *
   * @throws StartFailedException when the configured directory cannot be used
   */
  public CacheMembership(
      ServerConfig config,
      JRaftRuntime runtime,
      ClusterDirectory cluster,
      StatusBoard board,
      ReplicaHost replicas,
      NodeExits endings) {
    this.root = CacheMemory.locate(config.cache());
    this.config = config;
    this.runtime = runtime;
    this.cluster = cluster;
    this.board = board;
    this.replicas = replicas;
    this.outage = new CacheOutage(cluster, board, System::nanoTime);
    this.tasks = new NodeTasks("cache", runtime, endings);
    tasks.every(TICK_MILLIS, outage::tick);
  }

  /** Starts the cache's tasks, if {@code outcome} says that this node is a member. */
  public JoinOutcome entered(JoinOutcome outcome) {
    if (outcome instanceof JoinOutcome.Joined joined) {
      patience = Optional.of(Deadline.after(PATIENCE));
      root.ifPresent(directory -> later(() -> begin(directory, joined)));
    }
    return outcome;
  }

  private void begin(Path directory, JoinOutcome.Joined joined) {
    CacheMemory opened = CacheMemory.open(directory, config, joined.identity());
    memory = Optional.of(opened);

    CacheReplicas mine =
        new CacheReplicas(replicas, opened, activity, config.cache().maxBytes(), this::later);
    hosted = Optional.of(mine);
    String self = joined.identity().name();
    Runnable follow = () -> cluster.map().ifPresent(map -> mine.follow(map, self));
    Runnable look =
        () -> {
          if (mine.look()) {
            follow.run();
          }
        };
    tasks.every(SPACE_TICK_MILLIS, () -> later(look));
    follow.run();
    cluster.onChange(map -> later(follow));
    later(follow);
    ReplicaRetirement retirement =
        new ReplicaRetirement(self, cluster, new GroupObserver(cluster, board), System::nanoTime);
    tasks.every(
        RETIREMENT_TICK_MILLIS,
        () -> later(() -> retirement.due(mine.groups()).forEach(mine::retire)));
    CacheRegistrar registrar =
        new CacheRegistrar(
            joined.identity(),
            cluster::map,
            opened::incarnation,
            new ClusterCommands(runtime.transport(), this::everybody),
            () -> later(mine::forget));
    // Only the start waits for it; a later incarnation is rare.
    CompletableFuture<Void> first = new CompletableFuture<>();
    tasks.every(TICK_MILLIS, registrar::tick);
    tasks.until(
        first,
        REGISTRAR_TICK_MILLIS,
        () -> {
          registrar.tick();
          if (registrar.registered()) {
            first.complete(null);
          }
        });
  }

  /** Whether the cache is about to start, so that readiness should wait for it. */
  public boolean awaited() {
    return takesPart() && patience.filter(time -> !time.passed()).isPresent();
  }

  /** Whether there should be a cache by now: it is enabled here, and has had its time to begin. */
  public boolean expected() {
    return config.cache().enabled() && patience.isPresent() && !awaited();
  }

  /** Whether {@code group} is a cache that was disabled. One that has run stays in the map. */
  public boolean isTurnedOff(String group) {
    return CacheRoster.names(group) && !config.cache().enabled() && leader().isEmpty();
  }

  /** Whether this node may hold a replica of the cache. */
  public boolean takesPart() {
    return root.isPresent();
  }

  /** The counters of cache reads on this node. */
  public CacheActivity activity() {
    return activity;
  }

  @Override
  public long epoch() {
    return outage.group().map(CacheGroup::epoch).orElse(0L);
  }

  @Override
  public Optional<String> leader() {
    return outage.leader();
  }

  @Override
  public boolean isWaived() {
    return outage.isWaived();
  }

  @Override
  public List<Alarm> alarms() {
    return config.cache().enabled() ? outage.alarms() : List.of();
  }

  @Override
  public Optional<String> resetObstacle(long epoch) {
    return outage.resetObstacle(epoch);
  }

  @Override
  public CompletableFuture<Boolean> reset(long epoch) {
    if (epoch != epoch()) {
      return CompletableFuture.completedFuture(false);
    }
    outage.waive();
    CompletableFuture<Boolean> emptied = new CompletableFuture<>();
    later(() ->
        emptied.complete(
            hosted.isPresent()
                && hosted.get().reset(cluster.map().orElseThrow(), config.node().name(), epoch)));
    return emptied;
  }

  private void later(Runnable task) {
    tasks.run(lifecycle, task);
  }

  private Map<String, NodeAddress> everybody() {
    return cluster.nodes().stream().collect(Collectors.toMap(NodeRecord::name, NodeRecord::raft));
  }

  /** Stops the background tasks; the replicas must be stopped before {@link #release}. */
  @Override
  public void close() {
    tasks.close();
    lifecycle.close();
  }

  /** Releases the cache directory for the next process; its content stays. */
  public void release() {
    memory.ifPresent(CacheMemory::close);
  }
}
