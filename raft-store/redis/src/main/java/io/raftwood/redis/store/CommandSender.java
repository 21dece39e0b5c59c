package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.CrowdedWrites;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation.Mode;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRange;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Encodes a command, sends it to one group as a write, a query or a transaction, and decodes the
 * reply. Thread-safe.
 */
record CommandSender(GroupClient client, TransactionSteps encoder, Flushes flushes) {
  /**
   * Sends {@code command} to the group of {@code key}, which owns {@code slots}. Each attempt
   * encodes anew: steps that were kept for a retry would be one more copy.
   */
  CompletableFuture<Replicated<RedisReply>> send(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    if (command instanceof RedisTransaction transaction) {
      return attempt(options, () -> together(key, encoder.together(transaction, slots), options));
    }
    if (!command.writes()) {
      Step step = encoder.step(command, slots);
      return needsWorkMax(command, options)
          ? script(key, step, options)
          : read(key, step.payload(), options);
    }
    if (!command.has(CommandFlag.SCRIPT)) {
      return attempt(options, () -> write(key, encoder.step(command, slots), command, options));
    }
    return attempt(options, () -> script(key, encoder.step(command, slots), options));
  }

  /** Sends a transaction of Redis that is encoded already. */
  CompletableFuture<Replicated<RedisReply>> send(
      Transaction steps, RoutingKey key, RequestOptions options) {
    return attempt(options, () -> together(key, steps, options));
  }

  /**
   * Only a transaction carries a work limit, and a read-only script is usually sent without one.
   */
  private boolean needsWorkMax(RedisCommand read, RequestOptions options) {
    return read instanceof GenericCommand generic
        && generic.has(CommandFlag.SCRIPT)
        && generic.invocation().mode() != Mode.BRIEF
        && options.bundle().isEmpty()
        && encoder.policy().carriedWorkMax() > 0;
  }

  /** A script has the limits of a large transaction, and may share its log entry. */
  private CompletableFuture<Replicated<RedisReply>> script(
      RoutingKey key, Step step, RequestOptions options) {
    return transact(key, encoder.script(step), options, TransactionSteps::scriptReply);
  }

  private static CompletableFuture<Replicated<RedisReply>> attempt(
      RequestOptions options, Supplier<CompletableFuture<Replicated<RedisReply>>> write) {
    return CrowdedWrites.resend(options, RedisErrors.CROWDED, write);
  }

  private CompletableFuture<Replicated<RedisReply>> read(
      RoutingKey key, Bytes query, RequestOptions options) {
    return client
        .read(key, new Query(Family.REDIS.id(), query), options)
        .thenApply(done -> reply(done, RedisReplyCodec.decode(done.value())));
  }

  private CompletableFuture<Replicated<RedisReply>> write(
      RoutingKey key, Step step, RedisCommand command, RequestOptions options) {
    if (!command.mayExceedPlainResult()) {
      return client
          .write(key, Family.REDIS.id(), step.payload(), options)
          .thenApply(done -> reply(done, RedisReplyCodec.decode(done.value())));
    }
    // A transaction allows a longer reply, and is undone if the reply exceeds that limit too.
    boolean longReply = command.has(CommandFlag.LONG_REPLY);
    Transaction alone = TransactionSteps.alone(step, longReply);
    return transact(key, alone, options, result -> TransactionSteps.replyAlone(longReply, result));
  }

  private CompletableFuture<Replicated<RedisReply>> together(
      RoutingKey key, Transaction steps, RequestOptions options) {
    return transact(key, steps, options, TransactionSteps::replies);
  }

  /** Sends a transaction; a read-only one bypasses the log. */
  private CompletableFuture<Replicated<RedisReply>> transact(
      RoutingKey key,
      Transaction steps,
      RequestOptions options,
      Function<TransactionResult, RedisReply> replies) {
    Bytes payload = TransactionCodec.encode(steps);
    CompletableFuture<Replicated<Bytes>> result =
        steps.writes()
            ? client.write(key, Family.TRANSACTION.id(), payload, options)
            : client.read(key, new Query(Family.TRANSACTION.id(), payload), options);
    return result.thenApply(done -> {
      TransactionResult decoded = TransactionCodec.result(done.value());
      flushes.reportWithin(decoded, key, options);
      return reply(done, replies.apply(decoded));
    });
  }

  private static Replicated<RedisReply> reply(Replicated<Bytes> done, RedisReply reply) {
    return new Replicated<>(reply, done.appliedIndex(), done.stale());
  }
}
