package io.raftwood.redis.store;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.SendAloneException;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation.Mode;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Decides whether and how a command goes to its group while its database is at its limit, or disks
 * are full. Any other passes as it is. Thread-safe.
 */
final class WriteAdmission {
  private static final Duration OWN_READ_TIMEOUT = Duration.ofSeconds(2);

  private final CommandSender sender;
  private final LimitGate limits;
  private final WorkerAllowance allowance;
  private final RedisStore store;

  /** Reads the lengths of workers' queues from {@code store}. */
  WriteAdmission(CommandSender sender, LimitGate limits, RedisStore store) {
    this.sender = sender;
    this.limits = limits;
    this.allowance =
        new WorkerAllowance(new QueueBacklogs(System::nanoTime, limits::fullSinceNanos));
    this.store = store;
  }

  /** Whether {@code command} would meet the limit of a database. */
  boolean isAtLimit(RedisCommand command) {
    return limits.obstacle(command).isPresent();
  }

  /** Sends {@code command} to the group of {@code key}, which owns {@code slots}. */
  CompletableFuture<Replicated<RedisReply>> send(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    CompletableFuture<Replicated<RedisReply>> reply = sendOrSpend(command, key, slots, options);
    if (WorkerAllowance.takesJobs(command)) {
      return reply.thenApply(done -> {
        allowance.earn(command, done.value(), reader(options));
        return done;
      });
    }
    return reply;
  }

  /** For reads on the node's own behalf, which may outlast the request with {@code options}. */
  private QueueBacklogs.Reader reader(RequestOptions options) {
    return read -> {
      Deadline deadline = Deadline.after(OWN_READ_TIMEOUT);
      return store
          .execute(read, RequestOptions.linearizable(deadline, options.executor()))
          .thenApply(Replicated::value);
    };
  }

  private CompletableFuture<Replicated<RedisReply>> sendOrSpend(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    Optional<LimitGate.Full> full = limits.obstacle(command);
    return full.isPresent()
        ? sendAtLimit(full.get(), command, key, slots, options)
        : sendToDisks(command, key, slots, options);
  }

  /** Sends a command that no limit stops, and tries once more if the disks are full. */
  private CompletableFuture<Replicated<RedisReply>> sendToDisks(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    CompletableFuture<Replicated<RedisReply>> reply = sender.send(command, key, slots, options);
    allowance.observe(command, reply);
    if (!command.writes()
        || options.bundle().isPresent()
        || command.has(CommandFlag.ALLOWED_WHEN_FULL)) {
      return reply;
    }
    return reply.exceptionallyCompose(failure ->
        (failure.getCause() instanceof DiskFullException
                ? sendToFullDisks(command, key, slots, options)
                : Optional.<CompletableFuture<Replicated<RedisReply>>>empty())
            .orElse(reply));
  }

  /** A write to a full database waits for eviction, and is then treated as on full disks. */
  private CompletableFuture<Replicated<RedisReply>> sendAtLimit(
      LimitGate.Full full,
      RedisCommand command,
      RoutingKey key,
      SlotRange slots,
      RequestOptions options) {
    if (options.bundle().isPresent()) {
      // The later writes of the bundle would overtake this one.
      return CompletableFuture.failedFuture(new SendAloneException());
    }
    Optional<CompletableFuture<Void>> waited = limits.waitFor(full, options.deadline());
    if (waited.isPresent()) {
      return waited
          .get()
          .thenComposeAsync(ended -> sendOrSpend(command, key, slots, options), options.executor());
    }
    Optional<CompletableFuture<Replicated<RedisReply>>> sent =
        command instanceof GenericCommand script && script.has(CommandFlag.SCRIPT)
            ? Optional.of(sendToDisks(script.inMode(Mode.AT_LIMIT), key, slots, options))
            : sendToFullDisks(command, key, slots, options);
    return sent.orElseGet(() -> ReplicatedRedisStore.replied(limits.refuse(full)))
        .thenApply(done ->
            done.value().equals(RedisErrors.SCRIPT_ADDS)
                ? new Replicated<>(limits.refuse(full), done.appliedIndex(), false)
                : done);
  }

  /** A second attempt at a write that full disks have refused, if there is a way. */
  private Optional<CompletableFuture<Replicated<RedisReply>>> sendToFullDisks(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    if (command instanceof GenericCommand script && script.has(CommandFlag.SCRIPT)) {
      // Only running it shows whether a script adds data.
      return Optional.of(sender.send(script.inMode(Mode.REMOVE_ONLY), key, slots, options));
    }
    RedisTransaction calls =
        command instanceof RedisTransaction transaction
            ? transaction
            : new RedisTransaction(Map.of(), List.of(command));
    Transaction steps = TransactionSteps.marked(sender.encoder().together(calls, slots));
    long cost = steps.then().stream().mapToLong(step -> step.payload().length()).sum();
    if (!allowance.spend(calls.calls(), cost)) {
      return Optional.empty();
    }
    CompletableFuture<Replicated<RedisReply>> replies =
        allowance
            .prepare(calls.calls(), reader(options))
            .thenCompose(ready -> sender.send(steps, key, options.alone()));
    return Optional.of(
        command instanceof RedisTransaction ? replies : replies.thenApply(WriteAdmission::only));
  }

  /** Unwraps the reply to a transaction of one command. */
  private static Replicated<RedisReply> only(Replicated<RedisReply> done) {
    return done.value() instanceof RedisReply.Array array
        ? new Replicated<>(array.replies().get(0), done.appliedIndex(), done.stale())
        : done;
  }
}
