package io.raftwood.server.member;

import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.redis.pubsub.Holder;
import io.raftwood.redis.pubsub.PubSub;
import java.time.Duration;
import java.util.List;

/** Decides which nodes' pub/sub subscriptions are still live, as this node sees it. */
public record NodeSubscriptions(String self, ClusterDirectory cluster, StatusBoard board) {
  /** For this long {@code PUBLISH} still counts the subscribers of a dead node. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(10);

  private static final int STARTS_BITS = 40;

  /** The {@link Holder#life} of this process, once it has joined its cluster. */
  public static long life(DataDirectory data) {
    NodeIdentity identity = data.current();
    return life(identity.index(), identity.starts());
  }

  private static long life(int incarnation, long starts) {
    return (long) incarnation << STARTS_BITS | starts;
  }

  /** Whether the holder's node has restarted or is silent, as a removed node is. */
  public boolean isGone(Holder holder) {
    return isSilent(holder.node())
        || cluster
            .node(holder.node())
            .filter(node -> life(node.index(), node.starts()) > holder.life())
            .isPresent();
  }

  /** A node that hears no majority cannot be told that the others have dropped it. */
  public void closeIfCutOff(PubSub pubSub) {
    List<String> voters = cluster.groupOfSlot(0).map(GroupRecord::voters).orElse(List.of(self));
    if (2 * voters.stream().filter(this::isSilent).count() >= voters.size()) {
      pubSub.cutOff();
    }
  }

  private boolean isSilent(String node) {
    return !node.equals(self) && board.silence(node).compareTo(SILENCE_MAX) > 0;
  }
}
