package io.raftwood.server.redis.store;

import io.raftwood.raft.AdmissionBudget;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.store.DelegatingRedisStore;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.redis.session.OutputBufferAccount;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A store that moves long reads off the I/O threads. Each connection has at most one such read, so
 * they are simply queued. An object's size is not known in advance, and most are small: so a read
 * is first tried with a limit on its work.
 *
 * @param handedOver bounds the large replies that wait for their I/O threads, which encode them
 *     more slowly than they are read
 */
public record OffloadingStore(RedisStore store, LongReads threads, AdmissionBudget handedOver)
    implements DelegatingRedisStore {
  private static final int COUNTED_BYTES_MIN = 256 << 10;

  public OffloadingStore(RedisStore store, LongReads threads) {
    this(store, threads, new AdmissionBudget(32 << 20));
  }

  @Override
  public CompletableFuture<Replicated<RedisReply>> execute(
      RedisCommand command, RequestOptions options) {
    if (options.consistency() == ReadConsistency.LEASE
        && options.bundle().isEmpty()
        && InDatabase.unwrap(command) instanceof RedisRead) {
      Optional<RedisReply> reply =
          store.readByLease(isOfAnySize(command) ? brief(command) : command);
      if (reply.isPresent()) {
        return replyOf(command, new Replicated<>(reply.get(), -1, false), options);
      }
    }
    if (command.readsManyKeys() || command instanceof RedisTransaction calls && mayBeLong(calls)) {
      return executeApart(command, options);
    }
    return isOfAnySize(command)
        ? store
            .execute(brief(command), options)
            .thenCompose(result -> replyOf(command, result, options))
        : store.execute(command, options);
  }

  /** Whether the work of {@code read} is bounded by its request and its reply. */
  public static boolean isShort(RedisCommand read) {
    return !isOfAnySize(read) && !read.readsMoreThanItReplies();
  }

  /** Whether {@code command} is a read whose cost shows only when it runs. */
  private static boolean isOfAnySize(RedisCommand command) {
    return InDatabase.unwrap(command) instanceof RedisRead.OfObjects read && !read.isShort()
        || command instanceof GenericCommand && !command.writes();
  }

  private static RedisCommand brief(RedisCommand read) {
    if (read instanceof InDatabase wrapper) {
      return new InDatabase(wrapper.database(), brief(wrapper.command()));
    }
    return read instanceof GenericCommand generic
        ? generic.inMode(Invocation.Mode.BRIEF)
        : new RedisRead.IfShort((RedisRead.OfObjects) read);
  }

  /** A transaction that writes runs off the I/O thread anyway. */
  private static boolean mayBeLong(RedisTransaction calls) {
    return !calls.writes()
        && (calls.watched().size() + calls.calls().size() > RedisLimits.FEW_KEYS
            || calls.calls().stream().anyMatch(call -> call.readsManyKeys() || isOfAnySize(call))
            || calls.calls().stream().filter(RedisCommand::readsMoreThanItReplies).count() > 1);
  }

  private CompletableFuture<Replicated<RedisReply>> replyOf(
      RedisCommand read, Replicated<RedisReply> reply, RequestOptions options) {
    // A bundled read is retried alone: large replies must not wait for each other.
    return reply.value().equals(RedisErrors.LONG) && options.bundle().isEmpty()
        ? executeApart(read, options)
        : CompletableFuture.completedFuture(reply);
  }

  private CompletableFuture<Replicated<RedisReply>> executeApart(
      RedisCommand read, RequestOptions options) {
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
    if (!handedOver.tryAcquire(bytes)) {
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
