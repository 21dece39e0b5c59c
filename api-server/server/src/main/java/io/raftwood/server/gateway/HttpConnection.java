package io.raftwood.server.gateway;

import io.raftwood.memory.ByteBudget;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.LongRequestListener;
import io.raftwood.server.http.call.StreamedResponse;
import io.raftwood.server.redis.connection.ClientConnection;
import io.raftwood.server.redis.connection.RedisContext;
import io.raftwood.server.redis.connection.RequestQueue;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.session.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code POST /redis}: a connection that lasts for one HTTP request. The body has the commands and
 * the response their replies. It ends after the last reply, unless the client subscribes or
 * monitors. Confined to the request's I/O thread, but for the methods of {@link ClientConnection}.
 */
final class HttpConnection implements ClientConnection, LongRequestListener {
  private static final String TYPE = "application/octet-stream";
  private static final int PIECE_BYTES = 64 << 10;

  private final ApiExchange call;
  private final RedisContext context;
  private final Session session;
  private final Runnable ended;
  private final ReplyWriter replies;
  private final RequestQueue calls;
  private StreamedResponse response;
  private volatile boolean leaving;
  private boolean over;

  /** The size of the last piece written, until it has been sent. */
  private int inFlight;

  /** Serves {@code call} as {@code session}; {@code ended} runs when the request ends. */
  HttpConnection(ApiExchange call, RedisContext context, Session session, Runnable ended) {
    this.call = call;
    this.context = context;
    this.session = session;
    this.ended = ended;
    this.replies = new ReplyWriter(context.metrics().statistics()::error);
    this.calls = new RequestQueue(context, session, replies, this::proceed);
    calls.blocking().noticeClosingBy(() -> over, () -> {});
  }

  @Override
  public Session session() {
    return session;
  }

  /** Runs {@code commands}. A large body is parsed off the I/O thread, which it would block. */
  void start(HttpCommands commands) {
    boolean brief = commands.body().length() <= ByteBudget.SHORT_BYTES;
    CompletableFuture.supplyAsync(
            () -> commands.prepare(session),
            brief ? Runnable::run : context.shared().longReads().executor())
        .whenCompleteAsync(this::begin, session.executor());
  }

  private void begin(List<Request> requests, Throwable refusal) {
    if (refusal != null) {
      over();
      call.respond(ErrorMapper.reply(refusal));
      return;
    }
    call.hold(this);
    if (!over) {
      response = call.stream(TYPE);
      long now = System.nanoTime();
      requests.forEach(request -> calls.add(request, now));
      proceed();
    }
  }

  /** Runs what can be run, and sends the replies. */
  private void proceed() {
    if (over || response == null) {
      return;
    }
    do {
      calls.run();
      flush();
      calls.untaken().count();
    } while (response.isReady() && calls.isReady());
    if (calls.untaken().isTooMuch(context.share().replyBytes())) {
      response.abort();
    } else if (response.isReady() && calls.isIdle() && !staysOpen()) {
      finish();
    }
  }

  /** A response that may lack replies must not look complete. */
  private void finish() {
    if (session.isEnded() && (session.user().isRevoked() || call.revocation().isPresent())) {
      response.abort();
    } else {
      response.end();
    }
  }

  private void flush() {
    while (response.isReady()) {
      calls.blocking().sent(inFlight);
      inFlight = (int) Math.min(PIECE_BYTES, replies.length());
      if (inFlight == 0) {
        return;
      }
      response.write(replies.take(inFlight));
    }
  }

  private boolean staysOpen() {
    return (session.listens() || session.subscriptions().monitors())
        && !session.isEnded()
        && !leaving;
  }

  @Override
  public void tick(boolean draining) {
    long patience = context.shared().settings().timeouts().write().toNanos();
    boolean revoked = call.revocation().isPresent();
    if (response.stalledNanos() > patience || revoked && !response.isReady()) {
      response.abort();
    } else if (revoked) {
      session.end();
      leave();
    } else if (draining && !leaving) {
      leave();
    } else if (calls.blocking().isWaiting()) {
      calls.blocking().checkRights();
    }
    if (session.listens()) {
      proceed();
    }
  }

  @Override
  public void taken() {
    proceed();
  }

  @Override
  public void over() {
    over = true;
    session.end();
    calls.close();
    ended.run();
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
    stopBlocking();
    session.executor().execute(this::proceed);
  }

  @Override
  public void close() {
    session
        .executor()
        .execute(() -> {
          if (response != null && !over) {
            response.abort();
          }
        });
  }
}
