package io.raftwood.server.redis.connection;

import static io.raftwood.concurrent.Futures.failure;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.Wakeups;
import io.raftwood.redis.blocking.BlockingReply;
import io.raftwood.redis.store.ConnectionStore;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.redis.command.AuditedCommand;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the data requests of one connection to the store. Consecutive writes, and short reads
 * between them, share a log entry. Confined to the connection's I/O thread.
 */
final class DataRequests {
  private final RedisContext context;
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
    this.context = sender.context();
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

  /** Runs {@code first}, and the following requests that can be batched with it. */
  void run(ParsedRequest first) {
    if (first.lists()) {
      CompletableFuture<Replicated<RedisReply>> listing = list(first);
      result.await(listing, () -> sender.send(first, listing));
      return;
    }
    if (first.blocks() && context.backend().blocking().isPresent()) {
      CompletableFuture<BlockingReply> reply = blocking.start(first);
      Runnable ended =
          context.backend().crossings().countWaiting(first.name(), first.data().orElseThrow());
      var unused = reply.whenComplete((done, failure) -> ended.run());
      result.await(reply, () -> replyBlocked(first, reply));
      return;
    }
    if (session.tracking().isMarked()) {
      // CLIENT CACHING concerns this request only.
      count(first);
      ask(first);
      return;
    }
    if (readsHere && first.getsKey().isPresent() && replyByLease(first)) {
      return;
    }
    List<RedisCommand> run = waiting.peekMixedRun(first);
    if (run.isEmpty()) {
      askWithNeighbours(first);
    } else {
      CompletableFuture<Optional<List<RedisReply>>> replies = store().executeRun(run, alone());
      result.await(replies, () -> replyRun(first, run.size(), replies));
    }
  }

  /** If the run was not executed, its requests are sent again without mixing reads and writes. */
  private void replyRun(
      ParsedRequest first, int length, CompletableFuture<Optional<List<RedisReply>>> replies) {
    Optional<Throwable> failure = failure(replies);
    if (failure.isEmpty() && replies.join().isEmpty()) {
      session.memory().work().release();
      waiting.putBack(first);
      return;
    }
    for (int i = 0; i < length; i++) {
      ParsedRequest call = i == 0 ? first : waiting.take();
      count(call);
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
      count(first);
      ask(first);
    } else {
      askTogether(calls);
    }
  }

  private void replyBlocked(ParsedRequest call, CompletableFuture<BlockingReply> blocked) {
    Optional<Throwable> failure = failure(blocked);
    blocking.end(
        failure.isPresent() ? Optional.empty() : Optional.of(blocked.join()),
        reply -> sender.send(call, reply));
    failure.ifPresent(cause -> sender.fail(call, cause));
  }

  /**
   * Serves consecutive {@code GET}s in one lease read; false if not even the first can be served.
   * The first one's permission covers all: no request between them can change the session.
   */
  private boolean replyByLease(ParsedRequest first) {
    List<Bytes> keys = waiting.peekGets(first);
    List<RedisReply> replies = store().getByLease(keys);
    for (int i = 0; i < replies.size(); i++) {
      sender.send(i == 0 ? first : waiting.take(), replies.get(i));
    }
    return !replies.isEmpty();
  }

  /** Listings are slow, so they run on their own threads, a limited number at a time. */
  private CompletableFuture<Replicated<RedisReply>> list(ParsedRequest call) {
    LongReads threads = context.shared().longReads();
    RequestOptions options = context.shared().options(threads.executor(), Optional.empty());
    RedisListing listing = (RedisListing) call.data().orElseThrow();
    return AuditedCommand.run(
        context.shared().audit(),
        session,
        call.name(),
        listing,
        options,
        own ->
            threads.start(
                own.deadline(),
                () -> context.dispatcher().list(listing, own, session.memory().work()::add)));
  }

  private void ask(ParsedRequest call) {
    CompletableFuture<Replicated<RedisReply>> reply = execute(call, alone());
    if (!call.writes() && !call.isAlone()) {
      readsHere = reply.isDone();
    }
    result.await(reply, () -> sender.send(call, reply));
  }

  private void askTogether(List<ParsedRequest> calls) {
    Bundle bundle = context.backend().bundles().get();
    RequestOptions options = context.shared().options(session.executor(), Optional.of(bundle));
    List<CompletableFuture<Replicated<RedisReply>>> replies = new ArrayList<>(calls.size());
    for (ParsedRequest call : calls) {
      bundle.orderNext(Wakeups.kindOf(call.data().orElseThrow()));
      bundle.orderNextQuery(() -> BundleRules.keysThatShowChanges(call));
      CompletableFuture<Replicated<RedisReply>> reply = execute(call, options);
      boolean leftOut = BundleRules.isLeftOut(reply);
      // A request that is left out begins the next bundle. If it began this one, it runs alone.
      if (!leftOut || replies.isEmpty()) {
        count(call);
        replies.add(reply);
      }
      if (leftOut) {
        break;
      }
    }
    while (calls.size() > replies.size()) {
      waiting.putBack(calls.removeLast());
    }
    List<RedisCommand> commands = calls.stream().map(call -> call.data().orElseThrow()).toList();
    CompletableFuture<Void> all = send(bundle, commands, replies);
    if (!calls.get(0).writes()) {
      readsHere = all.isDone();
    }
    result.await(all, () -> replyAll(calls, replies));
  }

  /** Sends the {@code bundle} of {@code commands}; completes with the last of their replies. */
  CompletableFuture<Void> send(
      Bundle bundle,
      List<RedisCommand> commands,
      List<CompletableFuture<Replicated<RedisReply>>> replies) {
    return context
        .backend()
        .pushing(
            commands,
            () -> {
              bundle.send();
              return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new));
            });
  }

  /**
   * Replies in order. A request that failed only because of its bundle is retried alone. So is
   * every later read, whose result would be older than that retry.
   *
   * @param replies of the first calls
   */
  private void replyAll(
      List<ParsedRequest> calls, List<CompletableFuture<Replicated<RedisReply>>> replies) {
    for (int i = 0; i < calls.size(); i++) {
      ParsedRequest call = calls.get(i);
      if (i >= replies.size() || BundleRules.areToBlame(call.writes(), replies.get(i))) {
        List<ParsedRequest> behind = List.copyOf(calls.subList(i + 1, calls.size()));
        List<CompletableFuture<Replicated<RedisReply>>> kept =
            call.writes() ? List.copyOf(replies.subList(i + 1, calls.size())) : List.of();
        rest = Optional.of(() -> askAgain(call, () -> replyAll(behind, kept)));
        return;
      }
      sender.send(call, replies.get(i));
    }
  }

  /** A client that reads slowly delays the retry, so its user may have changed since. */
  private void askAgain(ParsedRequest earlier, Runnable then) {
    ParsedRequest call = earlier.in(session);
    try {
      Refusals.requireData(session.user(), call);
    } catch (RedisSyntaxException e) {
      sender.send(call, e.reply());
      then.run();
      return;
    }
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
    return execute(call.name(), call.data().orElseThrow(), options);
  }

  CompletableFuture<Replicated<RedisReply>> execute(
      String name, RedisCommand command, RequestOptions options) {
    return AuditedCommand.run(
        context.shared().audit(),
        session,
        name,
        command,
        session.node().adapt(options),
        own -> RedisContext.execute(store(), command, own));
  }

  private ConnectionStore store() {
    return session.tracking().store(context.dispatcher());
  }

  /** Tells the split guard of {@code call}, whatever its reply will be. */
  private void count(ParsedRequest call) {
    session.node().count(context.backend().crossings(), call.name(), call.data().orElseThrow());
  }

  private RequestOptions alone() {
    return context.shared().options(session.executor(), Optional.empty());
  }
}
