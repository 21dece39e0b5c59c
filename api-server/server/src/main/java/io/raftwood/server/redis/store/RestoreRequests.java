package io.raftwood.server.redis.store;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.SendAloneException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.rdb.DumpPayload;
import io.raftwood.redis.rdb.RestoredValue;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Reservation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * Checks and decodes the payloads of {@code RESTORE} and {@code FUNCTION RESTORE}, so that the log
 * never holds RDB. A small one is decoded in place, and can share its log entry; others on a thread
 * for long reads.
 *
 * @param memory is charged for a decoded value until its reply: it can far exceed its request
 */
record RestoreRequests(RedisStore store, LongReads threads, ByteBudget memory) {
  private static final int SMALL_BYTES = 16 << 10;

  /** With the size of a bundle's requests, this bounds the work of an I/O thread. */
  private static final int SMALL_GROWTH = 16;

  /** The value, and its copy in the log entry. */
  private static final long COPIES = 2;

  CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command, RequestOptions options) {
    if (command instanceof GenericCommand restore && payload(restore).length() <= SMALL_BYTES) {
      try {
        return executeSmall(restore, options);
      } catch (OverloadedException e) {
        return executeApart(command, options);
      } catch (RedisSyntaxException e) {
        return refusal(e);
      }
    }
    return executeApart(command, options);
  }

  static boolean restores(RedisCommand command) {
    return command instanceof RedisTransaction transaction
        ? transaction.calls().stream().anyMatch(RestoreRequests::restores)
        : command.has(CommandFlag.DUMP_PAYLOAD);
  }

  private static Bytes payload(GenericCommand restore) {
    return restore.invocation().arguments().get(payloadAt(restore));
  }

  private static int payloadAt(GenericCommand restore) {
    return restore.has(CommandFlag.CHANGES_LIBRARIES) ? 2 : 3;
  }

  private CompletableFuture<Replicated<RedisReply>> executeSmall(
      GenericCommand restore, RequestOptions options) {
    ByteBudget allowance = new ByteBudget((long) SMALL_GROWTH * payload(restore).length());
    RedisCommand decoded = decoded(restore, bytes -> acquire(allowance, bytes));
    long held = COPIES * allowance.used();
    acquire(memory, held);
    return CompletableFuture.completedFuture(decoded)
        .thenCompose(command -> store.execute(command, options))
        .whenComplete((reply, failure) -> memory.release(held));
  }

  private static void acquire(ByteBudget budget, long bytes) {
    if (!budget.tryAcquire(bytes)) {
      throw new OverloadedException("the value cannot be decoded in place");
    }
  }

  private CompletableFuture<Replicated<RedisReply>> executeApart(
      RedisCommand command, RequestOptions options) {
    if (options.bundle().isPresent()) {

      return CompletableFuture.failedFuture(new SendAloneException());
    }
    Reservation held = new Reservation(memory);
    return threads
        .queue(
            options.deadline(),
            () ->
                CompletableFuture.completedFuture(
                    decoded(command, bytes -> held.add(COPIES * bytes))))
        .thenComposeAsync(decoded -> store.execute(decoded, options), options.executor())
        .exceptionallyCompose(failure ->
            failure.getCause() instanceof RedisSyntaxException e
                ? refusal(e)
                : CompletableFuture.failedFuture(failure))
        .whenComplete((reply, failure) -> held.close());
  }

  private static CompletableFuture<Replicated<RedisReply>> refusal(RedisSyntaxException e) {
    return CompletableFuture.completedFuture(new Replicated<>(e.reply(), -1, false));
  }

  private static RedisCommand decoded(RedisCommand command, LongConsumer growth) {
    if (command instanceof RedisTransaction transaction) {
      return decodedCalls(transaction, growth);
    }
    GenericCommand restore = (GenericCommand) command;
    List<Bytes> arguments = new ArrayList<>(restore.invocation().arguments());
    arguments.set(
        payloadAt(restore),
        restore.has(CommandFlag.CHANGES_LIBRARIES)
            ? ArchivePage.encodeItems(DumpPayload.libraries(payload(restore), growth))
            : DumpPayload.decode(payload(restore), growth));
    requireFit(RedisLimits.callBytes(arguments));
    return new GenericCommand(
        restore.invocation().withArguments(arguments), restore.keys(), restore.flags());
  }

  /** The transaction's size was checked with the payloads, and must hold with the values too. */
  private static RedisCommand decodedCalls(RedisTransaction transaction, LongConsumer growth) {
    List<RedisCommand> calls = new ArrayList<>();
    long bytes =
        RedisLimits.callBytes(
            transaction.watched().keySet().stream().map(RedisTransaction.Watched::key).toList());
    for (RedisCommand call : transaction.calls()) {
      RedisCommand sent = restores(call) ? decoded(call, growth) : call;
      bytes += length(InDatabase.unwrap(sent));
      requireFit(bytes);
      calls.add(sent);
    }
    return new RedisTransaction(transaction.watched(), calls);
  }

  private static long length(RedisCommand call) {
    if (call instanceof GenericCommand generic) {
      return RedisLimits.callBytes(generic.invocation().arguments());
    }
    return call instanceof RedisWrite write
        ? RedisWriteCodec.encode(write).length()
        : RedisReadCodec.encode((RedisRead) call).length();
  }

  private static void requireFit(long bytes) {
    if (bytes > RedisLimits.CALL_BYTES_MAX) {
      throw new RedisSyntaxException(RestoredValue.TOO_LARGE);
    }
  }
}
