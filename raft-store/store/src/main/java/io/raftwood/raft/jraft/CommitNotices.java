package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.raftwood.raft.queue.BatchDelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells followers of a commit at once, by an extra heartbeat. JRaft would leave that to its next
 * entry or regular heartbeat. A follower believes it only up to what the leader knows it to have,
 * so one that was not needed for the commit is told when it has acknowledged the entry, too.
 * Thread-safe; never waits.
 */
final class CommitNotices {
  /** Long enough for a stream of entries to bring the commit index by itself. */
  private static final long SOON_NANOS = Duration.ofMillis(10).toNanos();

  private final ReplicaNode node;
  private final ReplicationClient client;
  private final Map<PeerId, Follower> followers = new ConcurrentHashMap<>();
  private final BatchDelay.Alarm alarm;
  private final AtomicLong wantedSoon = new AtomicLong();
  private volatile long wanted;

  CommitNotices(ReplicaNode node, ReplicationClient client, BatchDelay.Alarm alarm) {
    this.node = node;
    this.client = client;
    this.alarm = alarm;
  }

  /** If this node leads, followers are to learn that {@code index} is committed. */
  synchronized void announce(long index) {
    if (index <= wanted || !node.isLeader(false)) {
      return;
    }
    wanted = index;
    client.suspendPacing();
    Configuration configuration = node.knownConfiguration();
    List<PeerId> peers = new ArrayList<>(configuration.getPeers());
    peers.addAll(configuration.getLearners());
    peers.remove(node.getServerId());
    followers.keySet().retainAll(peers);
    peers.forEach(peer -> followers.computeIfAbsent(peer, Follower::new));
    look();
  }

  /** Like {@link #announce}, a moment later, and once for all calls of that moment. */
  void announceSoon(long index) {
    if (index > wanted && wantedSoon.getAndAccumulate(index, Math::max) == 0) {
      try {
        alarm.ring(SOON_NANOS, () -> announce(wantedSoon.getAndSet(0)));
      } catch (RejectedExecutionException _) {
        // The node is stopping.
      }
    }
  }

  /** Notifies the followers that are due and ready; called when one has acknowledged entries. */
  void look() {
    if (!followers.isEmpty()) {
      followers.values().forEach(Follower::look);
    }
  }

  /** The notices to one follower: at most one task, since sending waits for the replicator. */
  private final class Follower extends RpcResponseClosureAdapter<AppendEntriesResponse> {
    private final PeerId peer;
    private final AtomicBoolean sending = new AtomicBoolean();
    private volatile long told;

    Follower(PeerId peer) {
      this.peer = peer;
    }

    void look() {
      long index = wanted;
      if (told < index && node.nextIndex(peer) > index && sending.compareAndSet(false, true)) {
        told = index;
        ThreadPoolsFactory.runInThread(node.getGroupId(), this::send);
      }
    }

    private void send() {
      try {
        client.replicators().sendHeartbeat(peer, this);
      } finally {
        sending.set(false);
      }
      look();
    }

    @Override
    public void run(Status status) {
      // If it is lost, the regular heartbeat says the same.
    }
  }
}
