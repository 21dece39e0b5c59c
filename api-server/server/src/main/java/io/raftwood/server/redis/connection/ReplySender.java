package io.raftwood.server.redis.connection;

import static io.raftwood.concurrent.Futures.failure;

import io.raftwood.raft.Replicated;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.server.client.Failure;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.redis.command.AuditedCommand;
import io.raftwood.server.redis.command.SubscribeCommands;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.Failures;
import io.raftwood.server.redis.session.OutputBufferAccount;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.ReplyMode;
import io.raftwood.server.redis.session.Session;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Writes the replies of one connection, and does the accounting that ends each request. */
record ReplySender(
    RedisContext context,
    Session session,
    ReplyWriter out,
    BlockingRequests blocking,
    ConnectionUsage usage) {
  void send(ParsedRequest call, CompletableFuture<Replicated<RedisReply>> reply) {
    Optional<Throwable> failure = failure(reply);
    if (failure.isPresent()) {
      fail(call, failure.get());
    } else {
      send(call, reply.join().value());
    }
  }

  /**
   * Ends {@code calls}, which were run as one local command: each gets a failure, if there is one.
   */
  void sendLocal(List<ParsedRequest> calls, CompletableFuture<RespReply> reply) {
    Optional<Throwable> failure = failure(reply);
    if (failure.isPresent() && failure.get() instanceof RedisSyntaxException refused) {
      calls.forEach(call -> send(call, refused.reply()));
    } else if (failure.isPresent()) {
      calls.forEach(call -> fail(call, failure.get()));
    } else {
      long before = out.length();
      reply.join().writeTo(outFor(calls.get(0)));
      // A HELLO takes effect even if its reply is dropped.
      out.use(session.protocol());
      long each = (out.length() - before) / calls.size();
      calls.forEach(call -> finish(call, Outcome.OK.token(), each));
    }
  }

  void fail(ParsedRequest call, Throwable failure) {
    Failure known = Failure.of(failure);
    finish(call, known.outcome().token(), write(call, Failures.error(known)));
    if (isUnheard()) {
      // Each further write could wait for its timeout, and take effect long after its client left.
      session.end();
    }
  }

  /** Whether the client has left. */
  boolean isUnheard() {
    return blocking.isClosed();
  }

  void send(ParsedRequest call, RedisReply reply) {
    session.memory().work().release();
    RedisReply said =
        call.writes() ? reply : OutputBufferAccount.admitted(reply, context.shared().replies());
    long bytes = write(call, said);
    if (call.data().isPresent()) {
      context.metrics().statistics().lookedUp(call.data().get(), said);
    }
    finish(call, Failures.outcome(said), bytes);
  }

  /** Returns the bytes that the client gets. */
  private long write(ParsedRequest call, RedisReply reply) {
    if (reply instanceof RedisReply.Error error) {
      AuditedCommand.denied(context.shared(), session, call, error);
    }
    long before = out.length();
    outFor(call).reply(reply);
    return out.length() - before;
  }

  /** Confirms {@code call}, whose memory a transaction has taken over. */
  void queued(ParsedRequest call) {
    count(call, Outcome.OK.token(), write(call, new RedisReply.Status("QUEUED")));
  }

  /** The connection's output, or one that is dropped. Subscriptions are always confirmed. */
  private ReplyWriter outFor(ParsedRequest call) {
    return session.replyMode() == ReplyMode.ON
            || call.name().equals("reset")
            || SubscribeCommands.changesSubscriptions(call)
        ? out
        : new ReplyWriter(context.metrics().statistics()::error);
  }

  /** Releases the memory of {@code call}, whose reply has been written, and counts it. */
  private void finish(ParsedRequest call, String outcome, long replyBytes) {
    session.memory().release(call.request().granted());
    session.memory().work().release();
    session.transaction().settle();
    session.tracking().replied(call);
    count(call, outcome, replyBytes);
  }

  private void count(ParsedRequest call, String outcome, long replyBytes) {
    session.replyIn(session.replyMode().next());
    ParsedRequest timed = blocking.withoutWait(call);
    long now = System.nanoTime();
    context.replied(session, timed, outcome, now);
    usage.replied(timed, replyBytes, now);
  }
}
