package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import io.raftwood.raft.ReplicaStatus.Role;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.queue.ClusterClock;
import io.raftwood.raft.time.TimeKeeper;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's current role, as the apply thread was told: leader in a term or not, and how much was
 * applied since the last snapshot. Readable from any thread.
 */
final class ReplicaRole {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaRole.class);

  private final ReplicaSpec spec;
  private final ReplicaState state;
  private final ClusterClock clock;
  private final TimeKeeper time;
  private final AtomicLong bytesSinceSnapshot = new AtomicLong();

  private volatile long leaderTerm = -1;
  private volatile long term;
  private volatile boolean faulted;
  private final List<Runnable> onApplied = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> firstLeadership = new CompletableFuture<>();
  private volatile CompletableFuture<Void> leadershipEnd = CompletableFuture.completedFuture(null);

  ReplicaRole(ReplicaSpec spec, ReplicaState state, ClusterClock clock, TimeKeeper time) {
    this.spec = spec;
    this.state = state;
    this.clock = clock;
    this.time = time;
    this.term = state.applied().term();
  }

  /**
   * The term in which this replica leads and has applied all earlier entries; -1 if it does not.
   */
  long leaderTerm() {
    return leaderTerm;
  }

  TimeKeeper time() {
    return time;
  }

  ClusterClock clock() {
    return clock;
  }

  long term() {
    return term;
  }

  /** Completes, on the apply thread, when the present leadership ends; complete without one. */
  CompletableFuture<Void> leadershipEnd() {
    return leadershipEnd.copy();
  }

  CompletableFuture<Void> firstLeadership() {
    return firstLeadership.copy();
  }

  AtomicLong bytesSinceSnapshot() {
    return bytesSinceSnapshot;
  }

  void onApplied(Runnable task) {
    onApplied.add(task);
  }

  Role role(ReplicaNode node) {
    // Reports must not count a stalled replica towards a majority, but name it while it leads.
    if (faulted || node.givesWay() || node.isStalled() && leaderTerm < 0) {
      return Role.STOPPED;
    }
    switch (node.getNodeState()) {
      case STATE_LEADER:
      case STATE_TRANSFERRING:
        return leaderTerm >= 0 ? Role.LEADER : Role.CANDIDATE;
      case STATE_CANDIDATE:
        return Role.CANDIDATE;
      case STATE_FOLLOWER:
        return isLearner(node) ? Role.LEARNER : Role.FOLLOWER;
      default:
        return Role.STOPPED;
    }
  }

  /** A standby that is still copying has no configuration that lists it. */
  private boolean isLearner(ReplicaNode node) {
    var self = Peers.toJRaft(spec.self());
    return node.knownConfiguration().getLearners().contains(self) || node.isStandby(self);
  }

  /** Entries were applied and are visible; {@code bytes} is their size in the log. */
  void applied(long bytes) {
    bytesSinceSnapshot.addAndGet(bytes);
    clock.observe(state.applied().clockMillis());
    onApplied.forEach(Runnable::run);
  }

  /** This replica leads in {@code newTerm}, and all entries of earlier terms are applied. */
  void leaderStarted(long newTerm) {
    clock.observe(state.applied().clockMillis());
    term = newTerm;
    leadershipEnd = new CompletableFuture<>();
    time.leaderStarting();
    leaderTerm = newTerm;
    LOG.info("{}: became leader in term {}", spec.group(), newTerm);
    time.leaderStarted();
    firstLeadership.complete(null);
  }

  void leaderStopped() {
    if (leaderTerm >= 0) {
      LOG.info("{}: is no longer the leader (term {})", spec.group(), leaderTerm);
    }
    leaderTerm = -1;
    time.leaderStopped();
    leadershipEnd.complete(null);
  }

  /** This replica follows a leader of {@code newTerm}. */
  void following(long newTerm) {
    term = newTerm;
  }

  void configured(Configuration configuration) {
    LOG.info("{}: the configuration is {}", spec.group(), configuration);
  }

  /** A fault: the replica has stopped. */
  void faulted(String what, Throwable cause) {
    faulted = true;
    leaderTerm = -1;
    time.leaderStopped();
    leadershipEnd.complete(null);
    spec.faults().fault(spec.group() + ": " + what, cause);
  }

  /** The name of the node that leads, as far as {@code node} knows. */
  Optional<String> leader(ReplicaNode node) {
    return node.knownLeader()
        .filter(leader -> !leader.isEmpty() && !node.givesWay())
        .flatMap(leader -> spec.nodeName().apply(Peers.fromJRaft(leader)));
  }
}
