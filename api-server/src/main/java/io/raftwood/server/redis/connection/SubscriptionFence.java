package io.raftwood.server.redis.connection;

import io.raftwood.server.redis.session.Session;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Keeps a client's data requests behind the subscription commands that it has sent on other
 * connections. Redis applies those on arrival, so libraries such as redis-py do not wait for the
 * confirmation; here they take a commit, which the next request would overtake. Thread-safe.
 */
public final class SubscriptionFence {
  /**
   * Bounds the work of one request. A node commits subscriptions in their order of arrival, so the
   * latest ones stand for the rest.
   */
  private static final int CONNECTIONS_MAX = 16;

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
    recent.merge(
        client,
        List.of(connection),
        (others, added) ->
            Stream.concat(added.stream(), others.stream())
                .distinct()
                .limit(CONNECTIONS_MAX)
                .toList());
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
    List<SubscriptionRequests> all = recent.isEmpty() ? null : recent.get(Client.of(session));
    List<SubscriptionRequests> others = all == null ? List.of() : without(all, own);
    if (others.isEmpty() || stalled.getAsBoolean()) {
      return Optional.empty();
    }
    return Optional.of(
        CompletableFuture.allOf(
            others.stream().map(SubscriptionRequests::settled).toArray(CompletableFuture[]::new)));
  }

  private static List<SubscriptionRequests> without(
      List<SubscriptionRequests> all, SubscriptionRequests one) {
    return all.stream().filter(other -> !other.equals(one)).toList();
  }
}
