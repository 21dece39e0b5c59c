package io.raftwood.server.redis.connection;

import io.raftwood.memory.ReplyScope;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.server.redis.command.AuditedCommand;
import io.raftwood.server.redis.command.SubscribeCommands;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.ClientTracking;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.OutputBufferAccount;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.PartialReply;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the requests of one connection in their order of arrival, and replies in that order.
 * Confined to the connection's I/O thread.
 */
public final class RequestQueue {

  /** Reading from the client pauses while this many bytes of requests are queued. */
  private static final int FULL_BYTES = 256 << 10;

  /** What libraries send ahead of a connection's first request. */
  private static final Set<String> HANDSHAKE = Set.of("hello", "auth", "client", "select", "ping");

  private final RedisContext context;
  private final Session session;
  private final ReplyWriter out;
  private final OutputBufferAccount untaken;
  private final PendingResult result;
  private final BlockingRequests blocking;
  private final Pipeline waiting;

  private final ReplySender sender;
  private final DataRequests data;
  private final PipelinedTransactions transactions;
  private final SubscriptionRequests subscriptions;
  private boolean atFence;
  private boolean closed;

  /** Writes replies to {@code out}; calls {@code goOn} after each one that had to be awaited. */
  public RequestQueue(RedisContext context, Session session, ReplyWriter out, Runnable goOn) {
    this.context = context;
    this.session = session;
    this.out = out;
    this.waiting = new Pipeline(session, context.shared().replies(), context.metrics().monitors());
    session.info().measureBy(waiting::bytes, out::length);
    this.untaken = new OutputBufferAccount(out, context.shared().replies());
    this.result = new PendingResult(session.executor(), goOn, session::end);
    session.subscriptions().onMessage(goOn);
    this.blocking = new BlockingRequests(context, session, out);
    this.sender =
        new ReplySender(
            context,
            session,
            out,
            blocking,
            new ConnectionUsage(context.shared().sampler(), session));
    this.data = new DataRequests(waiting, result, sender);
    this.transactions = new PipelinedTransactions(waiting, result, sender, data);
    this.subscriptions = new SubscriptionRequests(waiting, result, sender);
  }

  public void add(Request request, long nanos) {

    ParsedRequest call =
        session.node().sentinel()
            ? local(request, nanos)
            : ParsedRequest.of(request, context.commands(), nanos, session.database());
    waiting.add(isHidden(call) ? local(request, nanos) : call);
  }

  private ParsedRequest local(Request request, long nanos) {
    return ParsedRequest.local(request, context.commands(), nanos, session.database());
  }

  private boolean isHidden(ParsedRequest call) {
    return !context.backend().json().getAsBoolean()
        && CommandTable.has(call.name(), CommandFlag.JSON);
  }

  /** Queues a protocol error: {@code error} is the connection's last reply. */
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

  /** The memory that the queued requests take. */
  long bytes() {
    return waiting.bytes();
  }

  boolean isFull() {
    return waiting.bytes() >= Math.min(FULL_BYTES, context.share().callBytes());
  }

  /** Whether all replies that will ever be written for the queued requests are written. */
  public boolean isIdle() {
    return !result.isPending() && !data.isSuspended() && (waiting.isEmpty() || session.isEnded());
  }

  /** Whether {@link #run} has work to do. */
  public boolean isReady() {
    return hasCall()
        || session.tracking().hasOutput()
        || session.subscriptions().hasMessage(context.shared().replies());
  }

  /** Whether a subscription command is next, but for commands such as {@code SELECT}. */
  boolean isSubscriptionNext() {
    return waiting
        .peekPast(call -> HANDSHAKE.contains(call.name()))
        .filter(SubscribeCommands::changesSubscriptions)
        .isPresent();
  }

  /** Whether the next request waits at the {@link SubscriptionFence}. */
  boolean isAtFence() {
    return atFence;
  }

  private boolean hasCall() {
    return !result.isPending() && !isIdle();
  }

  /** Executes requests until one has to be awaited, or the output buffer is full. */
  public void run() {
    ReplyScope.run(this::runReady);
  }

  private void runReady() {
    endIfRevoked();
    session.subscriptions().write(out, context.shared().replies());
    invalidate();
    while (hasCall() && untaken.leavesCapacity(context.share().replyBytes())) {
      if (data.isSuspended()) {
        data.resume();
      } else {
        execute(waiting.take());
      }
      endIfRevoked();
      invalidate();
    }
    subscriptions.releaseWaiters();
  }

  /** Libraries log in only when they connect, so an open connection without a user is stranded. */
  private void endIfRevoked() {
    if (session.user().isRevoked()) {
      session.end();
    }
  }

  /** Invalidations take turns with replies, so that a long pipeline does not hold them back. */
  private void invalidate() {
    ClientTracking tracking = session.tracking();
    if (!result.isPending() && !data.isSuspended()) {
      tracking.settle();
    }
    tracking.supervise(out);
    if (tracking.hasOutput() && untaken.leavesCapacity(context.share().replyBytes())) {
      tracking.write(out);
    }
  }

  /** See {@link SubscriptionRequests#readInputBy}. */
  void readInputBy(Runnable task) {
    subscriptions.readInputBy(task);
  }

  /** Releases what the connection holds, after it has closed. Idempotent. */
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    blocking.close();
    subscriptions.close();
    session.subscriptions().clear();
    session.tracking().close();
    session.transaction().close();
    session.memory().close();
    untaken.close();
  }

  /** The account of the replies that the client has not read. */
  public OutputBufferAccount untaken() {
    return untaken;
  }

  public BlockingRequests blocking() {
    return blocking;
  }

  private void execute(ParsedRequest call) {
    if (transactions.reply(call)) {
      return;
    }
    try {
      List<RedisTransaction> together = transactions.peek(call);
      if ((!together.isEmpty() || usesData(call)) && waitsAtFence(call)) {
        return;
      }
      SubscribeCommands.requireAllowed(session, call);
      if (!together.isEmpty()) {
        transactions.run(call, together);
        return;
      }
      begin(
          Refusals.loadsWithoutStoring(session.user(), call)
              ? call.with(context.commands().get(call.name()))
              : call);
    } catch (RedisSyntaxException e) {
      AuditedCommand.refused(context.shared().audit(), session, call, e.reply());
      if (!session.user().isRevoked()) {
        sender.send(call, e.reply());
      }
    } catch (RuntimeException e) {
      // A bug; but without a reply the client would mistake the next reply for this one.
      sender.fail(call, e);
    }
  }

  private boolean usesData(ParsedRequest call) {
    return session.transaction().isOpen() ? call.name().equals("exec") : call.data().isPresent();
  }

  /** Queues {@code call} again if subscriptions of the client's other connections go first. */
  private boolean waitsAtFence(ParsedRequest call) {
    if (waiting.isFenced() || !session.user().isAdmitted()) {
      return false;
    }
    Optional<CompletableFuture<Void>> settled =
        context.fence().before(session, subscriptions, call.begunNanos());
    if (settled.isPresent()) {
      waiting.putBack(call);
      waiting.markFenced();
      atFence = true;
      result.await(settled.get(), () -> atFence = false);
    }
    return settled.isPresent();
  }

  private void begin(ParsedRequest call) {
    if (session.transaction().isOpen() && !call.isAtOnce()) {
      enqueue(call);
    } else if (call.refusal().isPresent()) {
      if (call.request().droppedName().toUtf8().equalsIgnoreCase("watch")) {
        session.transaction().beginWatch();
      }
      sender.send(call, call.refusal().get());
    } else if (SubscribeCommands.changesSubscriptions(call)) {
      subscriptions.run(call);
    } else if (call.own().isPresent()) {
      runOwn(call);
    } else if (sender.isUnheard() && !call.writes() && !call.blocks()) {
      session.memory().release(call.request().granted());
    } else {
      Refusals.requireData(session.user(), call);
      OutputBufferAccount.requireCapacityFor(call, context.shared().replies());
      session.memory().work().addCopy(call.request().bytes());
      data.run(call);
    }
  }

  /** Queues {@code call} for {@code EXEC}; the transaction takes over its memory. */
  private void enqueue(ParsedRequest call) {
    Optional<RedisReply.Error> refusal = session.transaction().add(call, session.user());
    if (refusal.isPresent()) {
      AuditedCommand.refused(context.shared().audit(), session, call, refusal.get());
      sender.send(call, refusal.get());
    } else {
      sender.queued(call);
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
    // Some commands, such as ECHO, repeat their arguments in the reply. WATCH does not, and
    // refused here it would leave EXEC unguarded.
    if (!call.name().equals("watch")) {
      OutputBufferAccount.requireCapacity(call.request().bytes(), context.shared().replies());
    }
    CompletableFuture<RespReply> reply = command.run(session, call.request().arguments());
    result.await(reply, () -> replyOwn(call, reply));
  }

  private void replyOwn(ParsedRequest call, CompletableFuture<RespReply> reply) {
    if (!reply.isCompletedExceptionally() && reply.join() instanceof PartialReply part) {
      part.writeTo(out);
      waiting.putBack(call.with(part.rest()));
      if (sender.isUnheard()) {
        session.end();
      }
    } else {
      sender.sendLocal(List.of(call), reply);
    }
  }
}
