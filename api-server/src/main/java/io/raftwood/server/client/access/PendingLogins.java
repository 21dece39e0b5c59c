package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How many passwords of each client wait to be checked: one that tries many leaves others room.
 * Thread-safe.
 */
final class PendingLogins {
  /** Of the 32 that {@link PasswordWork} lets wait. */
  private static final int WAITING_MAX = 24;

  private final Map<Bytes, Integer> waiting = new ConcurrentHashMap<>();

  /** Whether no more of {@code client} may wait. */
  boolean isFull(Bytes client) {
    return waiting.getOrDefault(client, 0) >= WAITING_MAX;
  }

  /** One more of {@code client} waits. */
  void begin(Bytes client) {
    waiting.merge(client, 1, Integer::sum);
  }

  /** One of {@code client} was checked. */
  void end(Bytes client) {
    waiting.computeIfPresent(client, (same, count) -> count == 1 ? null : count - 1);
  }
}
