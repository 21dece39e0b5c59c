package io.raftwood.server.redis.store;

import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.redis.session.OutputBufferAccount;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Moves long reads off the I/O threads. Each connection has at most one such read, so they are
 * simply queued.
 *
 * @param handedOver bounds the large replies that wait for their I/O threads, which encode them
 *     more slowly than they are read
 */
public record ReadOffload(RedisStore store, LongReads threads, ByteBudget handedOver) {
  private static final int COUNTED_BYTES_MIN = 256 << 10;

  ReadOffload(RedisStore store, LongReads threads) {
    this(store, threads, new ByteBudget(MemoryPlan.OFFLOADED_REPLIES.bytes()));
  }

  /** Whether the work of {@code read} is bounded by its request and its reply. */
  public static boolean isShort(RedisCommand read) {
    return !isOfAnySize(read) && !read.readsMoreThanItReplies();
  }

  /** Whether {@code command} is a read whose cost shows only when it runs. */
  static boolean isOfAnySize(RedisCommand command) {
    return InDatabase.unwrap(command) instanceof RedisRead.OfObjects read && !read.isShort()
        || command instanceof GenericCommand && !command.writes();
  }

  /** A read of any size, with a limit on its work. */
  static RedisCommand brief(RedisCommand read) {
    if (read instanceof InDatabase wrapper) {
      return new InDatabase(wrapper.database(), brief(wrapper.command()));
    }
    return read instanceof GenericCommand generic
        ? generic.inMode(Invocation.Mode.BRIEF)
        : new RedisRead.IfShort((RedisRead.OfObjects) read);
  }

  /** Whether {@code read} is not sent from an I/O thread, even briefly. */
  static boolean skipsAttempt(RedisCommand read) {
    return read.readsManyKeys() || read instanceof RedisTransaction calls && mayBeLong(calls);
  }

  private static boolean mayBeLong(RedisTransaction calls) {
    return calls.watched().size() + calls.calls().size() > RedisLimits.FEW_KEYS
        || calls.calls().stream().anyMatch(call -> call.readsManyKeys() || isOfAnySize(call))
        || calls.calls().stream().filter(RedisCommand::readsMoreThanItReplies).count() > 1;
  }

  CompletableFuture<Replicated<RedisReply>> execute(RedisCommand read, RequestOptions options) {
    RequestOptions apart =
        new RequestOptions(
            options.consistency(),
            options.staleFallback(),
            options.deadline(),
            options.idempotencyKey(),
            threads.executor());
    return threads
        .queue(options.deadline(), () -> store.execute(read, apart))
        .thenCompose(reply -> handOver(reply, options.executor()));
  }

  private CompletableFuture<Replicated<RedisReply>> handOver(
      Replicated<RedisReply> reply, Executor ioThread) {
    long bytes = OutputBufferAccount.length(reply.value());
    if (bytes < COUNTED_BYTES_MIN) {
      return CompletableFuture.completedFuture(reply);
    }
    if (!handedOver.tryAcquireLarge(bytes)) {
      throw new OverloadedException("too many large replies are queued");
    }
    return CompletableFuture.supplyAsync(
        () -> {
          handedOver.release(bytes);
          return reply;
        },
        ioThread);
  }
}
