package io.raftwood.server.redis.connection;

import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.redis.resp.ProtocolException;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.resp.RequestReader;
import io.raftwood.server.redis.session.Session;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The flow control of one connection. Reads while requests can be queued, and writes as fast as the
 * client reads. A connection outlives its client until the writes that have arrived have run. There
 * is no idle timeout: clients pool connections. Confined to the connection's I/O thread, except for
 * the methods of {@link ClientConnection}.
 */
public final class RedisConnection implements ClientConnection {
  private static final long LOOK_MILLIS = 250;

  /** How much is read beyond a blocked request, to detect a closed connection. */
  private static final int BEHIND_BLOCKED_BYTES = 1 << 20;

  private final ClientSocket socket;
  private final RedisContext context;
  private final Consumer<ReplyWriter> announcer;
  private final Session session;
  private final Runnable unlist;
  private final RequestReader requests;
  private final ReplyWriter replies;
  private final RequestQueue calls;
  private final InputBuffer unparsed;
  private long lastMoveNanos = System.nanoTime();

  /** Whether the client has violated the protocol. */
  private boolean broken;

  /** Whether {@link #refill} is scheduled. */
  private boolean refilling;

  /** Whether the last reply was sent; the client is to see it before the connection closes. */
  private boolean finished;

  /** Whether {@link #look} is scheduled. */
  private boolean watched;

  /** Whether the connection closes as soon as no request or transaction is in flight. */
  private volatile boolean leaving;

  /**
   * Serves {@code socket} as {@code session}.
   *
   * @param announcer polled for Sentinel's events while the client takes them
   * @param unlist runs when the connection ends, at least once
   */
  public RedisConnection(
      ClientSocket socket,
      RedisContext context,
      Consumer<ReplyWriter> announcer,
      Session session,
      Runnable unlist) {
    this.socket = socket;
    this.context = context;
    this.announcer = announcer;
    this.session = session;
    this.unlist = unlist;
    this.requests = new RequestReader(session.memory());
    this.replies = new ReplyWriter(context.metrics().statistics()::error);
    this.calls = new RequestQueue(context, session, replies, this::proceed);
    this.unparsed = new InputBuffer(context.shared().budget().account());
    session.info().measureBy(() -> calls.bytes() + unparsed.bytes(), replies::length);
  }

  @Override
  public Session session() {
    return session;
  }

  /** Starts to read. */
  public void start() {
    calls.readInputBy(() -> {
      socket.raw().fairTurn().run();
      read(false);
    });
    calls
        .blocking()
        .noticeClosingBy(() -> socket.hasInputEnded() || socket.isClosed(), this::readToEnd);
    socket.start(
        () -> read(true), this::proceed, () -> session.executor().execute(this::socketClosed));
  }

  /** Reads what has arrived, although the selector may be seconds behind. A close comes last. */
  private void readToEnd() {
    for (int reads = 0; reads < 2; reads++) {
      long before = lastMoveNanos;
      socket.raw().forcedTurn().run();
      read(false);
      if (lastMoveNanos == before) {
        return;
      }
    }
  }

  @Override
  public void reviewUser() {
    session.executor().execute(this::proceed);
  }

  @Override
  public void stopBlocking() {
    session.executor().execute(calls.blocking()::stop);
  }

  @Override
  public void leave() {
    leaving = true;
    session.executor().execute(this::proceed);
  }

  @Override
  public void close() {
    session.end();
    unlist.run();
    socket.close();
    session.executor().execute(this::release);
  }

  /** The port's limit counts sockets, so it does not bound the connections that outlive theirs. */
  private void socketClosed() {
    if (socket.isClosed()
        || context.metrics().connections()
            > context.shared().settings().limits().connectionsMax()) {
      unlist.run();
      socket.close();
      release();
    } else {
      socket.onDistrust(this::close);
    }
  }

  private void release() {
    unparsed.clear();
    calls.close();
  }

  /**
   * Reads until the socket seems empty, as it does when this connection has had its turn.
   *
   * @param inRound whether other sockets of this selector round may be unread. They come in any
   *     order, so only subscriptions begin at once: other requests must meet them at the {@link
   *     SubscriptionFence}
   */
  private void read(boolean inRound) {
    while (wantsInput()) {
      if (!receive()) {
        socket.resumeReads();
        return;
      }
      if (inRound && !calls.isSubscriptionNext()) {
        // TLS would read on, and a close_notify would end the replies first.
        socket.deferReads();
        session.executor().execute(this::readAfterRound);
        return;
      }
      proceed();
    }
    socket.pauseReads();
  }

  private void readAfterRound() {
    proceed();
    read(false);
  }

  /** Not at the fence: with TLS 1.2, reading a close would cost the waiting request its reply. */
  private boolean wantsInput() {
    return !socket.isClosed()
        && !socket.hasInputEnded()
        && !calls.isAtFence()
        && (parsesAtOnce() || readsAhead());
  }

  private boolean parsesAtOnce() {
    return unparsed.isEmpty() && !calls.isFull();
  }

  /**
   * Most libraries read no reply until they have sent their whole pipeline. And behind a blocked
   * request, a close shows only at the end of the input.
   */
  private boolean readsAhead() {
    boolean needed =
        socket.isCongested()
            || calls.blocking().isWaiting() && unparsed.bytes() < BEHIND_BLOCKED_BYTES;
    return needed && unparsed.mayGrow() && session.user().isAdmitted();
  }

  /** Reads once; false if nothing has happened. */
  private boolean receive() {
    boolean atOnce = parsesAtOnce();
    // The quota is for small requests, which take far more memory parsed than on the wire.
    boolean limited = atOnce && requests.granted() == 0;
    ByteBuffer input =
        socket.read(limited ? context.share().inputBytes() : ClientSocket.INPUT_BYTES);
    if (!input.hasRemaining()) {
      return socket.hasInputEnded() || socket.isClosed();
    }
    if (!dropsInput()) {
      session.noteCertificate();
      if (atOnce) {
        parse(input);
      } else {
        lastMoveNanos = System.nanoTime();
      }
      unparsed.add(input);
    }
    return true;
  }

  private boolean dropsInput() {
    return broken || session.isEnded();
  }

  private void parse(ByteBuffer input) {
    lastMoveNanos = System.nanoTime();
    try {
      Optional<Request> next = requests.next(input);
      while (next.isPresent()) {
        calls.add(next.get(), lastMoveNanos);
        next = calls.isFull() ? Optional.empty() : requests.next(input);
      }
    } catch (ProtocolException e) {
      broken = true;
      calls.addEnd(e.getMessage(), lastMoveNanos);
    }
    if (requests.granted() > 0) {
      watch();
    }
  }

  /** Executes the requests that can run, and sends the replies. */
  private void proceed() {
    boolean taken;
    do {
      if (socket.isClosed()) {
        return;
      }
      calls.run();
      superviseBlocked();
      if (session.transaction().isAwaited() || session.takesAnnouncements()) {
        watch();
      }
      taken = flush();
    } while (taken && calls.isReady());
    resumeInput();
    if (taken && calls.isIdle()) {
      endIfDone();
    }
  }

  private void resumeInput() {
    if (dropsInput()) {
      unparsed.clear();
    }
    if (!refilling && !unparsed.isEmpty() && !calls.isFull()) {
      refilling = true;
      // The buffer may hold seconds of work, so the other sockets get their turns in between.
      context.shared().ports().afterRound(socket.thread()).execute(this::refill);
    }
    if (socket.isPaused() && wantsInput()) {
      socket.deferReads();
      session.executor().execute(() -> read(false));
    }
  }

  private void refill() {
    refilling = false;
    while (!unparsed.isEmpty() && !calls.isFull() && !dropsInput()) {
      unparsed.feed(this::parse);
    }
    proceed();
  }

  /** Ends a blocked request when its client or node leaves; a lost role is found by polling. */
  private void superviseBlocked() {
    if (!calls.blocking().isWaiting()) {
      return;
    }
    if (socket.hasInputEnded() || leaving || session.isEnded()) {
      calls.blocking().stop();
    } else if (session.user().isAsked()) {
      watch();
    }
  }

  private boolean flush() {
    long before = replies.length();
    boolean taken = socket.write(replies);
    if (socket.isAbandoned()) {
      calls.blocking().close();
    } else if (replies.length() < before) {
      calls.blocking().sent(before - replies.length());
    }
    if (replies.length() < before) {
      lastMoveNanos = System.nanoTime();
    }
    if (!taken) {
      watch();
    }
    calls.untaken().count();
    if (calls.untaken().isTooMuch(context.share().replyBytes())) {
      close();
    }
    return taken;
  }

  private void endIfDone() {
    if (leaving && isBetweenCommands()) {
      session.end();
    }
    if (socket.hasInputEnded() && unparsed.isEmpty() || session.isEnded() && socket.isAbandoned()) {
      close();
    } else if (session.isEnded() && !finished) {
      // Closing with unread input would reset the connection and lose the last reply.
      finished = true;
      socket.shutdownWrites();
      watch();
    }
  }

  private boolean isBetweenCommands() {
    return unparsed.isEmpty()
        && requests.isBetweenRequests()
        && !session.transaction().isOpen()
        && session.transaction().watched().isEmpty();
  }

  /** Schedules a check of a client that the node waits for, or that has subscribed. */
  private void watch() {
    if (!watched) {
      watched = true;
      socket.thread().executeAfter(this::look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void look() {
    watched = false;
    if (!socket.isClosed() && session.takesAnnouncements() && !session.isEnded()) {
      announcer.accept(replies);
      proceed();
    }
    if (calls.blocking().isWaiting()) {
      calls.blocking().checkRights();
      superviseBlocked();
    }
    // Memory for reading ahead may have become free.
    resumeInput();
    if (socket.isClosed() || !isAwaited()) {
      return;
    }
    HttpTimeouts timeouts = context.shared().settings().timeouts();
    long limit = (finished ? timeouts.linger() : timeouts.write()).toNanos();
    if (System.nanoTime() - lastMoveNanos > limit) {
      close();
    } else {
      watch();
    }
  }

  /** Whether the node waits for the client; not if a blocked request keeps it from sending. */
  private boolean isAwaited() {
    boolean blocked = calls.blocking().isWaiting();
    return finished
        || requests.granted() > 0 && !(blocked && calls.isFull())
        || session.transaction().isAwaited() && !blocked
        || socket.isCongested();
  }
}
