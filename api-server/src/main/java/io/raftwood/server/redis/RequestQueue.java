package io.raftwood.server.redis;

import static io.raftwood.server.redis.Failures.failure;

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

/**
 * The calls of one connection: carried out in the order in which they came, and answered in it.
 * Neighbouring writes, and short reads between them, share an entry of the log. Confined to the
 * connection's I/O thread.
 */
final class RequestQueue {

  /** Nothing more is read from the client while so much waits. */
  private static final int FULL_BYTES = 256 << 10;

  private final RedisContext edge;
  private final Session session;
  private final ReplyWriter out;
  private final OutputBufferAccount untaken;
  private final PendingResult result;
  private final BlockingRequests blocking;
  private final Pipeline waiting;

  /** How to go on with calls that travelled together, if one of them has to be asked again. */
  private Optional<Runnable> rest = Optional.empty();

  /** Whether the last read was answered on the spot, because this node leads. */
  private boolean readsHere = true;

  /**
   * Answers to {@code out}.
   *
   * @param goOn is called after an answer that had to be awaited
   */
  RequestQueue(RedisContext edge, Session session, ReplyWriter out, Runnable goOn) {
    this.edge = edge;
    this.session = session;
    this.out = out;
    this.waiting = new Pipeline(session, edge.shared().answers());
    this.untaken = new OutputBufferAccount(out, edge.shared().answers());
    this.result = new PendingResult(session.executor(), goOn, session::end);
    session.subscriptions().onMessage(goOn);
    this.blocking = new BlockingRequests(edge, session, out);
  }

  /** Takes a request. */
  void add(Request request, long nanos) {
    waiting.add(ParsedRequest.of(request, edge.commands(), nanos, session.database()));
  }

  /** Takes note that nothing further can be understood: {@code error} is the last reply. */
  void addEnd(String error, long nanos) {
    LocalCommand end =
        LocalCommand.open(
            "",
            0,
            (ended, words) -> {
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
    return waiting.bytes() >= Math.min(FULL_BYTES, edge.share().callBytes());
  }

  /** Whether everything is answered that will be. */
  boolean isIdle() {
    return !result.isPending() && rest.isEmpty() && (waiting.isEmpty() || session.isEnded());
  }

  /** Whether {@link #run} would go on. */
  boolean isReady() {
    return hasCall() || session.subscriptions().hasMessage(edge.shared().answers());
  }

  private boolean hasCall() {
    return !result.isPending() && !isIdle();
  }

  /** Carries out calls until one has to be awaited, or the client has to take replies first. */
  void run() {
    session.subscriptions().write(out, edge.shared().answers());
    while (hasCall() && untaken.leaveRoom(edge.share().replyBytes())) {
      Optional<Runnable> next = rest;
      rest = Optional.empty();
      next.ifPresentOrElse(Runnable::run, () -> carryOut(waiting.take()));
    }
  }

  /** What waits for the client. */
  OutputBufferAccount untaken() {
    return untaken;
  }

  BlockingRequests blocking() {
    return blocking;
  }

  private void carryOut(ParsedRequest call) {
    try {
      SubscribeCommands.requireAllowed(session, call);
      begin(
          Refusals.loadsWithoutStoring(session.user(), call)
              ? call.with(edge.commands().get(call.name()))
              : call);
    } catch (RedisSyntaxException e) {
      answer(call, e.reply());
    } catch (RuntimeException e) {
      // A fault; but without a reply the client would take the next one for it.
      fail(call, e);
    }
  }

  private void begin(ParsedRequest call) {
    if (session.transaction().isOpen() && !session.user().isAdmitted()) {
      runLoggedOut(call);
    } else if (session.transaction().isOpen() && !call.isAtOnce()) {
      putOff(call);
    } else if (call.refusal().isPresent()) {
      answer(call, call.refusal().get());
    } else if (call.own().isPresent()) {
      runOwn(call);
    } else {
      Refusals.requireData(session.user(), call);
      OutputBufferAccount.requireRoomFor(call, edge.shared().answers());
      session.memory().reserveCopy(call.request().bytes());
      runData(call);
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
    answer(call, Refusals.stranger(session.user()));
  }

  /** Leaves {@code call} to {@code EXEC}, with its memory. */
  private void putOff(ParsedRequest call) {
    Optional<RedisReply.Error> refusal = session.transaction().add(call, session.user());
    if (refusal.isPresent()) {
      answer(call, refusal.get());
    } else {
      out.status("QUEUED");
      edge.answered(session, blocking.withoutWait(call), Outcome.OK.token());
    }
  }

  private void runOwn(ParsedRequest call) {
    LocalCommand command = call.own().orElseThrow();
    if (!command.open()) {
      Refusals.requireKnown(session.user());
    }
    if (!command.takes(call.request().words())) {
      session.transaction().refuse();
    }
    // Some say again what they were told.
    OutputBufferAccount.requireRoom(call.request().bytes(), edge.shared().answers());
    CompletableFuture<Reply> reply = command.run(session, call.request().words());
    result.await(reply, () -> answerOwn(call, reply));
  }

  private void answerOwn(ParsedRequest call, CompletableFuture<Reply> reply) {
    Optional<Throwable> failure = failure(reply);
    if (failure.isPresent() && failure.get() instanceof RedisSyntaxException refused) {
      answer(call, refused.reply());
    } else if (failure.isPresent()) {
      fail(call, failure.get());
    } else {
      reply.join().writeTo(out);
      answered(call, Outcome.OK.token());
    }
  }

  private void runData(ParsedRequest first) {
    if (first.lists()) {
      CompletableFuture<Replicated<RedisReply>> listing = list(first);
      result.await(listing, () -> answer(first, listing));
      return;
    }
    if (first.blocks() && edge.store().blocking().isPresent()) {
      CompletableFuture<Answer> answer = blocking.start(first);
      // Counted before it is answered: a worker may wait for days.
      edge.store().countTogether(first.name(), first.data().orElseThrow());
      result.await(answer, () -> answerBlocked(first, answer));
      return;
    }
    if (session.transaction().watchesAbsence()) {
      askWatching(first);
      return;
    }
    if (readsHere && first.getsKey().isPresent() && answerByLease(first)) {
      return;
    }
    List<RedisCommand> run = waiting.peekMixedRun(first);
    if (run.isEmpty()) {
      askWithNeighbours(first);
    } else {
      CompletableFuture<Optional<List<RedisReply>>> replies = edge.store().executeRun(run, alone());
      result.await(replies, () -> answerRun(first, run.size(), replies));
    }
  }

  /** If nothing was done, the calls are sent as if they had not been neighbours. */
  private void answerRun(
      ParsedRequest first, int length, CompletableFuture<Optional<List<RedisReply>>> replies) {
    Optional<Throwable> failure = failure(replies);
    if (failure.isEmpty() && replies.join().isEmpty()) {
      session.memory().work().release();
      waiting.putBack(first);
      return;
    }
    for (int i = 0; i < length; i++) {
      ParsedRequest call = i == 0 ? first : waiting.take();
      if (failure.isEmpty()) {
        answer(call, replies.join().orElseThrow().get(i));
      } else {
        fail(
            call,
            call.writes()
                ? failure.get()
                : new GroupUnavailableException(failure.get().getMessage()));
      }
    }
  }

  private void askWithNeighbours(ParsedRequest first) {
    boolean alone = first.isAlone() || !first.writes() && readsHere;
    List<ParsedRequest> calls = alone ? List.of(first) : waiting.takeNeighbours(first);
    if (calls.size() == 1) {
      ask(first);
    } else {
      askTogether(calls);
    }
  }

  private void answerBlocked(ParsedRequest call, CompletableFuture<Answer> answer) {
    Optional<Throwable> failure = failure(answer);
    blocking.end(
        failure.isPresent() ? Optional.empty() : Optional.of(answer.join()),
        reply -> answer(call, reply));
    failure.ifPresent(cause -> fail(call, cause));
  }

  /**
   * Answers a {@code GET} and those that follow it in one go; false if not even the first can be.
   * What allows the first allows all: no call between them can change the session.
   */
  private boolean answerByLease(ParsedRequest first) {
    List<Bytes> keys = waiting.peekGets(first);
    List<RedisReply> replies = edge.store().getByLease(keys);
    for (int i = 0; i < replies.size(); i++) {
      answer(i == 0 ? first : waiting.take(), replies.get(i));
    }
    return !replies.isEmpty();
  }

  /** Listings take long, so they have threads of their own, and there are so many at a time. */
  private CompletableFuture<Replicated<RedisReply>> list(ParsedRequest call) {
    LongReads threads = edge.shared().longReads();
    RequestOptions options = options(threads.executor(), Optional.empty());
    RedisListing listing = (RedisListing) call.data().orElseThrow();
    return threads.start(
        options.deadline(),
        () -> edge.store().list(listing, options, session.memory().work()::add));
  }

  private void ask(ParsedRequest call) {
    CompletableFuture<Replicated<RedisReply>> answer = execute(call, alone());
    if (!call.writes() && !call.isAlone()) {
      readsHere = answer.isDone();
    }
    result.await(answer, () -> answer(call, answer));
  }

  /**
   * A key that did not exist could come, be seen by the client, and be gone again before {@code
   * EXEC} looks. So each call that may see it looks by itself.
   */
  private void askWatching(ParsedRequest call) {
    RedisTransaction looking =
        new RedisTransaction(session.transaction().watched(), List.of(call.data().orElseThrow()));
    CompletableFuture<Replicated<RedisReply>> looked = edge.execute(looking, alone());
    result.await(looked, () -> answerWatching(call, looked));
  }

  private void answerWatching(
      ParsedRequest call, CompletableFuture<Replicated<RedisReply>> looked) {
    if (failure(looked).filter(LevelTooLowException.class::isInstance).isPresent()) {
      ask(call);
      return;
    }
    if (failure(looked).isPresent()) {
      answer(call, looked);
      return;
    }
    RedisReply found = looked.join().value();
    if (found instanceof RedisReply.Array one) {
      answer(call, one.replies().get(0));
      return;
    }
    // Without room for both, nobody knows what the call will see alone.
    if (found.equals(RedisReply.NO_ARRAY) || found.equals(RedisErrors.CROWDED)) {
      session.transaction().noteChange();
    }
    ask(call);
  }

  private void askTogether(List<ParsedRequest> calls) {
    Bundle bundle = edge.bundles().get();
    RequestOptions options = options(session.executor(), Optional.of(bundle));
    List<CompletableFuture<Replicated<RedisReply>>> answers = new ArrayList<>(calls.size());
    for (ParsedRequest call : calls) {
      answers.add(execute(call, options));
      if (Neighbours.spansGroups(answers.get(answers.size() - 1))) {
        break;
      }
    }
    while (calls.size() > answers.size()) {
      waiting.putBack(calls.remove(calls.size() - 1));
    }
    bundle.send();
    CompletableFuture<Void> all =
        CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
    if (!calls.get(0).writes()) {
      readsHere = all.isDone();
    }
    result.await(all, () -> answerAll(calls, answers));
  }

  /**
   * Answers in order. What failed only because of its neighbours is asked again, alone. So is every
   * read behind it: its answer is older by now, and is not kept.
   *
   * @param answers of the first calls
   */
  private void answerAll(
      List<ParsedRequest> calls, List<CompletableFuture<Replicated<RedisReply>>> answers) {
    for (int i = 0; i < calls.size(); i++) {
      ParsedRequest call = calls.get(i);
      if (i >= answers.size() || Neighbours.areToBlame(call, answers.get(i))) {
        List<ParsedRequest> behind = List.copyOf(calls.subList(i + 1, calls.size()));
        List<CompletableFuture<Replicated<RedisReply>>> kept =
            call.writes() ? List.copyOf(answers.subList(i + 1, calls.size())) : List.of();
        rest = Optional.of(() -> askAgain(call, () -> answerAll(behind, kept)));
        return;
      }
      answer(call, answers.get(i));
    }
  }

  private void askAgain(ParsedRequest call, Runnable then) {
    CompletableFuture<Replicated<RedisReply>> again = execute(call, alone());
    result.await(
        again,
        () -> {
          answer(call, again);
          then.run();
        });
  }

  private CompletableFuture<Replicated<RedisReply>> execute(
      ParsedRequest call, RequestOptions options) {
    return edge.execute(call.data().orElseThrow(), options);
  }

  private RequestOptions alone() {
    return options(session.executor(), Optional.empty());
  }

  private RequestOptions options(Executor executor, Optional<Bundle> bundle) {
    return RedisContext.options(edge.shared(), executor, bundle);
  }

  private void answer(ParsedRequest call, CompletableFuture<Replicated<RedisReply>> answer) {
    Optional<Throwable> failure = failure(answer);
    if (failure.isPresent()) {
      fail(call, failure.get());
    } else {
      answer(call, answer.join().value());
    }
  }

  private void fail(ParsedRequest call, Throwable failure) {
    io.raftwood.server.http.call.Reply known = ErrorMapper.reply(failure);
    out.reply(Failures.error(known));
    answered(call, known.outcome().token());
  }

  private void answer(ParsedRequest call, RedisReply reply) {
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
    answered(call, said instanceof RedisReply.Error ? "error" : Outcome.OK.token());
  }

  private void answered(ParsedRequest call, String outcome) {
    session.memory().release(call.request().granted());
    session.memory().work().release();
    session.transaction().settle();
    edge.answered(session, blocking.withoutWait(call), outcome);
  }
}
