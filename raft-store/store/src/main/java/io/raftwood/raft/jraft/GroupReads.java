package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Durations;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.apply.ChangeSource;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.queue.LeaderLease;
import io.raftwood.raft.queue.ReadIndexQueue;
import io.raftwood.raft.queue.ReadTime;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.TabletClosedException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.rocksdb.RocksDBException;

/** The read path of one replica: lease, read-index and local reads. Thread-safe, never blocks. */
final class GroupReads {
  private static final Duration RENEWAL_TIME = Duration.ofSeconds(1);
  private static final byte[] NO_CONTEXT = new byte[0];

  private final ReplicaSpec spec;
  private final ReplicaState state;
  private final ReplicaRole role;
  private final ReplicaNode node;
  private final Filling filling;
  private final LeaderLease lease;
  private final ReadTime time;
  private final ReadIndexQueue readIndexes;
  private final ColdQueries queries;
  private final Durations readIndexTimes = new Durations();
  private final AtomicBoolean renewing = new AtomicBoolean();

  private final AtomicReference<Told> told =
      new AtomicReference<>(new Told(System.nanoTime(), QueryClock.UNKNOWN));

  /** The leader's clock as it came with the read index that began at {@code startNanos}. */
  private record Told(long startNanos, long millis) {
    /** Read indexes overlap, and a read must not get a clock from before its own. */
    Told orLater(Told other) {
      return other.startNanos - startNanos >= 0 ? other : this;
    }
  }

  /** {@code queue} makes the queue for the read indexes of a source. */
  GroupReads(
      ReplicaSpec spec,
      ReplicaState state,
      ReplicaRole role,
      JRaftNodeHandle handle,
      LeaderLease lease,
      ReadTime time,
      Function<ReadIndexQueue.Source, ReadIndexQueue> queue) {
    this.spec = spec;
    this.state = state;
    this.role = role;
    this.node = handle.node();
    this.filling = handle.filling();
    this.lease = lease;
    this.time = time;
    queries = new ColdQueries(state.disk(), new QueryMemory(state.memory()));
    readIndexes = queue.apply(this::startReadIndex);
    node.tells(this::clockForFollowers);
  }

  /**
   * Reads the applied state, and labels the result with {@code consistency}. A replica that has not
   * been filled shows only the cluster map and the users, which nodes need to find a leader.
   */
  CompletableFuture<QueryResult> local(
      Query query, ReadConsistency consistency, Deadline deadline, Executor executor) {
    if (!filling.isDone() && role.leaderTerm() < 0 && query.family() != Family.CLUSTER.id()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException(spec.group() + ": this replica has not been filled yet"));
    }
    return reply(query, consistency, QueryClock.APPLIED_ONLY, deadline, executor);
  }

  /** Finds out whether a replica that began empty has caught up. Called now and then. */
  void fill() {
    if (filling.isDone()) {
      return;
    }
    if (role.leaderTerm() >= 0) {
      filling.end();
    } else if (node.knownLeader().filter(peer -> !peer.isEmpty()).isPresent()) {
      filling.ask(() -> readIndex(Deadline.after(RENEWAL_TIME)));
    }
  }

  /** Reads under the lease of {@code term} if it holds, else like {@link #linearizable}. */
  CompletableFuture<QueryResult> byLease(
      Query query, long term, Deadline deadline, Executor executor) {
    return usesLease(term)
        ? current(query, ReadConsistency.LEASE, deadline, executor)
        : linearizable(query, deadline, executor);
  }

  /** See {@link JRaftGroup#queryByLease}. */
  <T> Optional<T> byLease(Function<QueryContext, T> reader) {
    try {
      return usesLease(role.leaderTerm())
          ? queries.tryRun(() -> state.query(reader, time)).flatMap(result -> result)
          : Optional.empty();
    } catch (TabletClosedException | StorageException e) {
      return Optional.empty();
    }
  }

  /** Reads once a new read index is applied. */
  CompletableFuture<QueryResult> linearizable(Query query, Deadline deadline, Executor executor) {
    return readIndex(deadline)
        .thenComposeAsync(
            applied ->
                role.leaderTerm() >= 0
                    ? current(query, ReadConsistency.LINEARIZABLE, deadline, executor)
                    : reply(
                        query,
                        ReadConsistency.LINEARIZABLE,
                        () -> told.get().millis(),
                        deadline,
                        executor),
            executor);
  }

  /** See {@link ChangeSource#queryMoment}. */
  CompletableFuture<ChangeSource.Moment> moment(Query query) {
    return queries.unmetered(() -> {
      try {
        return state.queryMoment(query);
      } catch (TabletClosedException e) {
        throw new GroupUnavailableException(spec.group() + ": stopped");
      }
    });
  }

  /** Completes once a read index that is asked for now is applied here. */
  CompletableFuture<Void> readIndex(Deadline deadline) {
    return readIndexes.join(deadline);
  }

  /**
   * Reads on the leader. An outdated result cannot be corrected, only recomputed once replicated
   * time has advanced: an entry in flight may still extend the record's expiry.
   */
  private CompletableFuture<QueryResult> current(
      Query query, ReadConsistency consistency, Deadline deadline, Executor executor) {
    return reply(query, consistency, time, deadline, executor)
        .thenCompose(first ->
            first.consistency() == consistency
                ? CompletableFuture.completedFuture(first)
                : time.advance(deadline)
                    .thenComposeAsync(
                        moved -> local(query, consistency, deadline, executor), executor));
  }

  /**
   * A query that waits for memory or the disk needs no new lease or read index: it reads a later
   * state, which has only entries that were committed meanwhile.
   */
  private CompletableFuture<QueryResult> reply(
      Query query,
      ReadConsistency consistency,
      LongSupplier leaderMillis,
      Deadline deadline,
      Executor executor) {
    return queries.run(() -> read(query, consistency, leaderMillis), deadline, executor);
  }

  private CompletableFuture<QueryResult> read(
      Query query, ReadConsistency consistency, LongSupplier leaderMillis) {
    try {
      return CompletableFuture.completedFuture(state.query(query, consistency, leaderMillis));
    } catch (TabletClosedException e) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException(spec.group() + ": stopped"));
    } catch (ReplicationException e) {
      return CompletableFuture.failedFuture(e);
    } catch (StorageException e) {
      damaged(spec, e);
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Raises a fault on a RocksDB error: such a replica must neither serve reads nor lead. */
  static void damaged(ReplicaSpec spec, RuntimeException failure) {
    if (failure.getCause() instanceof RocksDBException) {
      spec.faults().fault(spec.group() + ": its tablet cannot be read", failure);
    }
  }

  private OptionalLong clockForFollowers() {
    return role.leaderTerm() >= 0 ? OptionalLong.of(time.getAsLong()) : OptionalLong.empty();
  }

  /** Whether a read may be served under the lease now; if so, the lease is kept alive. */
  private boolean usesLease(long term) {
    boolean holds = lease.holds(term) && hasAppliedWhatFollowersMay();
    if (holds) {
      renewLease(term);
    }
    return holds;
  }

  /**
   * A follower may apply an entry before the leader does, and show it to a linearizable read; after
   * that no lease read may be without it. None can before it was told that the entry is committed.
   */
  private boolean hasAppliedWhatFollowersMay() {
    long committed = node.toldCommitted();
    return state.applied().index() >= committed || node.getLastAppliedLogIndex() >= committed;
  }

  private void renewLease(long term) {
    if (lease.wantsRenewal(term) && renewing.compareAndSet(false, true)) {
      readIndex(Deadline.after(RENEWAL_TIME)).whenComplete((done, failure) -> renewing.set(false));
    }
  }

  /**
   * A read index grants the lease if this replica led in one term from its start to its end. The
   * role is told on the apply thread and may lag behind JRaft's own state; it is still right at the
   * end: a read index confirmed by the leader of a later term is complete only once an entry of
   * that term is applied here, and the end of our leadership was queued on the apply thread before
   * it.
   */
  private CompletableFuture<Void> startReadIndex() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    long term = role.leaderTerm();
    long startNanos = System.nanoTime();
    LongSupplier clock = node.nextToldClock();
    ReadIndexClosure closure =
        new ReadIndexClosure(-1) {
          @Override
          public void run(Status status, long index, byte[] context) {
            if (!status.isOk()) {
              done.completeExceptionally(
                  new GroupUnavailableException(spec.group() + ": " + status.getErrorMsg()));
              return;
            }
            filling.end();
            readIndexTimes.add(System.nanoTime() - startNanos);
            if (term >= 0 && role.leaderTerm() == term) {
              lease.granted(term, startNanos);
            }
            told.accumulateAndGet(new Told(startNanos, clock.getAsLong()), Told::orLater);
            done.complete(null);
          }
        };
    try {
      node.readIndex(NO_CONTEXT, closure);
    } catch (RuntimeException e) {
      done.completeExceptionally(
          new GroupUnavailableException(spec.group() + ": " + e.getMessage()));
    }
    return done;
  }

  /** How long read indexes took that were confirmed. */
  Durations readIndexTimes() {
    return readIndexTimes;
  }

  /** Fails reads whose deadline has passed. Called now and then. */
  void tick() {
    node.knownLeader()
        .filter(peer -> !peer.isEmpty())
        .ifPresent(peer -> readIndexes.follow(peer.toString()));
    readIndexes.tick();
    fill();
    queries.tick();
    time.tick();
  }

  /** Fails every read in flight, and all later ones that would wait. */
  void close() {
    readIndexes.close();
    time.close();
  }
}
