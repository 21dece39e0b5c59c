package io.raftwood.server.redis.connection;

import io.raftwood.raft.Replicated;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.blocking.BlockedCall;
import io.raftwood.redis.blocking.BlockingCall;
import io.raftwood.redis.blocking.BlockingReply;
import io.raftwood.redis.blocking.Caller;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The blocking requests of one connection: the one that waits, and the receipts of unsent replies.
 * Confined to the connection's I/O thread.
 */
public final class BlockingRequests {
  private final RedisContext context;
  private final Session session;
  private final ReplyWriter out;
  private final Deque<Unsent> unsent = new ArrayDeque<>();
  private BooleanSupplier gone = () -> false;
  private Runnable poll = () -> {};
  private Optional<ParsedRequest> waiting = Optional.empty();
  private long sentBytes;
  private boolean stopped;
  private boolean closed;

  /** When a blocking request last ended the wait that its client asked for. */
  private OptionalLong waitEndNanos = OptionalLong.empty();

  /** The receipt of a reply that is sent once the connection has sent {@code endBytes} in all. */
  private record Unsent(BlockingReply.Receipt receipt, long endBytes) {}

  BlockingRequests(RedisContext context, Session session, ReplyWriter out) {
    this.context = context;
    this.session = session;
    this.out = out;
  }

  /** Sets the check for whether the client has closed the connection, and what updates it. */
  public void noticeClosingBy(BooleanSupplier closing, Runnable update) {
    gone = closing;
    poll = update;
  }

  /** Whether a blocking request is in flight. */
  public boolean isWaiting() {
    return waiting.isPresent();
  }

  /** Starts {@code request}; {@link #end} has to follow its completion. */
  CompletableFuture<BlockingReply> start(ParsedRequest request) {
    BlockingCall call = BlockingCall.of(request.data().orElseThrow()).orElseThrow();
    session.memory().work().add(Awaited.bytes(call.awaited()));
    BlockedCall blocked =
        new BlockedCall(context.backend().blocking().orElseThrow(), call, new Connection());
    waiting = Optional.of(request);
    session.blockedIn(Optional.of(blocked));
    CompletableFuture<BlockingReply> reply = blocked.start();
    if (stopped) {
      blocked.stop();
    }
    return reply;
  }

  /** The call has ended; {@code write} gives its reply to the writer. */
  void end(Optional<BlockingReply> result, Consumer<RedisReply> write) {
    waiting = Optional.empty();
    session.blockedIn(Optional.empty());
    waitEndNanos =
        OptionalLong.of(result.map(BlockingReply::waitEndNanos).orElseGet(System::nanoTime));
    if (result.isEmpty()) {
      return;
    }
    result.get().reply().ifPresentOrElse(write, session::end);
    result.get().receipt().ifPresent(this::keep);
  }

  private void keep(BlockingReply.Receipt receipt) {
    if (closed) {
      receipt.putBack();
      session.end();
    } else {
      unsent.add(new Unsent(receipt, sentBytes + out.length()));
      // A client that has turned its replies off has nothing to wait for.
      sent(0);
    }
  }

  /** {@code request} without the time that it, or a predecessor, has spent blocked on purpose. */
  ParsedRequest withoutWait(ParsedRequest request) {
    return waitEndNanos.isPresent() && request.begunNanos() - waitEndNanos.getAsLong() < 0
        ? request.begunAt(waitEndNanos.getAsLong())
        : request;
  }

  /** Counts {@code bytes} written to the socket, and confirms the receipts of sent replies. */
  public void sent(long bytes) {
    sentBytes += bytes;
    while (!unsent.isEmpty() && unsent.element().endBytes() <= sentBytes) {
      unsent.remove().receipt().delivered();
    }
  }

  /** Ends the waiting call if its user has lost a right or the credential. */
  public void checkRights() {
    if (session.user().isRevoked()) {
      stop();
    } else {
      refusal().ifPresent(error -> session.blockedCall().ifPresent(call -> call.unblock(error)));
    }
  }

  private Optional<RedisReply.Error> refusal() {
    try {
      if (waiting.isPresent() && !session.user().isUndecided()) {
        Refusals.requireData(session.user(), waiting.get());
      }
      return Optional.empty();
    } catch (RedisSyntaxException e) {
      return Optional.of(e.reply());
    }
  }

  /** Ends the current wait and all later ones: the client has gone, or the node is stopping. */
  public void stop() {
    stopped = true;
    session.blockedCall().ifPresent(BlockedCall::stop);
  }

  /** Whether no reply reaches the client any more. */
  boolean isClosed() {
    return closed;
  }

  /** Stops waiting, and puts back the elements of unsent replies. No request follows such a pop. */
  public void close() {
    closed = true;
    stop();
    while (!unsent.isEmpty()) {
      unsent.removeLast().receipt().putBack();
      session.end();
    }
  }

  private final class Connection implements Caller {
    @Override
    public Executor executor() {
      return session.executor();
    }

    @Override
    public CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command) {
      return context.execute(command, context.shared().options(executor(), Optional.empty()));
    }

    @Override
    public boolean isGone() {
      return closed || gone.getAsBoolean() || session.user().isRevoked();
    }

    @Override
    public void poll() {
      poll.run();
    }

    @Override
    public Optional<RedisReply.Error> refusal() {
      return BlockingRequests.this.refusal();
    }
  }
}
