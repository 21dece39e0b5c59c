package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Login;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.memory.ReplyScope;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Deadline;
import io.raftwood.server.client.AuditedRemoval;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.Reservation;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.Guard;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.LongRequestListener;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.OutcomeRow;
import io.raftwood.server.http.call.Preconditions;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestHead;
import io.raftwood.server.http.call.RequestId;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.call.StreamedResponse;
import io.raftwood.server.http.framing.RequestConduit;
import io.raftwood.top.Subject;
import io.undertow.server.ExchangeCompletionListener;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.protocol.http.HttpContinue;
import io.undertow.util.Methods;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.xnio.IoUtils;
import org.xnio.channels.ConnectedChannel;

/**
 * A request in flight, from the end of its headers until the client has read the response. Confined
 * to the I/O thread of its connection.
 */
final class OpenRequest
    implements Runnable, ApiExchange, BodyReader.Sink, ExchangeCompletionListener {

  /** Responses with this status or a higher one carry the request ID. */
  private static final int FAULTS = 500;

  private enum Phase {
    CHECKING,
    READING,
    ASKING,
    /** The handler keeps the request open; the request timeout does not apply. */
    HELD,
    /** Like {@link #HELD}, but the response has begun. */
    STREAMING,
    WRITING,
    DONE
  }

  /** The route until the target has been parsed. */
  private static final Route NOT_KNOWN = Route.none(Outcome.MALFORMED_REQUEST);

  /** The previous request in the list of {@link OpenRequests}. */
  OpenRequest previous;

  OpenRequest next;

  private final HttpServerExchange exchange;
  private final HttpContext context;
  private final IoContext thread;
  private final RequestId id;
  private final RequestClock clock;
  private final RequestUsage usage;
  private Phase phase = Phase.CHECKING;
  private Route route = NOT_KNOWN;
  private RawQuery query;
  private BodyReader reader;
  private final ResponseMemory memory;
  private Outcome outcome = Outcome.INTERNAL_FAULT;

  private StreamingExchange held;

  /** Takes over {@code exchange}. */
  OpenRequest(HttpServerExchange exchange, HttpContext context, IoContext thread) {
    this.exchange = exchange;
    this.context = context;
    this.thread = thread;
    this.id = RequestId.of(exchange.getRequestHeaders());
    this.clock = new RequestClock(context.settings().timeouts());
    this.usage = new RequestUsage(context, exchange);
    this.memory = new ResponseMemory(context.responses());
    thread.open().add(this);
    exchange.addExchangeCompleteListener(this);
  }

  @Override
  public void run() {
    try {
      begin();
    } catch (RuntimeException e) {
      respond(ErrorMapper.reply(e, id));
    }
  }

  private void begin() {
    if (RequestHead.closes(exchange)) {
      exchange.setPersistent(false);
    }
    Optional<Reply> refusal = RequestHead.refusal(exchange);
    if (refusal.isPresent()) {
      respond(refusal.get());
      return;
    }
    Optional<RequestTarget> target =
        RequestTarget.parse(RequestHead.conduit(exchange).target())
            .filter(parsed -> parsed.query().isWithin(context.settings().limits().parametersMax()));
    if (target.isEmpty()) {
      respond(Reply.of(Outcome.MALFORMED_REQUEST, "target"));
      return;
    }
    query = target.get().query();
    route = context.route(exchange, target.get().path());
    usage.routed(route, query);
    // Links of other sites may lead to the console, whose files hold no data.
    Optional<Reply> foreign =
        route.family() == OutcomeGroup.CONSOLE
            ? Optional.empty()
            : context.crossSite().refusal(exchange);
    if (foreign.isPresent()) {
      judged(foreign.get());
      return;
    }
    CompletableFuture<Reply> verdict =
        context.access().verdict(route.permission(route.access()), exchange, id);
    if (verdict.isDone()) {
      judged(verdict.join());
    } else {
      verdict.thenAccept(reply -> thread.executor().execute(() -> judged(reply)));
    }
  }

  /** A request that is not admitted is read to its end, so that its connection stays usable. */
  private void judged(Reply verdict) {
    if (phase != Phase.CHECKING) {
      return;
    }
    usage.judged(route, verdict.outcome());
    if (verdict.outcome() != Outcome.OK) {
      route = route.refusing(verdict);
    }
    phase = Phase.READING;
    boolean unasked = !route.takesBody() && HttpContinue.requiresContinueResponse(exchange);
    if (unasked) {
      // The client waits to be told whether to send a body that nobody would read.
      exchange.setPersistent(false);
    }
    if (unasked || exchange.isRequestComplete()) {
      bodyComplete();
      return;
    }
    reader =
        new BodyReader(
            exchange,
            route.bodyBytesMax(context.settings().limits()),
            context.budget(),
            route.takesBody(),
            this);
    reader.start();
  }

  @Override
  public void bodyComplete() {
    if (phase != Phase.READING) {
      return;
    }
    phase = Phase.ASKING;
    usage.received((long) query.toString().length() + body().length());
    if (reader == null || !refuseIfRevoked()) {
      ask();
    }
  }

  private boolean refuseIfRevoked() {
    Optional<Reply> refusal = revocation();
    refusal.ifPresent(this::respond);
    return refusal.isPresent();
  }

  @Override
  public Optional<Login> login() {
    return context.access().login(exchange);
  }

  @Override
  public Optional<Reply> revocation() {
    return context.access().revocation(route.permission(route.access()), exchange);
  }

  private void ask() {
    try {
      // Every body is copied at least once, into a command.
      memory().addCopy(body().length());
      ReplyScope.run(() -> route.handler().accept(this));
      boolean copied = route.family() == OutcomeGroup.PUT || route.family() == OutcomeGroup.BATCH;
      if (copied && reader != null) {
        reader.forget();
      }
    } catch (RuntimeException e) {
      respond(ErrorMapper.reply(e, id));
    }
  }

  @Override
  public void bodyRefused(Reply why) {
    respond(why);
  }

  @Override
  public String operation() {
    return route.operation();
  }

  @Override
  public OptionalInt namedDatabase() {
    return route.database();
  }

  @Override
  public boolean mayLackPins() {
    return !context.access().hasReadMeta();
  }

  @Override
  public RawQuery query() {
    return query;
  }

  @Override
  public Bytes body() {
    return reader == null ? Bytes.EMPTY : reader.body();
  }

  @Override
  public Optional<String> header(String name) {
    return name.equals(IdempotencyKey.HEADER)
        ? idempotencyKey()
        : Optional.ofNullable(exchange.getRequestHeaders().getFirst(name));
  }

  @Override
  public Preconditions preconditions() {
    return context.settings().dialect().strict() ? Preconditions.NONE : Preconditions.of(exchange);
  }

  /** Only writes ask for it. Strict mode ignores unknown headers where the original does. */
  private Optional<String> idempotencyKey() {
    RequestConduit head = RequestHead.conduit(exchange);
    if (head.mayMisspellKey()
        && !(context.settings().dialect().strict() && route.family().ofHustdb())) {
      Guard.IDEMPOTENCY_KEY.refuseMisspelled(
          exchange.getRequestHeaders().getHeaderNames().stream().map(Object::toString).toList());
    }
    return head.idempotencyKey();
  }

  @Override
  public Reservation memory() {
    return memory.work();
  }

  @Override
  public Deadline deadline() {
    return clock.deadline();
  }

  @Override
  public Executor executor() {
    return thread.executor();
  }

  @Override
  public Optional<Bundle> bundle() {
    return Optional.empty();
  }

  @Override
  public CompletableFuture<Reply> verdict(Access access) {
    CompletableFuture<Reply> verdict =
        context.access().verdictOnPart(route.permission(access), exchange, id);
    Executor where = verdict.isDone() ? Runnable::run : thread.executor();
    verdict.thenAcceptAsync(reply -> usage.logIfDenied(reply.outcome()), where);
    return verdict;
  }

  @Override
  public void requireDatabases(DatabaseSet databases) {
    usage.uses(databases);
    context.access().requireDatabases(databases, exchange);
  }

  @Override
  public void uses(Subject.Kind kind, Bytes name) {
    usage.uses(kind, name);
  }

  @Override
  public AuditedRemoval audit(String action, String details) {
    return usage.audit(action, details);
  }

  @Override
  public Optional<String> user() {
    return context.access().user(exchange);
  }

  @Override
  public ConnectedChannel connection() {
    return exchange.getConnection();
  }

  @Override
  public void hold(LongRequestListener holder) {
    if (context.draining().get()) {
      respond(Reply.of(Outcome.NOT_READY));
    }
    if (phase != Phase.ASKING) {
      holder.over();
      return;
    }
    if (reader != null) {
      // A held request may last for days, and writes need the body budget.
      reader.release();
      reader = null;
      memory().release();
    }
    phase = Phase.HELD;
    outcome = Outcome.OK;
    held = new StreamingExchange(exchange, holder, this::abort);
  }

  @Override
  public StreamedResponse stream(String contentType) {
    if (phase != Phase.HELD) {
      throw new IllegalStateException("the request is " + phase);
    }
    phase = Phase.STREAMING;
    clock.responseBegins();
    outcome = Outcome.OK;
    OutcomeRow row = context.table().row(route.family(), outcome);
    StreamedResponse stream = held.begin(context.responder().begin(exchange, row, contentType));
    if (exchange.getRequestMethod().equals(Methods.HEAD)) {
      stream.end();
    }
    return stream;
  }

  @Override
  public <T> void respondWhen(CompletionStage<T> stage, Function<T, Reply> toReply) {
    stage.handle((value, failure) -> {
      Reply reply = failure == null ? replyOf(value, toReply) : ErrorMapper.reply(failure, id);
      if (exchange.isInIoThread()) {
        respond(reply);
      } else {
        thread.executor().execute(() -> respond(reply));
      }
      return null;
    });
  }

  private <T> Reply replyOf(T value, Function<T, Reply> toReply) {
    try {
      return toReply.apply(value);
    } catch (RuntimeException e) {
      return ErrorMapper.reply(e, id);
    }
  }

  @Override
  public void respond(Reply reply) {
    usage.decided(reply.outcome());
    if (phase == Phase.STREAMING || phase == Phase.WRITING || phase == Phase.DONE) {
      return;
    }
    if (!hasCapacity(reply)) {
      // Unless the connection was closed, the read is retried once the budget has space.
      return;
    }
    if (held != null) {
      held.release();
    }
    phase = Phase.WRITING;
    clock.responseBegins();
    outcome = reply.outcome();
    OutcomeRow row = context.table().row(route.family(), outcome);
    if (row.aborts()) {
      abort();
      return;
    }
    if (row.close() || context.draining().get()) {
      exchange.setPersistent(false);
    }
    // Ordinary responses carry no request ID: the API contracts have no such header, and a response
    // must not depend on how long it took.
    if (id.isGiven() || row.status() >= FAULTS || outcome == Outcome.INTERNAL_FAULT) {
      exchange.getResponseHeaders().put(RequestId.HEADER, id.text());
    }
    context.responder().send(exchange, row, reply);
  }

  private boolean hasCapacity(Reply reply) {
    int bytes =
        exchange.getRequestMethod().equals(Methods.HEAD)
            ? 0
            : reply.body().length() + reply.moreBytes();
    usage.sent(bytes);
    if (phase == Phase.ASKING && route.family().readsOnly()) {
      return memory.take(bytes);
    }
    boolean kept = memory.insist(bytes);
    if (!kept) {
      abort();
    }
    return kept;
  }

  /** Ends the request if it has timed out. */
  void checkTime(long now) {
    switch (phase) {
      case CHECKING -> respondIf(clock.isOverdue(now), Outcome.OVERLOADED);
      case READING ->
          respondIf(clock.isBodyOverdue(now, reader.lastByteNanos()), Outcome.REQUEST_TIMEOUT);
      case ASKING -> checkAsking(now);
      case HELD, STREAMING -> {
        // Only the end of a held request has a timeout.
        boolean draining = context.draining().get();
        held.tick(draining);
        checkWriting(held.endingFor(now), draining);
      }
      case WRITING -> checkWriting(clock.sinceResponse(now), !exchange.isRequestComplete());
      case DONE -> {}
    }
  }

  private void checkAsking(long now) {
    if (!memory.isMissing()) {
      if (clock.isStoreOverdue(now)) {
        respond(Reply.of(route.changes() ? Outcome.OUTCOME_UNKNOWN : Outcome.NO_QUORUM));
      }
    } else if (clock.isOverdue(now)) {
      respond(Reply.of(Outcome.OVERLOADED));
    } else if (memory.hasCome() && !refuseIfRevoked()) {
      ask();
    }
  }

  private void respondIf(boolean overdue, Outcome timeout) {
    if (overdue) {
      respond(Reply.of(timeout));
    }
  }

  private void checkWriting(long nanos, boolean lingers) {
    if (clock.isResponseOverdue(nanos, lingers, () -> revocation().isPresent())) {
      abort();
    }
  }

  private void abort() {
    IoUtils.safeClose(exchange.getConnection());
    finish();
  }

  @Override
  public void exchangeEvent(HttpServerExchange completed, NextListener nextListener) {
    finish();
    RequestHead.conduit(completed).expectRequest(completed.isPersistent());
    nextListener.proceed();
  }

  private void finish() {
    if (phase == Phase.DONE) {
      return;
    }
    phase = Phase.DONE;
    thread.open().remove(this);
    memory.release();
    if (reader != null) {
      reader.release();
    }
    long now = System.nanoTime();
    // The time that a request is held at the client's wish does not count as latency.
    long nanos = clock.sinceStart(held == null ? now : held.sinceNanos());
    context.metrics().responded(route.operation(), outcome, nanos);
    usage.ended(route, nanos, now);
    if (context.slow().isSlow(nanos)) {
      context
          .slow()
          .add(clock.slow(exchange, id, route.operation(), usage.requester(route), outcome, nanos));
    }
    if (held != null) {
      held.finish();
    }
  }
}
