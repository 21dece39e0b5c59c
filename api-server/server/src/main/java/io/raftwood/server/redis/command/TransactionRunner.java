package io.raftwood.server.redis.command;

import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.redis.store.ConnectionStore;
import io.raftwood.redis.store.CrossingCounter;
import io.raftwood.redis.store.MissingKeys;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.redis.session.OutputBufferAccount;
import io.raftwood.server.redis.session.Session;
import io.raftwood.watch.EventFeed.Moment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Executes the transactions of a connection's commands on the store. */
public record TransactionRunner(
    ConnectionStore store, CrossingCounter crossings, MissingKeys missing, SharedContext shared) {
  private static final RedisReply NO_REVISION = new RedisReply.Number(0);

  /**
   * The store's reply. It completes like the future of {@link
   * io.raftwood.server.redis.session.LocalCommand.Body#run}.
   */
  CompletableFuture<RedisReply> ask(Session session, RedisTransaction calls) {
    session.node().count(crossings, "multi", calls);
    return send(session, calls);
  }

  /** The revisions of {@code keys}, and the moments after which they were read. */
  CompletableFuture<Found> watch(Session session, List<Watched> keys) {
    RedisTransaction read = RedisTransaction.revisions(keys);
    // Only a missing key needs its moment, and that has to be taken before the key is read.
    return ask(session, read)
        .thenCompose(first ->
            first instanceof RedisReply.Array all && all.replies().contains(NO_REVISION)
                ? missing
                    .now(keys, options(session))
                    .thenCompose(
                        now -> send(session, read).thenApply(again -> new Found(again, now)))
                : CompletableFuture.completedFuture(new Found(first, Map.of())));
  }

  /** The result of {@link #watch}; {@code moments} may be empty if all keys exist. */
  record Found(RedisReply revisions, Map<Watched, Moment> moments) {}

  /** Like {@link #ask}, unless a key of {@code watches} has existed meanwhile. */
  CompletableFuture<RedisReply> askUnlessCreated(
      Session session, RedisTransaction calls, List<MissingKeys.Watch> watches) {
    if (watches.isEmpty()) {
      return ask(session, calls);
    }
    return missing
        .mayHaveExisted(watches, options(session))
        .thenCompose(existed ->
            existed ? CompletableFuture.completedFuture(RedisReply.NO_ARRAY) : ask(session, calls));
  }

  private RequestOptions options(Session session) {
    return session.node().adapt(shared.options(session.executor(), Optional.empty()));
  }

  private CompletableFuture<RedisReply> send(Session session, RedisTransaction calls) {
    return AuditedCommand.run(
            shared.audit(),
            session,
            "exec",
            calls,
            options(session),
            options -> session.tracking().store(store).execute(calls, options))
        .thenApply(done -> calls.writes() ? done.value() : admitted(session, done.value()));
  }

  /** The copies of the calls are garbage by now, and must not count against their own reply. */
  private RedisReply admitted(Session session, RedisReply reply) {
    session.memory().work().release();
    return OutputBufferAccount.admitted(reply, shared.replies());
  }
}
