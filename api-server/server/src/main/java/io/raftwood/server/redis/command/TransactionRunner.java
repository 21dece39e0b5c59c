package io.raftwood.server.redis.command;

import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.store.ConnectionStore;
import io.raftwood.redis.store.CrossingCounter;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.redis.session.OutputBufferAccount;
import io.raftwood.server.redis.session.Session;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Executes the transactions of a connection's commands on the store. */
public record TransactionRunner(
    ConnectionStore store, CrossingCounter crossings, SharedContext shared) {
  /**
   * The store's reply. It completes like the future of {@link
   * io.raftwood.server.redis.session.LocalCommand.Body#run}.
   */
  CompletableFuture<RedisReply> ask(Session session, RedisTransaction calls) {
    session.node().count(crossings, "multi", calls);
    return AuditedCommand.run(
            shared.audit(),
            session,
            "exec",
            calls,
            session.node().adapt(shared.options(session.executor(), Optional.empty())),
            options -> session.tracking().store(store).execute(calls, options))
        .thenApply(done -> calls.writes() ? done.value() : admitted(session, done.value()));
  }

  /** The copies of the calls are garbage by now, and must not count against their own reply. */
  private RedisReply admitted(Session session, RedisReply reply) {
    session.memory().work().release();
    return OutputBufferAccount.admitted(reply, shared.replies());
  }
}
