package io.raftwood.redis.store;

import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import java.util.concurrent.CompletableFuture;

/**
 * The store as Redis' clients see it, on any node. Thread-safe; no method blocks.
 *
 * <p>Futures complete on the options' executor, or are complete on return, and fail with a {@link
 * io.raftwood.raft.failure.ReplicationException} only. A command that the stored state does not
 * allow gets a {@link RedisReply.Error}, not a failure.
 */
@FunctionalInterface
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
}
