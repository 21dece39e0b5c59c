package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.blocking.Blocking;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * The store as Redis' clients see it, on any node. Thread-safe; no method blocks.
 *
 * <p>Futures complete on the options' executor, or are complete on return, and fail with a {@link
 * io.raftwood.raft.failure.ReplicationException} only. What the stored state does not allow is a
 * {@link RedisReply.Error}, not a failure.
 */
public interface RedisStore {
  /**
   * Carries out a command: a write once it is committed on a majority and applied, a read with the
   * consistency that the options ask for.
   *
   * <p>A {@link RedisWrite} or {@link RedisRead} joins the options' bundle. If it fails there with
   * {@code SlotsMovedException}, the caller adds nothing more and sends it again alone. A {@link
   * RedisListing} asks all groups and travels alone. It can take long, also on the calling thread,
   * and so can a read of many keys.
   */
  CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command, RequestOptions options);

  /**
   * As {@link #execute} for a listing, which may collect many names.
   *
   * @param memory is told their bytes as they come; what it throws fails the listing
   */
  default CompletableFuture<Replicated<RedisReply>> list(
      RedisListing listing, RequestOptions options, LongConsumer memory) {
    return execute(listing, options);
  }

  /**
   * What {@code GET} answers for the first of {@code keys}, as far as this node can say on the spot
   * by its lease: perhaps for none. Each answer is at least as new as the one before.
   */
  default List<RedisReply> getByLease(List<Bytes> keys) {
    return List.of();
  }

  /**
   * The reply to {@code command}, if it is a read of few rows that this node can answer on the spot
   * by its lease. It is {@link io.raftwood.redis.RedisErrors#LONG} if they turn out to be too many
   * or long.
   */
  default Optional<RedisReply> readByLease(RedisCommand command) {
    return Optional.empty();
  }

  /**
   * Carries out neighbours in a pipeline, reads among them, in one entry of the log.
   *
   * @return their replies; empty if nothing was done, as for keys of several groups or long
   *     replies. Fails only if the outcome is unknown
   */
  default CompletableFuture<Optional<List<RedisReply>>> executeRun(
      List<RedisCommand> run, RequestOptions options) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** Where blocking calls wait; without it they answer at once, as in a transaction. */
  default Optional<Blocking> blocking() {
    return Optional.empty();
  }

  /** Counts the command {@code name} for those who plan splits, if its keys must share a group. */
  default void countTogether(String name, RedisCommand command) {}
}
