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

/**
 * Sends the data requests of one connection to the store. Consecutive writes, and short reads
 * between them, share a log entry. Confined to the connection's I/O thread.
 */
final class DataRequests {
  private final RedisContext edge;
  private final Session session;
  private final Pipeline waiting;
  private final PendingResult result;
  private final BlockingRequests blocking;
  private final ReplySender sender;

  /** Continues a bundle, one of whose requests has to be repeated alone. */
  private Optional<Runnable> rest = Optional.empty();

  /** Whether the last read completed at once, because this node leads. */
  private boolean readsHere = true;

  DataRequests(Pipeline waiting, PendingResult result, ReplySender sender) {
    this.edge = sender.edge();
    this.session = sender.session();
    this.waiting = waiting;
    this.result = result;
    this.blocking = sender.blocking();
    this.sender = sender;
  }

  /** Whether a bundle is unfinished; {@link #resume} then precedes the next request. */
  boolean isSuspended() {
    return rest.isPresent();
  }

  void resume() {
    Runnable next = rest.orElseThrow();
    rest = Optional.empty();
    next.run();
  }

  /** Runs {@code first}, and those of its successors that can go with it. */
  void run(ParsedRequest first) {
    if (first.lists()) {
      CompletableFuture<Replicated<RedisReply>> listing = list(first);
      result.await(listing, () -> sender.send(first, listing));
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
        sender.send(call, replies.join().orElseThrow().get(i));
      } else {
        sender.fail(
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
        reply -> sender.send(call, reply));
    failure.ifPresent(cause -> sender.fail(call, cause));
  }

  /**
   * Answers a {@code GET} and those that follow it in one go; false if not even the first can be.
   * What allows the first allows all: no call between them can change the session.
   */
  private boolean answerByLease(ParsedRequest first) {
    List<Bytes> keys = waiting.peekGets(first);
    List<RedisReply> replies = edge.store().getByLease(keys);
    for (int i = 0; i < replies.size(); i++) {
      sender.send(i == 0 ? first : waiting.take(), replies.get(i));
    }
    return !replies.isEmpty();
  }

  /** Listings take long, so they have threads of their own, and there are so many at a time. */
  private CompletableFuture<Replicated<RedisReply>> list(ParsedRequest call) {
    LongReads threads = edge.shared().longReads();
    RequestOptions options = edge.shared().options(threads.executor(), Optional.empty());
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
    result.await(answer, () -> sender.send(call, answer));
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
      sender.send(call, looked);
      return;
    }
    RedisReply found = looked.join().value();
    if (found instanceof RedisReply.Array one) {
      sender.send(call, one.replies().get(0));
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
    RequestOptions options = edge.shared().options(session.executor(), Optional.of(bundle));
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
      sender.send(call, answers.get(i));
    }
  }

  private void askAgain(ParsedRequest call, Runnable then) {
    CompletableFuture<Replicated<RedisReply>> again = execute(call, alone());
    result.await(
        again,
        () -> {
          sender.send(call, again);
          then.run();
        });
  }

  private CompletableFuture<Replicated<RedisReply>> execute(
      ParsedRequest call, RequestOptions options) {
    return edge.execute(call.data().orElseThrow(), options);
  }

  private RequestOptions alone() {
    return edge.shared().options(session.executor(), Optional.empty());
  }

  

}
