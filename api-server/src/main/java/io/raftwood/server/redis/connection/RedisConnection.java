package io.raftwood.server.redis.connection;

import io.raftwood.server.client.port.ConnectionGate.ExtraTurns;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.redis.resp.ProtocolException;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.resp.RequestReader;
import io.raftwood.server.redis.session.Session;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.conduits.ConduitStreamSinkChannel;
import org.xnio.conduits.ConduitStreamSourceChannel;

/**
 * The socket I/O of one connection. Reads while requests can be queued, and writes as fast as the
 * client reads. There is no idle timeout: clients pool connections. Confined to the connection's
 * I/O thread, except for the methods of {@link ClientConnection}.
 */
public final class RedisConnection implements ClientConnection {
  private static final int INPUT_BYTES = 64 << 10;

  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private static final long LOOK_MILLIS = 250;

  /** How much is read beyond a blocked request, to detect a closed connection. */
  private static final int READ_AHEAD_BYTES = 1 << 20;

  private static final ThreadLocal<ByteBuffer> INPUT =
      ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(INPUT_BYTES));

  private final StreamConnection connection;
  private final RedisContext context;
  private final Consumer<ReplyWriter> announcer;
  private final Session session;
  private final RequestReader requests;
  private final ReplyWriter replies;
  private final RequestQueue calls;
  private long lastMoveNanos = System.nanoTime();

  /** Input read while the queue was full: parsed, it would take a hundred times the memory. */
  private ByteBuffer unparsed = NOTHING;

  private boolean inputEnded;

  /** Whether the client has violated the protocol. */
  private boolean broken;

  /** Whether reading is paused because the request queue is full. */
  private boolean full;

  /** Whether the last reply was sent; the client is to see it before the connection closes. */
  private boolean finished;

  /** Whether {@link #look} is scheduled. */
  private boolean watched;

  /** Whether the connection closes as soon as no request or transaction is in flight. */
  private volatile boolean leaving;

  /** While the client has subscriptions, {@code announcer} is polled for Sentinel's events. */
  public RedisConnection(
      StreamConnection connection,
      RedisContext context,
      Consumer<ReplyWriter> announcer,
      Session session) {
    this.connection = connection;
    this.context = context;
    this.announcer = announcer;
    this.session = session;
    this.requests = new RequestReader(session.memory());
    this.replies = new ReplyWriter(context.metrics().statistics()::error);
    this.calls = new RequestQueue(context, session, replies, this::proceed);
  }

  @Override
  public Session session() {
    return session;
  }

  /** Starts to read. */
  public void start(ExtraTurns turns) {
    calls.readInputBy(
        () -> {
          if (!inputEnded && !full) {
            turns.ifFair().run();
            read(false);
          }
        });
    calls
        .blocking()
        .noticeClosingBy(() -> inputEnded || !connection.isOpen(), () -> readToEnd(turns.always()));
    connection.getSourceChannel().getReadSetter().set(channel -> read(true));
    connection.getSinkChannel().getWriteSetter().set(channel -> proceed());
    connection.getSourceChannel().resumeReads();
  }

  /** Reads what has arrived, although the selector may be seconds behind. A close comes last. */
  private void readToEnd(Runnable extraTurn) {
    for (int reads = 0; reads < 2 && !inputEnded; reads++) {
      long before = lastMoveNanos;
      extraTurn.run();
      read(false);
      if (lastMoveNanos == before && !full) {
        return;
      }
    }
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
    IoUtils.safeClose(connection);
  }

  /** Releases the connection's resources, after it has closed. */
  public void closed() {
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
    if (!connection.isOpen()) {
      return;
    }
    ConduitStreamSourceChannel source = connection.getSourceChannel();
    try {
      if (full) {
        readAhead(source);
        return;
      }
      do {
        if (unparsed.hasRemaining()) {
          take(unparsed);
          unparsed = unparsed.hasRemaining() ? unparsed : NOTHING;
          session.memory().releaseInput(unparsed.capacity());
        } else if (!receive(source)) {
          source.resumeReads();
          return;
        }
        if (inRound && !calls.isSubscriptionNext()) {
          // TLS would read on, and a close_notify would close the connection first.
          source.suspendReads();
          session.executor().execute(this::readAfterRound);
          return;
        }
      } while (proceedWithInput());
    } catch (IOException e) {
      close();
    }
  }

  private void readAfterRound() {
    if (connection.isOpen() && proceedWithInput()) {
      read(false);
    }
  }

  /** Runs what has been read; false if reading pauses or has ended. */
  private boolean proceedWithInput() {
    proceed();
    full = calls.isFull();
    if (!full && (!inputEnded || unparsed.hasRemaining())) {
      return true;
    }
    connection.getSourceChannel().suspendReads();
    superviseBlocked();
    return false;
  }

  /** Reads once; false if nothing has arrived. */
  private boolean receive(ConduitStreamSourceChannel source) throws IOException {
    ByteBuffer input = INPUT.get();
    int count = source.read(input.clear().limit(inputBytes()));
    if (count == 0) {
      return false;
    }
    inputEnded = count < 0;
    context.metrics().statistics().received(input.position());
    session.noteCertificate();
    take(input.flip());
    if (input.hasRemaining()) {
      unparsed = ByteBuffer.allocate(input.remaining()).put(input).flip();
    }
    return true;
  }

  /** Buffers input after a blocked request and a full queue: a close shows only at its end. */
  private void readAhead(ConduitStreamSourceChannel source) throws IOException {
    while (calls.blocking().isWaiting() && !inputEnded && mayReadAhead()) {
      ByteBuffer input = INPUT.get();
      int count = source.read(input.clear());
      if (count == 0) {
        return;
      }
      inputEnded = count < 0;
      context.metrics().statistics().received(input.position());
      ByteBuffer joined = ByteBuffer.allocate(unparsed.remaining() + input.position());
      unparsed = joined.put(unparsed).put(input.flip()).flip();
    }
    source.suspendReads();
    superviseBlocked();
  }

  private boolean mayReadAhead() {
    return unparsed.remaining() < READ_AHEAD_BYTES
        && session.memory().holdInput(unparsed.remaining() + INPUT_BYTES);
  }

  /** A large argument takes no more memory than its bytes, so the quota need not limit the read. */
  private int inputBytes() {
    return requests.granted() > 0
        ? INPUT_BYTES
        : Math.min(INPUT_BYTES, context.share().inputBytes());
  }

  private void take(ByteBuffer input) {
    if (broken || session.isEnded()) {
      input.position(input.limit());
      return;
    }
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
    if (!connection.isOpen()) {
      return;
    }
    try {
      boolean taken;
      do {
        calls.run();
        superviseBlocked();
        if (session.transaction().isAwaited() || session.listens()) {
          watch();
        }
        taken = flush();
      } while (taken && calls.isReady());
      if (taken && calls.isIdle()) {
        endIfDone();
      }
    } catch (IOException e) {
      close();
    }
    if (full && !calls.isFull()) {
      full = false;
      session.executor().execute(() -> read(false));
    }
  }

  /** Ends a blocked request when its client or node leaves; a lost role is found by polling. */
  private void superviseBlocked() {
    if (!calls.blocking().isWaiting()) {
      return;
    }
    if (inputEnded || leaving || session.isEnded()) {
      calls.blocking().stop();
      return;
    }
    if (full && mayReadAhead()) {
      connection.getSourceChannel().resumeReads();
    }
    if (session.user().isAsked()) {
      watch();
    }
  }

  private boolean flush() throws IOException {
    ConduitStreamSinkChannel sink = connection.getSinkChannel();
    long before = replies.length();
    boolean taken = replies.writeTo(sink) && sink.flush();
    if (replies.length() < before) {
      context.metrics().statistics().sent(before - replies.length());
      calls.blocking().sent(before - replies.length());
      lastMoveNanos = System.nanoTime();
    }
    if (!taken) {
      sink.resumeWrites();
      watch();
    } else if (sink.isWriteResumed()) {
      sink.suspendWrites();
    }
    calls.untaken().count();
    if (calls.untaken().isTooMuch(context.share().replyBytes())) {
      throw new IOException("the client leaves replies while the memory for them is overdrawn");
    }
    return taken;
  }

  private void endIfDone() throws IOException {
    if (leaving && isBetweenCommands()) {
      session.end();
    }
    if (inputEnded && !unparsed.hasRemaining()) {
      close();
    } else if (session.isEnded() && !finished) {
      // Closing with unread input would reset the connection and lose the last reply.
      finished = true;
      connection.getSinkChannel().shutdownWrites();
      connection.getSinkChannel().flush();
      watch();
    }
  }

  private boolean isBetweenCommands() {
    return !unparsed.hasRemaining()
        && requests.isBetweenRequests()
        && !session.transaction().isOpen()
        && session.transaction().watched().isEmpty();
  }

  /** Schedules a check of a client that the node waits for, or that has subscribed. */
  private void watch() {
    if (!watched) {
      watched = true;
      connection.getIoThread().executeAfter(this::look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void look() {
    watched = false;
    if (connection.isOpen() && session.listens() && !session.isEnded()) {
      announcer.accept(replies);
      proceed();
    }
    if (calls.blocking().isWaiting()) {
      calls.blocking().checkRights();
      superviseBlocked();
    }
    if (!connection.isOpen() || !isAwaited()) {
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
        || requests.granted() > 0 && !(blocked && full)
        || session.transaction().isAwaited() && !blocked
        || connection.getSinkChannel().isWriteResumed();
  }
}
