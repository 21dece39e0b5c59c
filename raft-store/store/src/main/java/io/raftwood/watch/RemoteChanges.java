package io.raftwood.watch;

import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The client for other nodes' changes: tries a group's hosts in turn. Thread-safe; does not block.
 * A node whose version does not support the request counts as down.
 */
final class RemoteChanges {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final RingKind kind;
  private final PeerTransport transport;
  private final Function<String, List<NodeAddress>> hosts;

  RemoteChanges(RingKind kind, PeerTransport transport, Function<String, List<NodeAddress>> hosts) {
    this.kind = kind;
    this.transport = transport;
    this.hosts = hosts;
  }

  RingKind kind() {
    return kind;
  }

  boolean any(String group) {
    return !hosts.apply(group).isEmpty();
  }

  /**
   * The first reply that {@code isEnough}. Failing that, the {@code TooOld} reply that reaches back
   * furthest, or else any reply. Fails with {@link GroupUnavailableException} if no replica
   * replies.
   */
  CompletableFuture<ChangeReply> ask(ChangeRequest question, Predicate<ChangeReply> isEnough) {
    return new Round(question, isEnough).next(hosts.apply(question.group()));
  }

  /** One request's pass over the hosts. */
  private final class Round {
    private final ChangeRequest question;
    private final Predicate<ChangeReply> isEnough;
    private Optional<ChangeReply> best = Optional.empty();

    Round(ChangeRequest question, Predicate<ChangeReply> isEnough) {
      this.question = question;
      this.isEnough = isEnough;
    }

    CompletableFuture<ChangeReply> next(List<NodeAddress> left) {
      if (left.isEmpty()) {
        return best.map(CompletableFuture::completedFuture)
            .orElseGet(() -> CompletableFuture.failedFuture(unavailable()));
      }
      return transport
          .call(left.get(0), kind.message(), question.encode(), PATIENCE)
          .thenApply(ChangeReply::decode)
          .exceptionally(failure -> new ChangeReply.NotHere())
          .thenCompose(reply -> take(reply, left));
    }

    private CompletableFuture<ChangeReply> take(ChangeReply reply, List<NodeAddress> left) {
      if (isEnough.test(reply)) {
        return CompletableFuture.completedFuture(reply);
      }
      boolean better = best.isEmpty() || reachesFurther(reply, best.get());
      if (better && !(reply instanceof ChangeReply.NotHere)) {
        best = Optional.of(reply);
      }
      return next(left.subList(1, left.size()));
    }

    private static boolean reachesFurther(ChangeReply reply, ChangeReply other) {
      return reply instanceof ChangeReply.TooOld one
          && !(other instanceof ChangeReply.TooOld known
              && known.begin().compareTo(one.begin()) <= 0);
    }

    private GroupUnavailableException unavailable() {
      return new GroupUnavailableException(
          question.group() + ": no node with a replica provides its changes");
    }
  }
}
