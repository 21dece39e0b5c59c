package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.queue.Overlap;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The round-trip time that a replica's requests need: to a majority of the voters if it leads, else
 * to the leader. One thread updates it; any may read.
 */
final class GroupDistance implements LongSupplier {
  private final PeerTransport transport;
  private volatile long nanos;

  GroupDistance(PeerTransport transport) {
    this.transport = transport;
  }

  @Override
  public long getAsLong() {
    return nanos;
  }

  void update(ReplicaNode node) {
    if (!node.isLeader(false)) {
      nanos = node.knownLeader().filter(leader -> !leader.isEmpty()).map(this::to).orElse(0L);
      return;
    }
    nanos = toMajority(node.getServerId(), node.knownConfiguration().getPeers());
    if (nanos >= Overlap.DISTANT_NANOS) {
      // With several entries in flight, the followers take turns in being the faster one.
      node.suspendPacing();
    }
  }

  /** A voter that does not reply is not near. */
  long toMajority(PeerId self, List<PeerId> voters) {
    List<Long> known =
        voters.stream()
            .filter(voter -> !voter.equals(self))
            .map(this::to)
            .filter(distance -> distance > 0)
            .sorted()
            .toList();
    int needed = voters.size() / 2;
    return needed == 0 || known.size() < needed ? 0 : known.get(needed - 1);
  }

  private long to(PeerId peer) {
    return transport.distanceNanos(new NodeAddress(peer.getIp(), peer.getPort()));
  }
}
