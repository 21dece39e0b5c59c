package io.raftwood.server.redis.connection;

import static io.raftwood.concurrent.Futures.failure;

import io.raftwood.raft.Replicated;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.server.redis.session.ParsedRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tells which calls of a bundle have to be sent again alone. */
final class Neighbours {
  private Neighbours() {}

  /**
   * On a full disk a removal is refused if an addition travels with it, and an old command with one
   * that needs a higher feature level; long values do not fit into one entry of the log, or one
   * message; and large objects are looked at elsewhere. Every write behind such a call was refused,
   * too.
   */
  static boolean areToBlame(ParsedRequest call, CompletableFuture<Replicated<RedisReply>> reply) {
    Optional<Throwable> failure = failure(reply);
    if (spansGroups(reply)
        || failure.isPresent() && failure.get() instanceof LevelTooLowException) {
      return true;
    }
    if (!call.writes()) {
      return failure.isPresent()
          ? failure.get() instanceof OverloadedException
          : reply.join().value().equals(RedisErrors.LONG);
    }
    return failure.isPresent()
        ? failure.get() instanceof DiskFullException
        : reply.join().value().equals(RedisErrors.CROWDED);
  }

  /**
   * Whether the call, or a write before it, was not sent because its keys are in several groups.
   */
  static boolean spansGroups(CompletableFuture<?> reply) {
    return failure(reply).filter(SlotsMovedException::isCauseOf).isPresent();
  }
}
