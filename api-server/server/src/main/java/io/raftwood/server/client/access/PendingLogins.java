package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The number of queued password checks per client, so that none fills the queue. Thread-safe. */
final class PendingLogins {
  /** One client's share of the 32 places in the queue of {@link PasswordWork}. */
  private static final int WAITING_MAX = 24;

  private final Map<Bytes, Integer> waiting = new ConcurrentHashMap<>();

  /** Whether {@code client} has reached its limit. */
  boolean isFull(Bytes client) {
    return waiting.getOrDefault(client, 0) >= WAITING_MAX;
  }

  /** Counts a queued check. */
  void begin(Bytes client) {
    waiting.merge(client, 1, Integer::sum);
  }

  /** Notes that a check has completed. */
  void end(Bytes client) {
    waiting.computeIfPresent(client, (same, count) -> count == 1 ? null : count - 1);
  }
}
