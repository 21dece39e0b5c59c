package io.raftwood.server.redis.connection;

import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.redis.session.Session;
import java.net.InetAddress;
import java.util.ArrayList;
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
  /** Bounds the work of one request. */
  private static final int CONNECTIONS_MAX = 128;

  /** Beyond this many, only connections with a command in flight stay listed. */
  private static final int IDLE_MAX = 16;

  /** Clients share the allowances by their hashes, so none has to be forgotten. */
  private static final int ALLOWANCES = 1024;

  private final SharedContext shared;
  private final BooleanSupplier stalled;
  private final List<BarrierAllowance> allowances =
      Stream.generate(() -> new BarrierAllowance(System.nanoTime())).limit(ALLOWANCES).toList();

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
  public SubscriptionFence(SharedContext shared, BooleanSupplier stalled) {
    this.shared = shared;
    this.stalled = stalled;
  }

  void add(Client client, SubscriptionRequests connection) {
    recent.compute(
        client,
        (same, others) -> {
          if (others == null || !others.contains(connection)) {
            allowance(client).newSubscriber(System.nanoTime());
          }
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

  /** What a request has to wait for that has arrived at {@code nanos} on {@code own}. */
  Optional<CompletableFuture<Void>> before(Session session, SubscriptionRequests own, long nanos) {
    // A single thread begins the subscriptions of a selector round before its other requests.
    boolean parallel = shared.settings().ioThreads() > 1;
    if (!parallel && recent.isEmpty()) {
      return Optional.empty();
    }
    Client client = Client.of(session);
    boolean readsAll = parallel && allowance(client).tryTake(nanos);
    if (!readsAll && without(recent.get(client), own).isEmpty() || stalled.getAsBoolean()) {
      return Optional.empty();
    }
    return Optional.of(
        readsAll
            ? shared.ports().afterAllRounds().thenCompose(read -> settled(client, own))
            : settled(client, own));
  }

  private BarrierAllowance allowance(Client client) {
    return allowances.get(Math.floorMod(client.hashCode(), ALLOWANCES));
  }

  private CompletableFuture<Void> settled(Client client, SubscriptionRequests own) {
    return CompletableFuture.allOf(
        without(recent.get(client), own).stream()
            .map(SubscriptionRequests::settled)
            .toArray(CompletableFuture[]::new));
  }

  private static List<SubscriptionRequests> without(
      List<SubscriptionRequests> all, SubscriptionRequests one) {
    return all == null ? List.of() : all.stream().filter(other -> !other.equals(one)).toList();
  }
}
