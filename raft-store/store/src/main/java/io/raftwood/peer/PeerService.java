package io.raftwood.peer;

import io.raftwood.bytes.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Serves one kind of message. Called on a network thread; must not block. A future that fails
 * reaches the caller as a {@link PeerException} with {@code maybeDelivered = true} and the
 * failure's message.
 */
@FunctionalInterface
public interface PeerService {
  /** How many of a request's first bytes {@link #isQuick} is shown. */
  int HEAD_BYTES = 8;

  /** Serves {@code request}. */
  CompletableFuture<Bytes> serve(Bytes request);

  /**
   * Serves {@code request}; services whose messages name their sender compare the two.
   *
   * @param sender the node that has proved to be at the other end; empty on a plain connection
   */
  default CompletableFuture<Bytes> serve(Optional<String> sender, Bytes request) {
    return serve(request);
  }

  /**
   * Serves {@code request}, and charges a large reply to the budget.
   *
   * @param unsent the budget of the sender's connection
   */
  default CompletableFuture<Bytes> serve(
      Optional<String> sender, LargeResponseBudget unsent, Bytes request) {
    return serve(sender, request).thenApply(unsent::insist);
  }

  /**
   * Whether a small request that begins with {@code head} takes only microseconds here, and neither
   * the disk nor a lock that others may hold for long. Then no other thread is woken for it.
   */
  default boolean isQuick(Bytes head) {
    return false;
  }

  /** The reply to a message in the name of {@code claimed}, if {@code sender} is another node. */
  static Optional<CompletableFuture<Bytes>> refusal(Optional<String> sender, String claimed) {
    return sender
        .filter(node -> !node.equals(claimed))
        .map(node ->
            CompletableFuture.failedFuture(
                new IllegalArgumentException(
                    "node '" + node + "' speaks as node '" + claimed + "'")));
  }
}
