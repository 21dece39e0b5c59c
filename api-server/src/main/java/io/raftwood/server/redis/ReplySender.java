package io.raftwood.server.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.blocking.Answer;
import io.raftwood.server.http.Failure;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.LongReads;
import io.raftwood.server.http.call.Outcome;
import io.raftwood.server.redis.resp.Reply;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import static io.raftwood.concurrent.Futures.failure;

/** Writes the replies of one connection, and does the accounting that ends each request. */
record ReplySender(RedisContext edge, Session session, ReplyWriter out, BlockingRequests blocking) {
  void send(ParsedRequest call, CompletableFuture<Replicated<RedisReply>> answer) {
    Optional<Throwable> failure = failure(answer);
    if (failure.isPresent()) {
      fail(call, failure.get());
    } else {
      send(call, answer.join().value());
    }
  }

  void fail(ParsedRequest call, Throwable failure) {
    Failure known = Failure.of(failure);
    out.reply(Failures.error(known));
    finish(call, known.outcome().token());
  }

  void send(ParsedRequest call, RedisReply reply) {
    session.memory().work().release();
    RedisReply said =
        call.writes() ? reply : OutputBufferAccount.admitted(reply, edge.shared().answers());
    out.reply(said);
    if (call.data().isPresent()) {
      edge.metrics().statistics().lookedUp(call.data().get(), said);
      if (!(said instanceof RedisReply.Error) && !call.has(CommandFlag.BLOCKING)) {
        edge.store().countTogether(call.name(), call.data().get());
      }
    }
    finish(call, said instanceof RedisReply.Error ? "error" : Outcome.OK.token());
  }

  /** Releases the memory of {@code call}, whose reply has been written, and counts it. */
 void finish(ParsedRequest call, String outcome) {
    session.memory().release(call.request().granted());
    session.memory().work().release();
    session.transaction().settle();
    edge.answered(session, blocking.withoutWait(call), outcome);
  }
}
