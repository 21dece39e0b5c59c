package io.raftwood.server.redis;

import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.http.SharedServerContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Has the store carry out transactions for commands of a connection. */
record TransactionRunner(RedisStore store, SharedServerContext shared) {
  /**
   * What the store answers; the future fails with a {@link RedisSyntaxException} if that is an
   * error. It completes as that of {@link LocalCommand.Body#run}.
   */
  CompletableFuture<RedisReply> ask(Session session, RedisTransaction calls) {
    return store
        .execute(calls, shared.options(session.executor(), Optional.empty()))
        .thenApply(
            done -> {
              RedisReply reply =
                  calls.writes()
                      ? done.value()
                      : OutputBufferAccount.admitted(done.value(), shared.answers());
              if (reply instanceof RedisReply.Error error) {
                throw new RedisSyntaxException(error);
              }
              store.countTogether("multi", calls);
              return reply;
            });
  }
}
