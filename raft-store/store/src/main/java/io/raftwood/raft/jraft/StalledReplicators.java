package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a connected follower that lacks entries, and has got none for {@link #PATIENCE}, a new
 * replicator.
 *
 * <p>JRaft's {@code Replicator} forgets what it has in flight when a follower refuses a probe
 * ({@code onAppendEntriesReturned}). If that was a snapshot, the replicator goes on believing that
 * it is being installed, and sends nothing any more; its heartbeats keep the follower quiet. Only a
 * new leader would end the stall.
 */
final class StalledReplicators {
  private static final Logger LOG = LoggerFactory.getLogger(StalledReplicators.class);

  /** Twice JRaft's timeout for an append: by then it has retried. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final Duration PACE = Duration.ofSeconds(1);

  private final String group;
  private final ReplicaNode node;
  private final Executor background;
  private final Runnable nudge;
  private final Map<PeerId, Stand> stands = new HashMap<>();
  private long lookedNanos = System.nanoTime();

  /** Since when a follower's next entry has had this index. */
  private record Stand(long nextIndex, long sinceNanos) {}

  /**
   * @param background where replicators are renewed, which waits for the node's lock
   * @param nudge appends a no-op entry, past the proposal queue
   */
  StalledReplicators(String group, ReplicaNode node, Executor background, Runnable nudge) {
    this.nudge = nudge;
    this.group = group;
    this.node = node;
    this.background = background;
  }

  /** Looks at all followers now and then; often called, by one thread, and does not block. */
  void look(long lastIndex) {
    long now = System.nanoTime();
    if (now - lookedNanos < PACE.toNanos()) {
      return;
    }
    lookedNanos = now;
    if (!node.isLeader(false)) {
      stands.clear();
      return;
    }
    Configuration configuration = node.knownConfiguration();
    List<PeerId> followers = new ArrayList<>(configuration.getPeers());
    followers.addAll(configuration.getLearners());
    stands.keySet().retainAll(followers);
    for (PeerId follower : followers) {
      if (stalled(follower, lastIndex, now)) {
        stands.remove(follower);
        // Also after its node has opened its port and before the replica there has started.
        LOG.info("{}: replication to {} has stalled; restarting it", group, follower);
        background.execute(() -> renew(follower));
      }
    }
  }

  /**
   * The reply to the old replicator is lost, and the new one sends no entry that the follower has.
   * Only the reply to a later entry commits those, and the proposal queue waits for them.
   */
  void renew(PeerId follower) {
    node.renewReplicator(follower);
    nudge.run();
  }

  private boolean stalled(PeerId follower, long lastIndex, long now) {
    long next = node.nextIndex(follower);
    if (next < 0 || next > lastIndex || !node.expectsEntries(follower)) {
      stands.remove(follower);
      return false;
    }
    Stand stand = stands.get(follower);
    if (stand == null || stand.nextIndex != next) {
      stands.put(follower, new Stand(next, now));
      return false;
    }
    return now - stand.sinceNanos >= PATIENCE.toNanos();
  }
}
