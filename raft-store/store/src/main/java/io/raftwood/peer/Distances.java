package io.raftwood.peer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The {@link Distance} of each peer. Addresses come and go, as those of pods do, so each new one
 * displaces those that have fallen silent. Thread-safe.
 */
public final class Distances {
  private final Map<NodeAddress, Distance> peers = new ConcurrentHashMap<>();

  /** See {@link Distance#sample}. */
  public void sample(NodeAddress address, long sentNanos, long nowNanos) {
    Distance known = peers.get(address);
    if (known != null) {
      known.sample(sentNanos, nowNanos);
      return;
    }
    peers.values().removeIf(peer -> peer.isOutdated(nowNanos));
    Distance first = new Distance();
    first.sample(sentNanos, nowNanos);
    peers.putIfAbsent(address, first);
  }

  /** See {@link Distance#nanos}. */
  public long nanos(NodeAddress address, long nowNanos) {
    Distance known = peers.get(address);
    return known == null ? 0 : known.nanos(nowNanos);
  }
}
