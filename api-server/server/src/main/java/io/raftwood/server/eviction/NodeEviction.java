package io.raftwood.server.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.machine.LimitMachine;
import io.raftwood.concurrent.Daemons;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.memory.ByteBudget;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.redis.eviction.EvictionHost;
import io.raftwood.redis.eviction.Evictor;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.redis.eviction.UsageReport;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.TabletClosedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node's {@link Evictor} on its own thread, with the node's replicas and peers. */
public final class NodeEviction implements EvictionHost, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeEviction.class);
  private static final long ROUND_MILLIS = 100;

  /**
   * Without limits, the meta group's commands start rounds. A limit can also come by a snapshot.
   */
  private static final long IDLE_MILLIS = 10_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Long, since keys are chosen again after it, and both commands may then be applied. */
  private static final Duration COMMIT_TIMEOUT = Duration.ofMinutes(1);

  private final ServerConfig config;
  private final ClusterDirectory cluster;
  private final ReplicaHost replicas;
  private final JRaftRuntime runtime;
  private final LimitGate gate = new LimitGate();
  private final Evictor evictor = new Evictor(this, gate);
  private final Semaphore hurried = new Semaphore(0);
  private final AtomicReference<CompletableFuture<Void>> nextRound =
      new AtomicReference<>(new CompletableFuture<>());
  private volatile boolean closed;
  private volatile boolean idle;

  private boolean failing;

  /** To be made before {@code runtime} starts. */
  public NodeEviction(
      ServerConfig config, ClusterDirectory cluster, ReplicaHost replicas, JRaftRuntime runtime) {
    this.config = config;
    this.cluster = cluster;
    this.replicas = replicas;
    this.runtime = runtime;
    replicas.onApplied(ClusterMap.META_GROUP, this::hurry);
    runtime.serve(
        PeerMessageKind.DATABASE_USAGE,
        report -> {
          evictor.receive(report);
          if (idle) {
            hurry();
          }
          return CompletableFuture.completedFuture(Bytes.EMPTY);
        });
  }

  public LimitGate gate() {
    return gate;
  }

  Evictor evictor() {
    return evictor;
  }

  /** Starts the rounds, which take their heap from {@code memory}. */
  public void start(ByteBudget memory) {
    Daemons.start(
        "eviction",
        () -> {
          try {
            while (!closed) {
              round(memory);
              if (hurried.tryAcquire(idle ? IDLE_MILLIS : ROUND_MILLIS, TimeUnit.MILLISECONDS)) {
                hurried.drainPermits();
              }
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } finally {
            evictor.release();
          }
        });
  }

  private void round(ByteBudget memory) {
    CompletableFuture<Void> awaited = nextRound.getAndSet(new CompletableFuture<>());
    try {
      idle = false;

      idle = !evictor.round(System.nanoTime(), memory);
      failing = false;
    } catch (RuntimeException e) {
      evictor.release();
      // Contained: a round reads replicated rows, so it would crash each leader in turn.
      Throwable cause = Futures.cause(e);
      boolean stopped =
          cause instanceof TabletClosedException || cause instanceof ReplicationException;
      if (!stopped && !failing && !closed) {
        failing = true;
        LOG.error("the limits of databases are not enforced", e);
      }
    }
    awaited.complete(null);
  }

  /** Completes when this node's gate has the limits of now, or that takes too long. */
  CompletableFuture<Void> catchUp() {
    return limits(ReadConsistency.LINEARIZABLE)
        .handle((limits, failure) -> nextRound.get())
        .thenCompose(round -> {
          hurry();
          return round.copy().completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        });
  }

  @Override
  public List<Group> groups() {
    return cluster.routingMap().stream()
        .flatMap(map ->
            map.dataGroups().stream()
                .map(group ->
                    new Group(
                        group.name(),
                        group.slots(),
                        map.sharding().slotEpochOf(group.name()),
                        replicas.replica(group.name()).map(NodeEviction::replica))))
        .toList();
  }

  private static Replica replica(JRaftGroup group) {
    return new Replica(
        group.leads(),
        group.ownership(),
        group.read(rows -> rows),
        command ->
            group.propose(command, Deadline.after(COMMIT_TIMEOUT)).thenApply(Committed::result));
  }

  @Override
  public SlotRule rule() {
    return cluster.rule();
  }

  @Override
  public CompletableFuture<List<DatabaseLimit>> limits(ReadConsistency consistency) {
    return replicas
        .replica(ClusterMap.META_GROUP)
        .map(meta ->
            meta.query(
                LimitMachine.QUERY, consistency, Deadline.after(TIMEOUT), runtime.peerThreads()))
        .orElseGet(() ->
            CompletableFuture.failedFuture(
                new GroupUnavailableException("the node is not a member of a cluster yet")))
        .thenApply(reply -> LimitMachine.LIMITS.decode(reply.result()));
  }

  @Override
  public Optional<Boolean> allowsFlush() {
    return config.redis().values().get(RedisConfig.ALLOW_FLUSH);
  }

  @Override
  public void broadcast(UsageReport report) {
    Bytes message = UsageReport.LAYOUT.encode(report);
    for (NodeRecord node : cluster.nodes()) {
      if (!node.name().equals(config.node().name())) {
        var unused =
            runtime.transport().call(node.raft(), PeerMessageKind.DATABASE_USAGE, message, TIMEOUT);
      }
    }
  }

  @Override
  public void hurry() {
    hurried.release();
  }

  @Override
  public void close() {
    closed = true;
    hurry();
  }
}
