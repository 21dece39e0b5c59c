package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.raftwood.bytes.Bytes;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.GroupControl;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.jraft.request.ElectionGuard;
import io.raftwood.raft.jraft.request.TransferAnnouncement;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker.Cleanup;
import io.raftwood.raft.queue.LeaderLease;
import io.raftwood.raft.queue.ProposalQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Configuration and leadership changes over JRaft's own operations. */
final class JRaftGroupControl implements GroupControl {
  private static final Duration ANNOUNCEMENT_TIME = Duration.ofMillis(500);
  private static final long POLL_MILLIS = 20;

  private final JRaftRuntime runtime;
  private final ReplicaSpec spec;
  private final JRaftNodeHandle handle;
  private final ReplicaRole role;
  private final LeaderLease lease;
  private final ProposalQueue proposals;
  private final Duration drainTime;
  private final CatchUp catchUp;
  private volatile Transfer transfer = new Transfer(-1, null);

  /**
   * @param drainTime how long a hand-over waits for the entries in flight before it is given up
   */
  JRaftGroupControl(
      JRaftRuntime runtime,
      ReplicaSpec spec,
      JRaftNodeHandle handle,
      ReplicaRole role,
      LeaderLease lease,
      ProposalQueue proposals,
      Duration drainTime) {
    this.runtime = runtime;
    this.spec = spec;
    this.handle = handle;
    this.role = role;
    this.lease = lease;
    this.proposals = proposals;
    this.drainTime = drainTime;
    catchUp =
        new CatchUp(spec.group(), new Leading(), drainTime, System::nanoTime, this::inAMoment);
  }

  /** A hand-over that began in {@code term}. */
  private record Transfer(long term, PeerId target) {}

  /** The target of a leadership transfer that is in progress in the current term. */
  Optional<PeerId> transferTarget() {
    Transfer now = transfer;
    return now.term == role.term() ? Optional.ofNullable(now.target) : Optional.empty();
  }

  @Override
  public List<PeerId> aliveFollowers() {
    try {
      List<PeerId> alive = new ArrayList<>(Peers.fromJRaft(handle.node().listAlivePeers()));
      alive.remove(spec.self());
      return alive;
    } catch (IllegalStateException e) {
      return List.of(); // JRaft's way to say that this replica does not lead
    }
  }

  @Override
  public CompletableFuture<Void> addLearner(PeerId peer) {
    return change(done -> node().addLearners(List.of(Peers.toJRaft(peer)), done));
  }

  @Override
  public CompletableFuture<Void> removeLearner(PeerId peer) {
    return change(done -> node().removeLearners(List.of(Peers.toJRaft(peer)), done));
  }

  /**
   * JRaft counts a new voter as caught up by the number of entries that it lacks, an empty one in a
   * young group too; so it has to catch up as a learner. JRaft's replicator of a learner must end
   * before one of a voter begins.
   */
  @Override
  public CompletableFuture<Void> changeVoters(List<PeerId> voters) {
    List<PeerId> promoted = new ArrayList<>(voters);
    promoted.removeAll(Peers.fromJRaft(node().getCurrentConf().getPeers()));
    CompletableFuture<Void> ready = CompletableFuture.completedFuture(null);
    for (PeerId peer : promoted) {
      ready = ready.thenCompose(done -> learned(peer));
    }
    for (PeerId peer : promoted) {
      ready = ready.thenCompose(done -> removeLearner(peer));
    }
    return ready.thenCompose(
        done -> nudged(change(closure -> node().changePeers(withLearners(voters), closure))));
  }

  private final class Leading implements CatchUp.Leader {
    @Override
    public boolean leads() {
      return role.leaderTerm() >= 0;
    }

    @Override
    public long lastIndex() {
      return handle.durableIndex();
    }

    @Override
    public boolean has(PeerId learner, long index) {
      return handle.node().has(Peers.toJRaft(learner), index);
    }
  }

  /** Runs {@code task} after a short delay on JRaft's closure threads, which may block. */
  private void inAMoment(Runnable task) {
    var unused =
        runtime
            .ticker()
            .schedule(
                () -> ThreadPoolsFactory.runInThread(JRaftNodeHandle.groupId(spec), task),
                POLL_MILLIS,
                TimeUnit.MILLISECONDS);
  }

  private CompletableFuture<Void> learned(PeerId peer) {
    CompletableFuture<Void> follows =
        learners().contains(peer) ? CompletableFuture.completedFuture(null) : addLearner(peer);
    return follows.thenCompose(done -> catchUp.of(peer));
  }

  /**
   * Proposes no-op entries until {@code change} completes. JRaft notices that a new voter has
   * caught up when that replies to an append. The first reply may come before JRaft waits for it;
   * in an idle group there is no other, and the change would never end.
   */
  private CompletableFuture<Void> nudged(CompletableFuture<Void> change) {
    long period = drainTime.toMillis() / 2;
    ScheduledFuture<?> nudges =
        runtime.ticker().scheduleWithFixedDelay(this::nudge, period, period, TimeUnit.MILLISECONDS);
    return change.whenComplete((done, failure) -> nudges.cancel(false));
  }

  private void nudge() {
    if (role.leaderTerm() >= 0) {
      // A failure shows in the configuration change that waits for this entry.
      var unused = proposals.submit(KernelCommand.Raise.NOTHING, Deadline.after(drainTime));
    }
  }

  private List<PeerId> learners() {
    return new ArrayList<>(Peers.fromJRaft(node().getCurrentConf().getLearners()));
  }

  private Configuration withLearners(List<PeerId> voters) {
    List<PeerId> learners = learners();
    learners.removeAll(voters);
    return Peers.configuration(voters, learners);
  }

  /**
   * The lease is given up first; then the voters are told, so that they admit the target's request
   * for votes although a leader was heard of just now; then commands wait until every entry in
   * flight is applied, because JRaft would leave their outcome open; then JRaft transfers, and the
   * commands that wait are sent on to the target.
   */
  @Override
  public CompletableFuture<Void> transferLeadership(PeerId peer) {
    long term = role.leaderTerm();
    if (term < 0) {
      return CompletableFuture.failedFuture(new NotLeaderException(spec.group(), Optional.empty()));
    }
    lease.drop(term);
    return announce(term, peer).thenCompose(done -> drained(() -> handOver(term, peer)));
  }

  /**
   * Runs {@code change}, on one of JRaft's threads for closures, while no entry is in flight. If it
   * succeeds, commands wait on until this replica knows that it leads no longer: what is given to
   * JRaft between its own end of leadership and ours is refused like an entry whose fate is open.
   */
  private CompletableFuture<Void> drained(Supplier<CompletableFuture<Void>> change) {
    CompletableFuture<Void> changed =
        proposals
            .pause()
            .orTimeout(drainTime.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionallyCompose(tooLate -> CompletableFuture.failedFuture(notDrained()))
            .thenComposeAsync(
                done -> change.get(),
                task -> ThreadPoolsFactory.runInThread(JRaftNodeHandle.groupId(spec), task));
    changed
        .thenCompose(
            done -> role.leadershipEnd().orTimeout(drainTime.toMillis(), TimeUnit.MILLISECONDS))
        .whenComplete((done, failure) -> proposals.resume());
    return changed;
  }

  private GroupUnavailableException notDrained() {
    return new GroupUnavailableException(
        spec.group()
            + ": the entries in flight were not applied within "
            + drainTime.toMillis()
            + " ms; leadership stays");
  }

  private CompletableFuture<Void> handOver(long term, PeerId peer) {
    transfer = new Transfer(term, peer);
    Status status = node().transferLeadershipTo(Peers.toJRaft(peer));
    if (status.isOk()) {
      return CompletableFuture.completedFuture(null);
    }
    transfer = new Transfer(-1, null);
    return CompletableFuture.failedFuture(failure(status));
  }

  /** Completes when every voter has replied, or could not; fails if {@code target} could not. */
  private CompletableFuture<Void> announce(long term, PeerId target) {
    List<CompletableFuture<?>> replies = new ArrayList<>();
    for (PeerId voter : Peers.fromJRaft(node().getCurrentConf().getPeers())) {
      String key =
          ElectionGuard.key(JRaftNodeHandle.groupId(spec), Peers.toJRaft(voter).toString());
      Bytes message = TransferAnnouncement.encode(key, term, Peers.toJRaft(target).toString());
      NodeAddress address = new NodeAddress(voter.host(), voter.port());
      CompletableFuture<Bytes> reply =
          runtime
              .transport()
              .call(address, PeerMessageKind.TRANSFER_ANNOUNCEMENT, message, ANNOUNCEMENT_TIME);
      replies.add(
          voter.equals(target)
              ? reply.exceptionallyCompose(failure -> unreachable(target, failure))
              : reply.exceptionally(failure -> Bytes.EMPTY));
    }
    return CompletableFuture.allOf(replies.toArray(new CompletableFuture<?>[0]));
  }

  /** Fails the transfer: a target that missed the announcement would not stand for election. */
  private CompletableFuture<Bytes> unreachable(PeerId target, Throwable failure) {
    return CompletableFuture.failedFuture(
        new GroupUnavailableException(
            spec.group() + ": " + target + " does not answer: " + failure.getMessage()));
  }

  @Override
  public CompletableFuture<Void> voteAlone() {
    Status status = node().resetPeers(Peers.configuration(List.of(spec.self()), List.of()));
    if (!status.isOk()) {
      return CompletableFuture.failedFuture(failure(status));
    }
    handle.node().learnConfiguration();
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<Void> snapshot() {
    return snapshot(Cleanup.PROMPT);
  }

  CompletableFuture<Void> snapshot(Cleanup workLimit) {
    return newEntry()
        .thenCompose(done -> run(closure -> handle.snapshotTaker().take(workLimit, closure)));
  }

  /**
   * JRaft takes no second snapshot at one index, though the first may hold files that the tablet
   * has long replaced. An entry that changes nothing makes another index: the leader's, which is
   * asked together with the others.
   */
  private CompletableFuture<Void> newEntry() {
    CompletableFuture<Void> applied = new CompletableFuture<>();
    ScheduledFuture<?> looks =
        runtime
            .ticker()
            .scheduleWithFixedDelay(
                () -> {
                  if (node().getLastAppliedLogIndex() > handle.snapshots().getLastSnapshotIndex()) {
                    applied.complete(null);
                  }
                },
                0,
                POLL_MILLIS,
                TimeUnit.MILLISECONDS);
    if (isAtLastSnapshot()) {
      nudge();
    }
    return applied
        .completeOnTimeout(null, drainTime.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((done, failure) -> looks.cancel(false));
  }

  boolean isAtLastSnapshot() {
    return node().getLastAppliedLogIndex() == handle.snapshots().getLastSnapshotIndex();
  }

  /** Completes, on one of JRaft's threads for closures, when the replica's status shows it. */
  private CompletableFuture<Void> change(Consumer<Closure> operation) {
    if (role.leaderTerm() < 0) {
      return CompletableFuture.failedFuture(new NotLeaderException(spec.group(), Optional.empty()));
    }
    return run(operation).thenRun(handle.node()::learnConfiguration);
  }

  private CompletableFuture<Void> run(Consumer<Closure> operation) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    try {
      operation.accept(status -> {
        if (status.isOk()) {
          result.complete(null);
        } else {
          result.completeExceptionally(failure(status));
        }
      });
    } catch (RuntimeException e) {
      result.completeExceptionally(
          new GroupUnavailableException(spec.group() + ": " + e.getMessage()));
    }
    return result;
  }

  private GroupUnavailableException failure(Status status) {
    return new GroupUnavailableException(
        spec.group() + ": " + status.getErrorMsg() + " (" + status.getRaftError() + ")");
  }

  private NodeImpl node() {
    return handle.node();
  }
}
