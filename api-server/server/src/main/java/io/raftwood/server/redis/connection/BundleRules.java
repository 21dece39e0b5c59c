package io.raftwood.server.redis.connection;

import static io.raftwood.concurrent.Futures.failure;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.SendAloneException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.server.redis.session.ParsedRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tells which calls of a bundle have to be sent again. */
final class BundleRules {
  private BundleRules() {}

  /** The keys of a read, or none if a write can change its reply without an event of theirs. */
  static List<Bytes> keysThatShowChanges(ParsedRequest read) {
    return read.has(CommandFlag.SCRIPT)
            || read.has(CommandFlag.UNDECLARED_KEYS)
            || read.has(CommandFlag.SHOWS_DELIVERIES)
        ? List.of()
        : RedisTransaction.keys(read.data().orElseThrow());
  }

  /**
   * Whether the bundle caused the failure. On a full disk a delete is rejected along with an
   * insert, and an old command along with one that needs a higher feature level; large values do
   * not fit into one log entry or message; and large objects are read on other threads. Every write
   * after such a request was rejected too.
   */
  static boolean areToBlame(boolean writes, CompletableFuture<Replicated<RedisReply>> reply) {
    Optional<Throwable> failure = failure(reply);
    if (isLeftOut(reply) || failure.isPresent() && failure.get() instanceof LevelTooLowException) {
      return true;
    }
    if (!writes) {
      return failure.isPresent()
          ? failure.get() instanceof OverloadedException
          : reply.join().value().equals(RedisErrors.LONG);
    }
    return failure.isPresent()
        ? failure.get() instanceof DiskFullException
        : reply.join().value().equals(RedisErrors.CROWDED);
  }

  /**
   * Whether the call, or a write before it, was not sent because it cannot keep its place in the
   * bundle, or could overtake a write to another group.
   */
  static boolean isLeftOut(CompletableFuture<?> reply) {
    return failure(reply)
        .filter(
            cause -> cause instanceof SendAloneException || SlotsMovedException.isCauseOf(cause))
        .isPresent();
  }
}
