package io.raftwood.server.redis.connection;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.server.redis.command.SubscribeCommands;
import io.raftwood.server.redis.connection.SubscriptionFence.Client;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.OutputBufferAccount;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs the subscribe and unsubscribe commands of one connection, and tells the {@link
 * SubscriptionFence} when they have taken effect. Confined to the connection's I/O thread, except
 * for {@link #settled} and {@link #isInFlight}.
 */
final class SubscriptionRequests {
  /** How many batches a waiter waits for: a long pipeline must not hold up other connections. */
  private static final int AWAITED_MAX = 8;

  /** How long after its last subscription command a connection is expected to send another. */
  static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Session session;
  private final Pipeline waiting;
  private final PendingResult result;
  private final ReplySender sender;
  private final Deque<Waiter> waiters = new ArrayDeque<>(0);
  private Runnable readInput = () -> {};

  /** The client under which the fence lists this connection. */
  private Optional<Client> listed = Optional.empty();

  /** The number of the first request of the batch in flight. */
  private volatile OptionalLong inFlight = OptionalLong.empty();

  private long batches;
  private long repliedNanos;

  /** The requests up to this number were refused as a batch, and run one by one. */
  private long aloneUpTo;

  /** A request of another connection, and the last request and batch that it waits for. */
  private record Waiter(long request, long batch, CompletableFuture<Void> released) {}

  SubscriptionRequests(Pipeline waiting, PendingResult result, ReplySender sender) {
    this.session = sender.session();
    this.waiting = waiting;
    this.result = result;
    this.sender = sender;
  }

  /** Has {@code task} read the socket whenever another connection needs to know what was sent. */
  void readInputBy(Runnable task) {
    readInput = task;
  }

  /** Runs {@code first}, and the following requests of the same command in the same commit. */
  void run(ParsedRequest first) {
    long number = waiting.taken();
    List<ParsedRequest> calls = new ArrayList<>(List.of(first));
    CompletableFuture<RespReply> reply = startBatch(calls).orElseGet(() -> start(calls));
    inFlight = OptionalLong.of(number);
    batches++;
    if (session.user().may(Role.READ)) {
      list();
    }
    result.await(
        reply,
        () -> {
          inFlight = OptionalLong.empty();
          repliedNanos = System.nanoTime();
          sender.sendLocal(calls, reply);
        });
  }

  /** Starts the one request in {@code calls} together with its followers, and adds those. */
  private Optional<CompletableFuture<RespReply>> startBatch(List<ParsedRequest> calls) {
    ParsedRequest first = calls.get(0);
    if (waiting.taken() <= aloneUpTo || !SubscribeCommands.isMergeable(first)) {
      return Optional.empty();
    }
    List<ParsedRequest> batch =
        waiting.peekWhile(
            first, next -> next.name().equals(first.name()) && SubscribeCommands.isMergeable(next));
    try {
      CompletableFuture<RespReply> reply = start(batch);
      while (calls.size() < batch.size()) {
        calls.add(waiting.take());
      }
      return Optional.of(reply);
    } catch (RedisSyntaxException e) {
      // A refusal changes nothing, and only one of the requests may deserve it.
      aloneUpTo = waiting.taken() + batch.size() - 1;
      return Optional.empty();
    }
  }

  /** Each name gets its own confirmation, so one command with all names has the same replies. */
  private CompletableFuture<RespReply> start(List<ParsedRequest> calls) {
    List<Bytes> arguments = new ArrayList<>(calls.get(0).request().arguments());
    calls.stream()
        .skip(1)
        .flatMap(call -> call.request().arguments().stream().skip(1))
        .forEach(arguments::add);
    long bytes = calls.stream().mapToLong(call -> call.request().bytes()).sum();
    OutputBufferAccount.requireCapacity(bytes, sender.context().shared().replies());
    return calls.get(0).own().orElseThrow().run(session, arguments);
  }

  private void list() {
    Client client = Client.of(session);
    if (!listed.equals(Optional.of(client))) {
      unlist();
      listed = Optional.of(client);
    }
    sender.context().fence().add(client, this);
  }

  private void unlist() {
    listed.ifPresent(client -> sender.context().fence().remove(client, this));
    listed = Optional.empty();
  }

  boolean isInFlight() {
    return inFlight.isPresent();
  }

  /** Completes when the subscription commands sent so far have taken effect; from any thread. */
  CompletableFuture<Void> settled() {
    return CompletableFuture.supplyAsync(this::addWaiter, session.executor())
        .thenCompose(released -> released);
  }

  private CompletableFuture<Void> addWaiter() {
    // Sockets are not read in the order in which their requests arrived.
    readInput.run();
    if (inFlight.isEmpty() && System.nanoTime() - repliedNanos > RECENT_NANOS) {
      unlist();
    }
    CompletableFuture<Void> released = new CompletableFuture<>();
    waiters.add(new Waiter(waiting.added(), batches + AWAITED_MAX - 1, released));
    releaseWaiters();
    long limit = sender.context().shared().settings().timeouts().request().toNanos();
    return released.completeOnTimeout(null, limit, TimeUnit.NANOSECONDS);
  }

  /** To be called whenever the connection has run all the requests that it can. */
  void releaseWaiters() {
    while (!waiters.isEmpty() && !holdsUp(waiters.element())) {
      waiters.remove().released().complete(null);
    }
  }

  /** A waiter waits only for commits, never for this connection's client or a blocked call. */
  private boolean holdsUp(Waiter waiter) {
    return listed.isPresent()
        && inFlight.isPresent()
        && inFlight.getAsLong() <= waiter.request()
        && batches <= waiter.batch()
        && !session.subscriptions().isFlushBlocked();
  }

  void close() {
    unlist();
    releaseWaiters();
  }
}
