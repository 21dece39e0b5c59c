package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.Task;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.KeyListener;
import io.raftwood.concurrent.Ticks;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Durations;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupControl;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.ChangeSource;
import io.raftwood.raft.apply.CommandKinds;
import io.raftwood.raft.apply.DiskSpaceGate;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.jraft.snapshot.SnapshotRepair;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker.Cleanup;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.queue.BatchDelay;
import io.raftwood.raft.queue.ClusterClock;
import io.raftwood.raft.queue.CommandCosts;
import io.raftwood.raft.queue.EntrySink;
import io.raftwood.raft.queue.LeaderLease;
import io.raftwood.raft.queue.ProposalQueue;
import io.raftwood.raft.queue.PurgePacer;
import io.raftwood.raft.queue.ReadIndexQueue;
import io.raftwood.raft.queue.ReadTime;
import io.raftwood.raft.time.TimeKeeper;
import io.raftwood.raft.time.WallClocks;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.TabletClosedException;
import io.raftwood.storage.TabletStats;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;

/** One replica over a JRaft node. */
public final class JRaftGroup implements RaftGroup, ChangeSource, AutoCloseable {
  private static final long TICK_MILLIS = 100;

  private final ReplicaSpec spec;
  private final ReplicaState state;
  private final ReplicaRole role;
  private final ProposalQueue proposals;
  private final CommandCosts costs;
  private final DiskSpaceGate gate;
  private final GroupReads reads;
  private final BarrierHashes hashes;
  private final JRaftGroupControl control;
  private final Housekeeping housekeeping;
  private final SplitHousekeeping splits;
  private final ReplicaSnapshots snapshots;
  final StalledReplicators stalled;
  private final JRaftNodeHandle handle;
  private final ScheduledFuture<?> ticking;

  /**
   * Opens the replica's state and starts it.
   *
   * @throws IllegalStateException when JRaft cannot start it; the log says why
   */
  public JRaftGroup(JRaftRuntime runtime, ReplicaSpec spec, JRaftGroupSettings settings) {
    this.spec = spec;
    String group = spec.group();
    long electionNanos = settings.electionTimeout().toNanos();
    hashes =
        new BarrierHashes(
            runtime.background(), failure -> GroupReads.damaged(spec, failure), System::nanoTime);
    LeaderLease lease = new LeaderLease(System::nanoTime, electionNanos);
    ContainedExceptions contained = new ContainedExceptions(group, spec.directory());
    state =
        new ReplicaState(
            group,
            spec.tablets(),
            spec.machines(),
            hashes,
            spec.changes(),
            spec.events(),
            contained);
    ClusterClock clock = new ClusterClock(System::nanoTime, System::currentTimeMillis);
    clock.observe(state.applied().clockMillis());
    BatchDelay.Alarm alarm = runtime.alarm();
    GroupDistance distance = new GroupDistance(runtime.transport());
    BatchDelay delay = BatchDelay.ofAll(System::nanoTime, alarm, distance);
    proposals =
        new ProposalQueue(
            group, settings.proposals(), spec.budget(), state.memory(), clock, this::append, delay);
    WallClocks walls =
        new WallClocks(
            runtime.transport(),
            () -> Peers.fromJRaft(node().knownConfiguration().getPeers()),
            System::nanoTime);
    TimeKeeper time =
        new TimeKeeper(group, settings.timeStepMax(), state, clock, walls, proposals, this::append);
    role = new ReplicaRole(spec, state, clock, time);
    costs = new CommandCosts(new CommandKinds(spec.machines())::of, System::nanoTime);
    gate = new DiskSpaceGate(group, spec.machines(), spec.space().group());
    var hooks = new JRaftNodeHandle.Hooks(proposals::written, contained);
    handle = JRaftNodeHandle.start(runtime, spec, settings, state, role, lease, hooks);
    Duration lostAfter = settings.electionTimeout().multipliedBy(2);
    BatchDelay returning = BatchDelay.ofReturning(System::nanoTime, alarm, distance);
    reads =
        new GroupReads(
            spec,
            state,
            role,
            handle,
            lease,
            new ReadTime(group, clock, proposals, lostAfter),
            source ->
                new ReadIndexQueue(
                    group, System::nanoTime, lostAfter.toNanos(), source, returning));
    role.onApplied(reads::fill);
    control =
        new JRaftGroupControl(
            runtime, spec, handle, role, lease, proposals, settings.electionTimeout());
    Executor files = runtime.background();
    var repair =
        new SnapshotRepair(
            group, handle.snapshots(), state::tablet, spec.faults(), proposals, control, files);
    snapshots =
        new ReplicaSnapshots(spec, settings.snapshots(), handle, repair, state::tablet, files);
    PurgePacer pacer = new PurgePacer(proposals, state::purgeable, alarm);
    housekeeping = new Housekeeping(spec, settings, state, role, snapshots, contained, pacer);
    splits =
        new SplitHousekeeping(spec, state, contained, nanos -> alarm.ring(nanos, this::nextPage));
    stalled = new StalledReplicators(group, node(), runtime.background(), proposals::nudge);
    var tasks = new Maintenance(state, handle, housekeeping, splits, distance, settings.rests());
    role.onApplied(tasks::applied);
    ticking = Ticks.every(runtime.ticker(), TICK_MILLIS, () -> tick(tasks));
  }

  @Override
  public String group() {
    return spec.group();
  }

  @Override
  public boolean leads() {
    return role.leaderTerm() >= 0 && !node().givesWay();
  }

  @Override
  public Optional<String> leader() {
    Optional<PeerId> target = control.transferTarget();
    return target.isPresent() && !node().givesWay()
        ? spec.nodeName().apply(target.get())
        : role.leader(node());
  }

  @Override
  public boolean isOverloaded() {
    return (state.memory().isBusy() || proposals.isBacklogged()) && leader().isPresent();
  }

  @Override
  public boolean fillsTurn(Command command) {
    return leads() && costs.fillsTurn(command);
  }

  @Override
  public int level() {
    return state.level();
  }

  @Override
  public Ownership ownership() {
    return state.ownership();
  }

  /**
   * Whether the replica has no foreign rows, on disk either, and is prepared for its cut if there
   * is one.
   */
  public boolean isSettled() {
    return splits.hasFreed() && state.isSettled();
  }

  @Override
  public CompletableFuture<Committed> propose(Command command, Deadline deadline, Duration grace) {
    if (!leads()) {
      return CompletableFuture.failedFuture(notLeader());
    }
    if (!LevelFloor.admits(command, level())) {
      return LevelFloor.refusal(group());
    }
    Optional<DiskFullException> refusal = gate.refusal(command);
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(refusal.get());
    }
    Optional<LevelTooLowException> tooEarly = state.tooEarly(command);
    if (tooEarly.isPresent()) {
      return CompletableFuture.failedFuture(tooEarly.get());
    }
    if (command.slotEpoch() > state.ownership().epoch() && command.family() != Family.KERNEL.id()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException(
              spec.group() + ": has not reached slot epoch " + command.slotEpoch()));
    }
    return proposals.submit(command, deadline, grace, costs.estimate(command));
  }

  @Override
  public Gather gather() {
    return proposals.gather();
  }

  @Override
  public void reportKeysTo(KeyListener listener) {
    spec.events().reportKeysTo(listener);
  }

  private void append(Bytes entry, EntrySink.Outcome outcome) {
    long term = role.leaderTerm();
    if (term < 0) {
      outcome.failed(notLeader());
      return;
    }
    EntryClosure closure = new EntryClosure(spec.group(), outcome);
    Task task = new Task(ByteBuffer.wrap(entry.unsafeArray()), closure);
    task.setExpectedTerm(term);
    try {
      node().apply(task);
    } catch (RuntimeException e) {
      // Thrown only before the task was queued: the node is shutting down or its ring is full.
      // JRaft may call the closure as well; it comes too late to count.
      outcome.failed(new GroupUnavailableException(spec.group() + ": " + e.getMessage()));
    }
  }

  @Override
  public CompletableFuture<QueryResult> query(
      Query query, ReadConsistency consistency, Deadline deadline, Executor executor) {
    if (!LevelFloor.admits(query, level())) {
      if (consistency != ReadConsistency.LINEARIZABLE || leads()) {
        return LevelFloor.refusal(group());
      }
      // A follower may merely lag behind the entry that has raised its group.
      return reads
          .readIndex(deadline)
          .thenCompose(applied ->
              LevelFloor.isReached(level())
                  ? query(query, consistency, deadline, executor)
                  : LevelFloor.refusal(group()));
    }
    if (consistency == ReadConsistency.LOCAL || TestFault.STALE_READS.active()) {
      return reads.local(query, consistency, deadline, executor);
    }
    if (node().givesWay()) {
      return CompletableFuture.failedFuture(notLeader());
    }
    if (consistency == ReadConsistency.LINEARIZABLE) {
      return reads.linearizable(query, deadline, executor);
    }
    long term = role.leaderTerm();
    return term < 0
        ? CompletableFuture.failedFuture(notLeader())
        : reads.byLease(query, term, deadline, executor);
  }

  /**
   * Runs {@code reader} on the calling thread, for many short reads at once. Empty unless the lease
   * holds, it need not wait, and no record read has just expired; {@link #query} then handles the
   * cause.
   */
  public <T> Optional<T> queryByLease(Function<QueryContext, T> reader) {
    return node().givesWay() || !LevelFloor.isReached(level())
        ? Optional.empty()
        : reads.byLease(reader);
  }

  /** Runs the next page of a split's sweep. A failure recurs at the next tick, which reports it. */
  private void nextPage() {
    if (!ticking.isCancelled()) {
      splits.run(this);
    }
  }

  private void tick(Maintenance maintenance) {
    try {
      if (node().givesWay()) {
        proposals.failWaiting(notLeader());
      }
      proposals.tick();
      reads.tick();
      maintenance.tick(this);
    } catch (RuntimeException e) {
      // JRaft throws if the replica was stopped during this tick.
      if (!ticking.isCancelled()) {
        spec.faults().fault("housekeeping of " + spec.group(), e);
      }
    }
  }

  @Override
  public ReplicaStatus status() {
    long durable = handle.durableIndex();
    ReplicaNode node = node();
    Configuration configuration = node.knownConfiguration();
    ReplicaStatus.Role now = role.role(node);
    return new ReplicaStatus(
        spec.group(),
        now,
        role.leader(node()),
        role.term(),
        durable,
        Math.min(node.getLastCommittedIndex(), durable),
        node.getLastAppliedLogIndex(),
        state.applied().revision(),
        handle.snapshotIndex(),
        Peers.fromJRaft(configuration.getPeers()),
        Peers.fromJRaft(
            now == ReplicaStatus.Role.LEADER
                ? node.learnersAndOutgoing(configuration)
                : configuration.getLearners()));
  }

  public GroupControl control() {
    return control;
  }

  /** The keeper of replicated time while this replica leads. */
  public TimeKeeper time() {
    return role.time();
  }

  /** Begins to free what deletes have left on disk; does not block. */
  CompletableFuture<Void> freeSpace(Cleanup workLimit) {
    if (!leads() && control.isAtLastSnapshot()) {
      snapshots.wishForEntry();
    }
    return control.snapshot(workLimit);
  }

  public ContainedExceptions contained() {
    return housekeeping.contained();
  }

  /** Copies of snapshots to and from this replica, and its scrub. */
  public ReplicaSnapshots snapshots() {
    return snapshots;
  }

  public ReplicaDirectory directory() {
    return spec.directory();
  }

  public BarrierHashes hashes() {
    return hashes;
  }

  /** Runs {@code task} on the apply thread after entries became visible; it must be short. */
  public void onApplied(Runnable task) {
    role.onApplied(task);
  }

  /** Completes, on the apply thread, when this replica leads for the first time since its start. */
  public CompletableFuture<Void> firstLeadership() {
    return role.firstLeadership();
  }

  /**
   * The state at a read index that is asked for now: everything acknowledged before this call is in
   * it. On any voter; see {@link ReplicaState#hold} for who closes it.
   *
   * @param executor where the future completes
   */
  public CompletableFuture<StorageSnapshot> hold(Deadline deadline, Executor executor) {
    return reads
        .readIndex(deadline)
        .thenApplyAsync(
            applied -> {
              try {
                return state.hold();
              } catch (TabletClosedException e) {
                throw new GroupUnavailableException(spec.group() + ": stopped");
              }
            },
            executor);
  }

  /**
   * Proposes nothing until {@code end} completes; commands wait meanwhile.
   *
   * @return the revision here once no entry is in flight, or else at the end
   */
  public CompletableFuture<Long> holdWrites(CompletableFuture<Void> end) {
    CompletableFuture<Void> drained = proposals.pause();
    end.whenComplete((done, failure) -> proposals.resume());
    return drained.applyToEither(end, done -> state.applied().revision());
  }

  /** How long appending to the log took, the sync included. */
  public Durations logSyncs() {
    return handle.logSyncs();
  }

  /** How long read indexes took that were confirmed; reads that arrive together share one. */
  public Durations readIndexTimes() {
    return reads.readIndexTimes();
  }

  /** Runs {@code reader} on the applied rows, which may change meanwhile. */
  public <T> T read(Function<StorageView, T> reader) {
    return state.read(reader);
  }

  @Override
  public ChangeRing changes() {
    return spec.changes();
  }

  /** This replica as a source of events. */
  public ChangeSource events() {
    return showing(spec.events());
  }

  @Override
  public CompletableFuture<Moment> queryMoment(Query query) {
    return LevelFloor.admits(query, level()) ? reads.moment(query) : LevelFloor.refusal(group());
  }

  public TabletStats figures() {
    return state.tablet().figures();
  }

  /** The admission control by disk space. */
  public DiskSpaceGate gate() {
    return gate;
  }

  /** Commands that wait for the log or are in it, not yet applied. */
  public int pendingCommands() {
    return proposals.size();
  }

  private NotLeaderException notLeader() {
    return new NotLeaderException(spec.group(), leader());
  }

  ReplicaNode node() {
    return handle.node();
  }

  /** Stops the replica; hand leadership over before, with {@link GroupControl}. Blocks. */
  @Override
  public void close() {
    ticking.cancel(false);
    proposals.failWaiting(notLeader());
    snapshots.close();
    handle.stop();
    reads.close();
    state.close();
  }
}
