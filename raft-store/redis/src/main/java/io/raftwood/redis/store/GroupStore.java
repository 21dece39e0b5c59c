package io.raftwood.redis.store;

import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/** The data groups, as Redis' commands reach them: one by one, as a listing or as a run. */
public interface GroupStore extends RedisStore {
  /**
   * Like {@link #execute} for a listing, which may collect many names.
   *
   * @param memory is told their bytes as they come; an exception from it fails the listing
   */
  CompletableFuture<Replicated<RedisReply>> list(
      RedisListing listing, RequestOptions options, LongConsumer memory);

  /**
   * Executes consecutive commands of a pipeline, including reads, in one entry of the log.
   *
   * @return their replies; empty if nothing was done, as for keys of several groups or large
   *     replies. Fails only if the outcome is unknown
   */
  CompletableFuture<Optional<List<RedisReply>>> executeRun(
      List<RedisCommand> run, RequestOptions options);

  /**
   * Like {@code FLUSHDB} of {@code database}, 1 to 15, but also removes its tables and trees.
   * Replies and fails as that command does.
   */
  CompletableFuture<Replicated<RedisReply>> flushWhole(int database, RequestOptions options);
}
