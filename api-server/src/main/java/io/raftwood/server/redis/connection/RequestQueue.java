package io.raftwood.server.redis.connection;

import static io.raftwood.concurrent.Futures.failure;

import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.redis.command.LoginCommands;
import io.raftwood.server.redis.command.SubscribeCommands;
import io.raftwood.server.redis.resp.Reply;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.OutputBufferAccount;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the requests of one connection in their order of arrival, and replies in that order.
 * Confined to the connection's I/O thread.
 */
public final class RequestQueue {

  /** Nothing more is read from the client while so much waits. */
  private static final int FULL_BYTES = 256 << 10;

  private final RedisContext context;
  private final Session session;
  private final ReplyWriter out;
  private final OutputBufferAccount untaken;
  private final PendingResult result;
  private final BlockingRequests blocking;
  private final Pipeline waiting;

  private final ReplySender sender;
  private final DataRequests data;

  /**
   * Answers to {@code out}.
   *
   * @param goOn is called after an answer that had to be awaited
   */
  public RequestQueue(RedisContext context, Session session, ReplyWriter out, Runnable goOn) {
    this.context = context;
    this.session = session;
    this.out = out;
    this.waiting = new Pipeline(session, context.shared().replies());
    this.untaken = new OutputBufferAccount(out, context.shared().replies());
    this.result = new PendingResult(session.executor(), goOn, session::end);
    session.subscriptions().onMessage(goOn);
    this.blocking = new BlockingRequests(context, session, out);
    this.sender = new ReplySender(context, session, out, blocking);
    this.data = new DataRequests(waiting, result, sender);
  }

  /** Takes a request. */
  public void add(Request request, long nanos) {
    waiting.add(ParsedRequest.of(request, context.commands(), nanos, session.database()));
  }

  /** Takes note that nothing further can be understood: {@code error} is the last reply. */
  public void addEnd(String error, long nanos) {
    LocalCommand end =
        LocalCommand.open(
            "",
            0,
            (ended, arguments) -> {
              ended.end();
              return reply -> reply.error("ERR", error);
            });
    Request nothing = new Request(List.of(), Optional.empty(), 0, 0);
    waiting.add(
        new ParsedRequest(
            "", nothing, nanos, 0, Optional.empty(), Optional.of(end), Optional.empty()));
  }

  /** Whether enough waits. */
  boolean isFull() {
    return waiting.bytes() >= Math.min(FULL_BYTES, context.share().callBytes());
  }

  /** Whether everything is answered that will be. */
  public boolean isIdle() {
    return !result.isPending() && !data.isSuspended() && (waiting.isEmpty() || session.isEnded());
  }

  /** Whether {@link #run} would go on. */
  public boolean isReady() {
    return hasCall() || session.subscriptions().hasMessage(context.shared().replies());
  }

  private boolean hasCall() {
    return !result.isPending() && !isIdle();
  }

  /** Carries out calls until one has to be awaited, or the client has to take replies first. */
  public void run() {
    session.subscriptions().write(out, context.shared().replies());
    while (hasCall() && untaken.leavesCapacity(context.share().replyBytes())) {
      if (data.isSuspended()) {
        data.resume();
      } else {
        carryOut(waiting.take());
      }
    }
  }

  /** What waits for the client. */
  public OutputBufferAccount untaken() {
    return untaken;
  }

  public BlockingRequests blocking() {
    return blocking;
  }

  private void carryOut(ParsedRequest call) {
    try {
      SubscribeCommands.requireAllowed(session, call);
      begin(
          Refusals.loadsWithoutStoring(session.user(), call)
              ? call.with(context.commands().get(call.name()))
              : call);
    } catch (RedisSyntaxException e) {
      sender.send(call, e.reply());
    } catch (RuntimeException e) {
      // A fault; but without a reply the client would take the next one for it.
      sender.fail(call, e);
    }
  }

  private void begin(ParsedRequest call) {
    if (session.transaction().isOpen() && !session.user().isAdmitted()) {
      runLoggedOut(call);
    } else if (session.transaction().isOpen() && !call.isAtOnce()) {
      putOff(call);
    } else if (call.refusal().isPresent()) {
      sender.send(call, call.refusal().get());
    } else if (call.own().isPresent()) {
      runOwn(call);
    } else {
      Refusals.requireData(session.user(), call);
      OutputBufferAccount.requireCapacityFor(call, context.shared().replies());
      session.memory().reserveCopy(call.request().bytes());
      data.run(call);
    }
  }

  /**
   * A client that was logged out behind {@code MULTI} may log in at once. Its transaction fails,
   * but stays open up to {@code EXEC} or {@code DISCARD}: no call of it may be carried out alone.
   */
  private void runLoggedOut(ParsedRequest call) {
    session.transaction().refuse();
    if (LoginCommands.NAMES.contains(call.name()) && call.own().isPresent()
        || call.isAtOnce() && call.own().orElseThrow().open()) {
      runOwn(call);
      return;
    }
    if (call.name().equals("exec") || call.name().equals("discard")) {
      session.transaction().end();
    }
    sender.send(call, Refusals.stranger(session.user()));
  }

  /** Leaves {@code call} to {@code EXEC}, with its memory. */
  private void putOff(ParsedRequest call) {
    Optional<RedisReply.Error> refusal = session.transaction().add(call, session.user());
    if (refusal.isPresent()) {
      sender.send(call, refusal.get());
    } else {
      out.status("QUEUED");
      context.replied(session, blocking.withoutWait(call), Outcome.OK.token());
    }
  }

  private void runOwn(ParsedRequest call) {
    LocalCommand command = call.own().orElseThrow();
    if (!command.open()) {
      Refusals.requireKnown(session.user());
    }
    if (!command.takes(call.request().arguments())) {
      session.transaction().refuse();
    }
    // Some say again what they were told.
    OutputBufferAccount.requireCapacity(call.request().bytes(), context.shared().replies());
    CompletableFuture<Reply> reply = command.run(session, call.request().arguments());
    result.await(reply, () -> replyOwn(call, reply));
  }

  private void replyOwn(ParsedRequest call, CompletableFuture<Reply> reply) {
    Optional<Throwable> failure = failure(reply);
    if (failure.isPresent() && failure.get() instanceof RedisSyntaxException refused) {
      sender.send(call, refused.reply());
    } else if (failure.isPresent()) {
      sender.fail(call, failure.get());
    } else {
      reply.join().writeTo(out);
      sender.finish(call, Outcome.OK.token());
    }
  }
}
