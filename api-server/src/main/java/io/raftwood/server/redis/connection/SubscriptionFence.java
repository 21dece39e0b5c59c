package io.raftwood.server.redis.connection;

import io.raftwood.server.redis.session.Session;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Keeps a client's data requests behind the subscription commands that it has sent on other
 * connections. Redis applies those on arrival, so libraries such as redis-py do not wait for the
 * confirmation; here they take a commit, which the next request would overtake. Thread-safe.
 */
public final class SubscriptionFence {
  /** Bounds the work of one request. */
  private static final int CONNECTIONS_MAX = 128;

  /** Beyond this many, only connections with a command in flight stay listed. */
  private static final int IDLE_MAX = 16;

  private final BooleanSupplier stalled;

  /** The connections that have changed their subscriptions recently, the latest first. */
  private final Map<Client, List<SubscriptionRequests>> recent = new ConcurrentHashMap<>();

  /** What the connections of one pool have in common. Other applications do not wait for them. */
  record Client(InetAddress address, String user, int database) {
    static Client of(Session session) {
      return new Client(session.client().getAddress(), session.userName(), session.database());
    }
  }

  /**
   * Creates a fence that holds nothing back while subscriptions are {@code stalled}: a group
   * without a majority must not delay the requests to the others again and again.
   */
  public SubscriptionFence(BooleanSupplier stalled) {
    this.stalled = stalled;
  }

  void add(Client client, SubscriptionRequests connection) {
    recent.compute(
        client,
        (same, others) -> {
          List<SubscriptionRequests> all = new ArrayList<>(List.of(connection));
          for (SubscriptionRequests other : without(others, connection)) {
            if (all.size() < (other.isInFlight() ? CONNECTIONS_MAX : IDLE_MAX)) {
              all.add(other);
            }
          }
          return all;
        });
  }

  void remove(Client client, SubscriptionRequests connection) {
    recent.computeIfPresent(
        client,
        (same, all) -> {
          List<SubscriptionRequests> rest = without(all, connection);
          return rest.isEmpty() ? null : rest;
        });
  }

  /** What a request of {@code session}, whose connection is {@code own}, has to wait for. */
  Optional<CompletableFuture<Void>> before(Session session, SubscriptionRequests own) {
    List<SubscriptionRequests> others =
        recent.isEmpty() ? List.of() : without(recent.get(Client.of(session)), own);
    if (others.isEmpty() || stalled.getAsBoolean()) {
      return Optional.empty();
    }
    return Optional.of(
        CompletableFuture.allOf(
            others.stream().map(SubscriptionRequests::settled).toArray(CompletableFuture[]::new)));
  }

  private static List<SubscriptionRequests> without(
      List<SubscriptionRequests> all, SubscriptionRequests one) {
    return all == null ? List.of() : all.stream().filter(other -> !other.equals(one)).toList();
  }
}
