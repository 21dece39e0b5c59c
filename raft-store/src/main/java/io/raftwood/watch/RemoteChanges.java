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
 * Asks the nodes that have a replica, one after another, until one knows. Thread-safe; does not
 * block. A node of a version that does not know the question counts as one that is down.
 */
final class RemoteChanges {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final History history;
  private final PeerTransport transport;
  private final Function<String, List<NodeAddress>> hosts;

  /** Asks the nodes that {@code hosts} names for a group. */
  RemoteChanges(
      History history, PeerTransport transport, Function<String, List<NodeAddress>> hosts) {
    this.history = history;
    this.transport = transport;
    this.hosts = hosts;
  }

  /** What it asks for. */
  History history() {
    return history;
  }

  /** Whether there is another node to ask. */
  boolean any(String group) {
    return !hosts.apply(group).isEmpty();
  }

  /**
   * The first answer that {@code isEnough}. If there is none: of those who say that the changes are
   * too old, who reaches back furthest; else any answer. Fails with {@link
   * GroupUnavailableException} if no replica answers.
   */
  CompletableFuture<ChangeReply> ask(ChangeRequest question, Predicate<ChangeReply> isEnough) {
    return new Round(question, isEnough).next(hosts.apply(question.group()));
  }

  /** One question on its way. */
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
          .call(left.get(0), history.message(), question.encode(), PATIENCE)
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
