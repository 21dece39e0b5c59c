package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.core.ReplicatorType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadId;
import io.raftwood.raft.DiskWatch;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.jraft.patch.PatchedNode;
import io.raftwood.raft.jraft.request.ElectionGuard;
import io.raftwood.raft.jraft.request.ReadIndexClock;
import io.raftwood.raft.jraft.snapshot.LogRetention;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * JRaft's node, extended to restart a follower's replicator and to report its state without waiting
 * for its lock. JRaft holds that lock while it connects, and while it syncs its term, and the
 * calling thread may serve other groups too.
 */
final class ReplicaNode extends PatchedNode implements ReadIndexClock.Source {
  private volatile Optional<PeerId> leader = Optional.empty();
  private volatile Configuration configuration = new Configuration();
  private volatile List<PeerId> committedVoters = List.of();
  private volatile DiskWatch disk = new DiskWatch();
  private volatile Predicate<Endpoint> standbys = peer -> false;
  private volatile ReplicationClient client;
  private volatile Optional<CommitNotices> notices = Optional.empty();
  private volatile Optional<SlowLinks> links = Optional.empty();
  private volatile ReadIndexClock.Source clock = OptionalLong::empty;

  ReplicaNode(String groupId, PeerId self, Supplier<CompletableFuture<Void>> settled) {
    super(groupId, self, settled);
  }

  /**
   * Starts the node, which stands for election only when the {@link ElectionGuard} allows it.
   *
   * @throws IllegalStateException when it cannot start; the log says why
   */
  void start(NodeOptions options, LongFunction<Optional<LogEntry>> log, JRaftRuntime runtime) {
    disk = runtime.disk();
    if (!init(options)) {
      throw new IllegalStateException("JRaft's node " + getNodeId() + " does not start; see above");
    }
    client = (ReplicationClient) ((AbstractClientService) getRpcService()).getRpcClient();
    client.loadsFrom(log);
    // A node that has just become a standby still votes for a while.
    standbys =
        peer ->
            runtime.isStandby(peer)
                && Stream.concat(knownConfiguration().getPeers().stream(), committedVoters.stream())
                    .noneMatch(voter -> voter.getEndpoint().equals(peer));
    client.separate(standbys);
    client.paceBy(new AppendPacer.Leader(this::commitIndex, System::nanoTime, runtime.alarm()));
    links = Optional.of(new SlowLinks(this, client, runtime.slowLinks()::incrementAndGet));
    client.silentWhile(this::givesWay);
    client.stands(runtime.guard()::mayStand);
    CommitNotices made = new CommitNotices(this, client, runtime.alarm());
    client.afterEntries(made::look);
    notices = Optional.of(made);
  }

  void announce(long index) {
    notices.ifPresent(started -> started.announce(index));
  }

  /** The follower's reads wait until it has applied the index, and more of them will follow. */
  @Override
  public void gaveReadIndex() {
    if (notices.isPresent() && client.suspendPacing()) {
      announce(commitIndex());
    } else {
      // The read's own heartbeat has not told a follower that had yet to acknowledge the entry.
      notices.ifPresent(told -> told.announceSoon(commitIndex()));
    }
  }

  /** See {@link AppendPacer#suspend}. */
  void suspendPacing() {
    client.suspendPacing();
  }

  /** Tells {@code retention} of the snapshots that this node offers, and of what follows them. */
  void reportTo(LogRetention retention) {
    client.reportTo(retention);
  }

  /** The leader, as this node knows it or knew it a moment ago. Never blocks. */
  Optional<PeerId> knownLeader() {
    lookIfFree(() -> leader = Optional.ofNullable(getLeaderId()));
    return leader;
  }

  boolean isStandby(PeerId follower) {
    return standbys.test(follower.getEndpoint());
  }

  boolean hasSlowDisk() {
    return disk.isSlow();
  }

  boolean isStalled() {
    return disk.verdict().stalled();
  }

  /**
   * Whether this node's disk has stalled or its links are slow, and the other voters are better off
   * without it. It then sends them nothing, so they elect a leader as after a partition (decision
   * 46). Never waits.
   */
  boolean givesWay() {
    DiskWatch.Verdict verdict = disk.verdict();
    boolean stalled =
        verdict.stalled()
            && verdict.hasSounderMajority(Peers.fromJRaft(knownConfiguration().getPeers()));
    return (stalled || links.isPresent() && links.get().givesWay())
        && !TestFault.STALLED_LEADER_STAYS.active();
  }

  /** Sees to it that a leader is elected in time. Called now and then, by one thread. */
  void watchElections() {
    links.ifPresent(SlowLinks::look);
    watchElections(knownLeader(), knownConfiguration().contains(getServerId()));
  }

  /** The last index that others have heard from this node to be committed. */
  long toldCommitted() {
    return client.toldCommitted();
  }

  /** Sets the clock that is sent to followers with each read index. */
  void tells(ReadIndexClock.Source source) {
    clock = source;
  }

  @Override
  public OptionalLong leaderMillis() {
    return clock.leaderMillis();
  }

  /** See {@link ReplicationClient#nextToldClock}. */
  LongSupplier nextToldClock() {
    return client.nextToldClock();
  }

  /** The configuration of now or of a moment ago; to be read only. Never waits. */
  Configuration knownConfiguration() {
    lookIfFree(this::lookAtConfiguration);
    return configuration;
  }

  /**
   * The learners of {@code known}, and the voters that it drops until that is committed: an
   * election may still need them, so their replicas and nodes must stay.
   */
  Set<PeerId> learnersAndOutgoing(Configuration known) {
    Set<PeerId> peers = new LinkedHashSet<>(known.getLearners());
    committedVoters.stream().filter(voter -> !known.contains(voter)).forEach(peers::add);
    return peers;
  }

  private void lookAtConfiguration() {
    Configuration newest = getCurrentConf();
    ConfigurationEntry entry = configurationEntry();
    if (!entry.isStable()) {
      committedVoters = entry.getOldConf().listPeers();
    } else if (entry.getId().getIndex() <= commitIndex()) {
      committedVoters = newest.getPeers();
    }
    configuration = newest;
  }

  /** Refreshes {@link #knownConfiguration}. Waits for JRaft's lock. */
  void learnConfiguration() {
    readLock.lock();
    try {
      lookAtConfiguration();
    } finally {
      readLock.unlock();
    }
  }

  private void lookIfFree(Runnable look) {
    ifFree(() -> {
      look.run();
      return true;
    });
  }

  /**
   * The index of the next entry for {@code follower}, as of its last reply; -1 if it has no
   * replicator: this node does not lead, or has not reached it yet.
   */
  long nextIndex(PeerId follower) {
    ThreadId replicator = client.replicators().getReplicator(follower);
    return replicator == null ? -1 : Replicator.getNextIndexUnsafe(replicator);
  }

  /**
   * Whether {@code follower} has said that its log goes up to {@code index}. Waits for its
   * replicator, which may be connecting.
   */
  boolean has(PeerId follower, long index) {
    ThreadId replicator = client.replicators().getReplicator(follower);
    // 0 until the follower has replied: before, the next index is a guess.
    return replicator != null
        && Replicator.getNextIndex(replicator) > index
        && !client.installing(follower.getEndpoint());
  }

  /** Whether {@code follower} is connected and is not just installing a snapshot. */
  boolean expectsEntries(PeerId follower) {
    return client.checkConnection(follower.getEndpoint())
        && !client.holdsEntries(follower.getEndpoint())
        && !client.installing(follower.getEndpoint());
  }

  /** Restarts the replicator of {@code follower}. Does nothing if this node does not lead. */
  void renewReplicator(PeerId follower) {
    // As JRaft does it when it becomes leader: an old leader must not get a replicator.
    writeLock.lock();
    try {
      if (isLeader(false)) {
        boolean learner = getCurrentConf().getLearners().contains(follower);
        ReplicatorGroup replicators = client.replicators();
        replicators.stopReplicator(follower);
        replicators.addReplicator(
            follower, learner ? ReplicatorType.Learner : ReplicatorType.Follower, false);
      }
    } finally {
      writeLock.unlock();
    }
  }
}
