package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The retry loop of a command. Once it may have been proposed, it is retried only with an
 * idempotency key, which ensures that it is applied once.
 */
final class WriteAttempts extends Attempts {
  /** The assumed transfer rate on a busy machine, including the reply. */
  private static final int BYTES_PER_MILLI = 10_000;

  /**
   * Redis clients, whose writes have retry keys, expect the reply of a script however long it runs.
   * The bound is for an apply thread that hangs.
   */
  static final Duration APPLY_GRACE = Duration.ofMinutes(1);

  private Command command;
  private final boolean hasRetryKeys;

  /** Whether a second copy is not applied again. */
  private final boolean hasKeys;

  private volatile Optional<Doubt> doubt = Optional.empty();

  /** Where the command may have been proposed first. */
  private record Doubt(String group, int slotEpoch) {}

  WriteAttempts(
      RequestRouter router,
      Supplier<Optional<String>> owner,
      Command command,
      RequestOptions options) {
    super(router, owner, options);
    this.command = command;
    this.hasRetryKeys = allHave(command, options, key -> RetryKey.of(key).isPresent());
    this.hasKeys = hasRetryKeys || allHave(command, options, Optional::isPresent);
  }

  /**
   * Whether {@code command} has such a key, or else each of its parts. A bundle is sent with the
   * options of its first part, so most need not be decoded.
   */
  private static boolean allHave(
      Command command, RequestOptions options, Predicate<Optional<Bytes>> key) {
    return key.test(command.idempotencyKey())
        || command.family() == Family.BUNDLE.id()
            && key.test(options.idempotencyKey())
            && BundleCodec.commands(command.payload()).stream()
                .allMatch(part -> key.test(part.idempotencyKey()));
  }

  @Override
  boolean prepare() {
    Optional<Command> readable = router.rules().readable(command);
    command = readable.orElse(command);
    return readable.isPresent();
  }

  @Override
  boolean mayReply(RaftGroup replica) {
    return replica.leads();
  }

  @Override
  CompletableFuture<Replicated<Bytes>> askHere(RaftGroup replica) {
    return replica
        .propose(command.routedBy(slotEpoch()), deadline(), grace())
        .thenApply(done -> new Replicated<>(done.result(), done.index(), false));
  }

  /** Subtracts the transfer time: the leader's timeout starts once it has the whole message. */
  @Override
  ForwardRequest forwardRequest(String group) {
    long travelMillis = command.payload().length() / BYTES_PER_MILLI;
    long left = Math.max(1, deadline().remainingMillis() - travelMillis);
    return new ForwardRequest.Write(group, left, command.routedBy(slotEpoch()));
  }

  /** A leader whose host has died accepts the command and never replies; its successor will. */
  @Override
  Deadline deadline() {
    Deadline last = options.deadline();
    if (hasRetryKeys || !hasKeys) {
      return last;
    }
    Deadline attempt = Deadline.after(router.leaderSilence());
    return attempt.nanoTime() - last.nanoTime() < 0 ? attempt : last;
  }

  /**
   * The client did not ask for these retries, so they must not fail a write that is merely slow.
   */
  @Override
  Optional<Duration> followsNewLeaderAfter() {
    return hasRetryKeys ? Optional.of(router.leaderSilence()) : Optional.empty();
  }

  @Override
  Duration grace() {
    return hasRetryKeys ? APPLY_GRACE : Duration.ZERO;
  }

  @Override
  Replicated<Bytes> reply(ForwardReply.Result reply) {
    return new Replicated<>(reply.result(), reply.index(), false);
  }

  @Override
  ReplicationException unanswered(String why) {
    return new OutcomeUnknownException(why);
  }

  @Override
  boolean retries(ReplicationException failure) {
    if (!failure.certainlyNotApplied()) {
      doubt = doubt.or(() -> Optional.of(new Doubt(group(), slotEpoch())));
      return hasKeys;
    }
    if (failure instanceof OverloadedException) {
      return hasRetryKeys && doubt.isPresent();
    }
    return failure instanceof LevelTooLowException
        ? router.rules().awaitsLevel(group())
        : !(failure instanceof DiskFullException);
  }

  /** A split hands the idempotency results on with the keys, but a change of the rule does not. */
  @Override
  boolean mayFollowTo(String group) {
    return doubt.isEmpty()
        || doubt.get().group().equals(group)
        || router.locator().ruleEpoch() <= doubt.get().slotEpoch();
  }

  /** An earlier attempt may have been applied even if the last one was not. */
  @Override
  ReplicationException verdict(ReplicationException failure) {
    return doubt.isPresent() && failure.certainlyNotApplied()
        ? new OutcomeUnknownException(failure.getMessage())
        : failure;
  }

  @Override
  Optional<CompletableFuture<Replicated<Bytes>>> fallback(String group) {
    return Optional.empty();
  }
}
