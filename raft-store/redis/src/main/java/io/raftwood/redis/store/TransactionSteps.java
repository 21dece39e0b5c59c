package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.transaction.Expectation;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.Invocation.Route;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.AllowanceCodec;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.slot.SlotRange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;

/** Commands of Redis as transactions of the log, and their results as replies. */
record TransactionSteps(StorePolicy policy) {
  private static final RedisReply TOO_LONG =
      RedisReply.Error.of(
          ("the reply would have more than %d bytes, nothing was changed: read the old value with"
                  + " GET first, or use a smaller count")
              .formatted(Transaction.RESULTS_BYTES_MAX));

  private static final RedisReply TOO_MANY =
      RedisReply.Error.of(
          "the reply would have more than %d bytes, nothing was changed: use a smaller count"
              .formatted(Transaction.LARGE_RESULTS_BYTES_MAX));

  /** One command that replies with a value, which may be longer than a plain result. */
  static Transaction alone(Step step, boolean longReply) {
    return longReply
        ? Transaction.large(List.of(), List.of(step))
        : new Transaction(List.of(), List.of(step), List.of());
  }

  /** The reply to {@link #alone}. */
  static RedisReply replyAlone(boolean longReply, TransactionResult result) {
    if (result instanceof TransactionResult.Exceeded exceeded) {
      return exceeded.memory() ? RedisErrors.ELEMENTS_WRITTEN : LimitErrors.WORK;
    }
    return reply(result, longReply ? TOO_MANY : TOO_LONG);
  }

  private static RedisReply reply(TransactionResult result, RedisReply tooLong) {
    if (result instanceof TransactionResult.Done done) {
      return RedisReplyCodec.decode(done.results().get(0));
    }
    return result instanceof TransactionResult.TooLong ? tooLong : RedisErrors.CROWDED;
  }

  /** The reply to a large transaction whose one step is a script. */
  static RedisReply scriptReply(TransactionResult result) {
    if (result instanceof TransactionResult.Exceeded exceeded) {
      return exceeded.memory() ? RedisErrors.SCRIPT_ROWS : RedisErrors.SCRIPT_WORK;
    }
    return reply(result, LimitErrors.SCRIPT_SIZE);
  }

  /** The large transaction whose one step is a script. */
  Transaction script(Step step) {
    return Transaction.large(List.of(), List.of(step)).withWorkMax(policy.carriedWorkMax());
  }

  /** The log transaction of {@code calls}, for the group that owns {@code slots}. */
  Transaction together(RedisTransaction calls, SlotRange slots) {
    Route route =
        calls.calls().stream().anyMatch(TransactionSteps::isScriptWithoutKeys)
            ? RedisTransaction.keys(calls).stream()
                .findFirst()
                .map(Route::of)
                .orElse(Route.FIRST_SLOT)
            : Route.FIRST_SLOT;
    return Transaction.large(
            calls.watched().entrySet().stream()
                .map(watched -> unchanged(watched.getKey(), watched.getValue()))
                .toList(),
            calls.calls().stream()
                .map(
                    call -> step(call, slots, isScriptWithoutKeys(call) ? route : Route.FIRST_SLOT))
                .toList())
        .withWorkMax(policy.carriedWorkMax());
  }

  private static boolean isScriptWithoutKeys(RedisCommand call) {
    return call.has(CommandFlag.SCRIPT) && RedisTransaction.keys(call).isEmpty();
  }

  /** Marks the writes of {@code together} as paid for by the {@link WorkerAllowance}. */
  static Transaction marked(Transaction together) {
    return Transaction.large(
            together.conditions(),
            together.then().stream()
                .map(step ->
                    step.writes()
                        ? new Step(true, step.family(), AllowanceCodec.mark(step.payload()))
                        : step)
                .toList())
        .withWorkMax(together.workMax());
  }

  private Condition unchanged(RedisTransaction.Watched key, long revision) {
    Expectation same =
        new Expectation(
            OptionalLong.of(revision),
            Optional.empty(),
            OptionalLong.empty(),
            OptionalLong.empty());
    return new Condition(
        true,
        new Query(Family.REDIS.id(), payload(key.revision(), SlotRange.ALL, Route.FIRST_SLOT)),
        same);
  }

  /** {@code command} encoded for the group that owns {@code slots}. */
  Step step(RedisCommand command, SlotRange slots) {
    return step(command, slots, Route.FIRST_SLOT);
  }

  private Step step(RedisCommand command, SlotRange slots, Route route) {
    return new Step(command.writes(), Family.REDIS.id(), payload(command, slots, route));
  }

  private Bytes payload(RedisCommand command, SlotRange slots, Route route) {
    if (command instanceof InDatabase wrapper) {
      return DatabaseCodec.wrap(
          wrapper.database(), Family.REDIS.id(), payload(wrapper.command(), slots, route));
    }
    if (command instanceof GenericCommand generic) {
      long seed = ThreadLocalRandom.current().nextLong();
      Invocation routed = generic.invocation().routed(slots, seed, route);
      if (generic.has(CommandFlag.SCRIPT) && policy.json().getAsBoolean()) {
        routed = routed.withJson();
      }
      boolean mayFlush =
          generic.writes()
              && (generic.has(CommandFlag.SCRIPT) || generic.has(CommandFlag.ALL_KEYS));
      return InvocationCodec.encode(mayFlush ? routed.flushing(policy.flushable()) : routed);
    }
    return command instanceof RedisWrite write
        ? RedisWriteCodec.encode(write)
        : RedisReadCodec.encode((RedisRead) command);
  }

  /** The reply to {@link #together}. */
  static RedisReply replies(TransactionResult result) {
    if (result instanceof TransactionResult.Done done) {
      return done.unmet() > 0
          ? RedisReply.NO_ARRAY
          : new RedisReply.Array(done.results().stream().map(RedisReplyCodec::decode).toList());
    }
    if (result instanceof TransactionResult.Exceeded exceeded) {
      return exceeded.memory() ? RedisErrors.TRANSACTION_MEMORY : RedisErrors.TRANSACTION_WORK;
    }
    return result instanceof TransactionResult.TooLong
        ? RedisErrors.TRANSACTION_SIZE
        : RedisErrors.CROWDED;
  }
}
