package io.raftwood.redis.blocking;

import io.raftwood.raft.Replicated;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The connection of a {@link BlockedCall}. All methods except {@link #executor} run on that
 * executor.
 */
public interface Caller {
  /** Runs tasks on the connection's thread. */
  Executor executor();

  /** Executes {@code command} within the time limit of a request; see {@code RedisStore}. */
  CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command);

  /** Whether the client has closed the connection, or its own side of it. */
  boolean isGone();

  /** Brings {@link #isGone} up to date, at the price of a system call. */
  default void poll() {}

  /** The error reply if the user is no longer authorized for the call. */
  Optional<RedisReply.Error> refusal();
}
