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
 * io.raftwood.raft.failure.ReplicationException} only. A command that the stored state does not
 * allow gets a {@link RedisReply.Error}, not a failure.
 */
public interface RedisStore {
  /**
   * Executes a command: a write once it is committed on a majority and applied, a read with the
   * consistency that the options ask for.
   *
   * <p>A {@link RedisWrite} or {@link RedisRead} joins the options' bundle. If it fails there with
   * {@code SlotsMovedException}, the caller adds nothing more and sends it again alone. A {@link
   * RedisListing} asks all groups and travels alone. It can take long, also on the calling thread,
   * and so can a read of many keys.
   */
  CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command, RequestOptions options);

  /**
   * Like {@link #execute} for a listing, which may collect many names.
   *
   * @param memory is told their bytes as they come; an exception from it fails the listing
   */
  default CompletableFuture<Replicated<RedisReply>> list(
      RedisListing listing, RequestOptions options, LongConsumer memory) {
    return execute(listing, options);
  }

  /**
   * The {@code GET} replies for a prefix of {@code keys}, possibly empty, that this node can serve
   * at once under its lease. Each reply is at least as new as the one before.
   */
  default List<RedisReply> getByLease(List<Bytes> keys) {
    return List.of();
  }

  /**
   * The reply to {@code command}, if it is a read of few rows that this node can serve at once
   * under its lease. It is {@link io.raftwood.redis.RedisErrors#LONG} if they turn out to be too
   * many or too large.
   */
  default Optional<RedisReply> readByLease(RedisCommand command) {
    return Optional.empty();
  }

  /**
   * Executes consecutive commands of a pipeline, including reads, in one entry of the log.
   *
   * @return their replies; empty if nothing was done, as for keys of several groups or large
   *     replies. Fails only if the outcome is unknown
   */
  default CompletableFuture<Optional<List<RedisReply>>> executeRun(
      List<RedisCommand> run, RequestOptions options) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** Where blocking calls wait; without it they reply at once, as in a transaction. */
  default Optional<Blocking> blocking() {
    return Optional.empty();
  }

  /** Counts the command {@code name} for split planning, if its keys must share a group. */
  default void countTogether(String name, RedisCommand command) {}

  /** Like {@link #countTogether} for a blocking call; the result must be run when that ends. */
  default Runnable countWaiting(String name, RedisCommand command) {
    return () -> {};
  }
}
