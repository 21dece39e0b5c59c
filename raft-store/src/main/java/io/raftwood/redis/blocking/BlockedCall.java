package io.raftwood.redis.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * One blocking call at its client's node: it looks whether there is something, waits for its turn
 * at the leader, takes, and waits on if another was quicker. It outlasts times without a leader.
 * Confined to the caller's thread, but for {@link #isBlocked} and {@link #unblock}.
 */
public final class BlockedCall {
  private static final long RETRY_MILLIS = 100;

  /**
   * For so long a move with an unknown outcome is asked for again. Later the leader may have
   * removed its receipt, and a second element would be moved.
   */
  private static final Duration ASKING_AGAIN = ReceiptSweeper.SILENCE.dividedBy(2);

  private static final RedisReply TOO_MANY_KEYS =
      RedisReply.Error.of(
          "the keys to wait for exceed %d bytes: use several connections"
              .formatted(BlockingCall.BYTES_MAX));

  private final Blocking node;
  private final Caller caller;
  private final CompletableFuture<BlockingReply> response = new CompletableFuture<>();
  private final long sinceNanos = System.nanoTime();

  /** Whether it only waits. Whoever clears this takes the next step. */
  private final AtomicBoolean idle = new AtomicBoolean();

  private BlockingCall call;
  private Optional<NodeWaits.Wait> wait = Optional.empty();
  private Optional<Future<?>> timer = Optional.empty();
  private long waitEndNanos = sinceNanos;
  private volatile boolean queued;

  /** Whether there was something when it came, and it has not tried to take since. */
  private boolean owedTry;

  private boolean timedOut;
  private boolean stopped;

  /** A call of {@code caller}, not yet begun. */
  public BlockedCall(Blocking node, BlockingCall call, Caller caller) {
    this.node = node;
    this.call = call;
    this.caller = caller;
  }

  /** Begins. The future completes on the caller's thread, and fails as a request can. */
  public CompletableFuture<BlockingReply> start() {
    if (call.timeoutMillis() > 0) {
      timer = Optional.of(later(call.timeoutMillis(), this::timeOut));
    }
    guarded(call.isOwnProbe() ? this::attempt : this::probe);
    return response;
  }

  /** Whether the leader has given it a place, and it has not ended. */
  public boolean isBlocked() {
    return queued && !response.isDone();
  }

  /** Ends it with {@code reply} if it only waits; whether it did. From any thread. */
  public boolean unblock(RedisReply reply) {
    boolean waited = idle.compareAndSet(true, false);
    if (waited) {
      onThread(() -> reply(reply));
    }
    return waited;
  }

  /** Ends it without a reply, unless a take that is under way brings one. */
  public void stop() {
    stopped = true;
    if (idle.compareAndSet(true, false)) {
      endsEarly();
    }
  }

  private void timeOut() {
    timedOut = true;
    if (idle.compareAndSet(true, false)) {
      waitOn();
    }
  }

  private void probe() {
    ask(call.probe(), this::probed, failure -> retry(failure, this::probe));
  }

  private void probed(RedisReply reply) {
    if (reply instanceof RedisReply.Array lastIds) {
      call = call.after(lastIds);
      attempt();
    } else if (!(reply instanceof RedisReply.Number readiness)) {
      reply(reply);
    } else if (readiness.number() == InternalCommand.Readiness.AT_ONCE.ordinal()) {
      attempt();
    } else {
      owedTry = readiness.number() == InternalCommand.Readiness.IN_TURN.ordinal();
      waitOn();
    }
  }

  /** Takes its place at the leader, or keeps it. */
  private void waitOn() {
    if (timedOut && owedTry) {
      // However short the timeout, nil must not be the answer for a key that had enough.
      attempt();
    } else if (Awaited.bytes(call.awaited()) > BlockingCall.BYTES_MAX) {
      reply(TOO_MANY_KEYS);
    } else if (!endsEarly()) {
      NodeWaits.Wait entered =
          wait.orElseGet(
              () -> new NodeWaits.Wait(node.nextId(), sinceNanos, call.awaited(), new News()));
      wait = Optional.of(entered);
      idle.set(true);
      node.addWait(entered, keys());
    }
  }

  /** Ends it if there is a reason to; whether there was. */
  private boolean endsEarly() {
    if (isUnwanted()) {
      return true;
    }
    if (timedOut) {
      reply(RedisReply.NO_ARRAY);
    }
    return timedOut;
  }

  /** The same for the reasons not even to try. */
  private boolean isUnwanted() {
    if (stopped || caller.isGone()) {
      end(Optional.empty(), Optional.empty());
    } else {
      caller.refusal().ifPresent(this::reply);
    }
    return response.isDone();
  }

  private void attempt() {
    if (isUnwanted()) {
      return;
    }
    owedTry = false;
    waitEndNanos = System.nanoTime();
    if (call.effect() == BlockingCall.Effect.READS) {
      ask(call.command(), this::foundNoReceipt, failure -> retry(failure, this::attempt));
    } else {
      new Take().send();
    }
  }

  private void foundNoReceipt(RedisReply reply) {
    if (reply.equals(RedisReply.NO_ARRAY)) {
      waitOn();
    } else {
      reply(reply);
    }
  }

  /** After a failure that has changed nothing. Workers end on errors, so an election is none. */
  private void retry(Throwable failure, Runnable step) {
    if (!isTransient(failure)) {
      fail(failure);
    } else if (!endsEarly()) {
      var unused = later(RETRY_MILLIS, step);
    }
  }

  private static boolean isTransient(Throwable failure) {
    return failure instanceof ReplicationException
        && !(failure instanceof DiskFullException)
        && !(failure instanceof LevelTooLowException);
  }

  /** One serial, sent until its outcome is known. */
  private final class Take {
    private final NodeReceipts receipts = node.receipts();
    private final long serial = receipts.begin(keys());
    private final Deadline lastTry = Deadline.after(ASKING_AGAIN);
    private Optional<Throwable> doubt = Optional.empty();

    void send() {
      ask(call.take(node.self(), serial, wait.isPresent()), this::replied, this::failed);
    }

    private void replied(RedisReply reply) {
      if (!(reply instanceof RedisReply.Array taken)) {
        // Refused before the replica has looked for a receipt.
        if (doubt.isPresent()) {
          failed(doubt.get());
        } else {
          receipts.unused(serial);
          reply(reply);
        }
        return;
      }
      long revision = ((RedisReply.Number) taken.replies().get(0)).number();
      if (revision == 0) {
        receipts.unused(serial);
        foundNoReceipt(taken.replies().get(1));
      } else if (call.effect() == BlockingCall.Effect.POPS && caller.isGone()) {
        receipts.putBack(serial);
        end(Optional.empty(), Optional.empty());
      } else {
        BlockingReply.Receipt receipt = new BlockingReply.Receipt(receipts, serial, revision);
        end(Optional.of(taken.replies().get(1)), Optional.of(receipt));
      }
    }

    private void failed(Throwable failure) {
      if (!(failure instanceof ReplicationException known && known.certainlyNotApplied())) {
        doubt = Optional.of(failure);
        receipts.doubt(serial);
      }
      if (doubt.isEmpty()) {
        receipts.unused(serial);
        retry(failure, BlockedCall.this::attempt);
      } else if (isTransient(failure) && asksAgain() && !node.areParted(keys())) {
        var unused = later(RETRY_MILLIS, this::send);
      } else {
        giveUp();
      }
    }

    /** A pop is as good as not done, since its element goes back. */
    private void giveUp() {
      receipts.putBack(serial);
      boolean undone = call.effect() == BlockingCall.Effect.POPS;
      if (undone && node.areParted(keys())) {
        attempt();
      } else if (!undone || !endsEarly()) {
        fail(doubt.orElseThrow());
      }
    }

    /** A pop may outlast its timeout by that time, to get the element that it has popped. */
    private boolean asksAgain() {
      boolean patient = call.effect() == BlockingCall.Effect.POPS && !timedOut;
      return !stopped && !caller.isGone() && (patient || !lastTry.passed());
    }
  }

  private final class News implements NodeWaits.Listener {
    @Override
    public void queued() {
      queued = true;
    }

    @Override
    public void refused() {
      whenIdle(() -> fail(new OverloadedException("too many clients are blocked")));
    }

    @Override
    public void woken() {
      whenIdle(BlockedCall.this::attempt);
    }

    /** A call that is busy tells the leader by itself how it goes on. */
    private void whenIdle(Runnable step) {
      if (idle.compareAndSet(true, false)) {
        onThread(step);
      }
    }
  }

  private List<Bytes> keys() {
    return call.command().keys();
  }

  private void ask(RedisCommand command, Consumer<RedisReply> then, Consumer<Throwable> failed) {
    var unused =
        caller
            .execute(command)
            .whenComplete(
                (done, failure) ->
                    onThread(
                        () -> {
                          if (failure == null) {
                            then.accept(done.value());
                          } else {
                            failed.accept(Futures.cause(failure));
                          }
                        }));
  }

  private Future<?> later(long millis, Runnable step) {
    return node.schedule(millis, () -> onThread(step));
  }

  private void onThread(Runnable step) {
    caller.executor().execute(() -> guarded(step));
  }

  /** Without a reply the client would wait for ever. */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      fail(e);
    }
  }

  private void reply(RedisReply reply) {
    waitEndNanos = System.nanoTime();
    end(Optional.of(reply), Optional.empty());
  }

  private void end(Optional<RedisReply> reply, Optional<BlockingReply.Receipt> receipt) {
    leave();
    response.complete(new BlockingReply(reply, receipt, waitEndNanos));
  }

  private void fail(Throwable failure) {
    leave();
    response.completeExceptionally(failure);
  }

  private void leave() {
    timer.ifPresent(scheduled -> scheduled.cancel(false));
    wait.ifPresent(entered -> node.removeWait(entered.id()));
  }
}
