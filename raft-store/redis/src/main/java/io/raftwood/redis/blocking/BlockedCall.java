package io.raftwood.redis.blocking;

import io.raftwood.concurrent.Futures;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.DatabaseKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A blocking call on its client's node. It probes for data, waits for its turn at the leader if
 * others may be ahead of it, takes the data, and waits again if another call was faster. It
 * survives periods without a leader. Confined to the caller's thread, except for {@link #isBlocked}
 * and {@link #unblock}.
 */
public final class BlockedCall {
  private static final long RETRY_MILLIS = 100;

  /**
   * How long a move with an unknown outcome is retried. Later the leader may have removed its
   * receipt, and a second element would be moved.
   */
  private static final Duration ASKING_AGAIN = ReceiptSweeper.SILENCE.dividedBy(2);

  private static final RedisReply TOO_MANY_KEYS =
      RedisReply.Error.of(
          "the keys to wait for exceed %d bytes: use several connections"
              .formatted(BlockingCall.BYTES_MAX));

  private final Blocking node;
  private final Caller caller;
  private final List<DatabaseKey> keys;
  private final CompletableFuture<BlockingReply> result = new CompletableFuture<>();
  private final long sinceNanos = System.nanoTime();

  /** Whether the call is waiting with no request in flight. The thread that clears this goes on. */
  private final AtomicBoolean idle = new AtomicBoolean();

  private volatile BlockingCall call;
  private Optional<NodeWaits.Wait> wait = Optional.empty();
  private Optional<Future<?>> timer = Optional.empty();
  private long waitEndNanos = sinceNanos;
  private volatile boolean queued;

  /** Whether the probe found data, and no take has been tried since. */
  private boolean owedTry;

  private boolean timedOut;
  private boolean stopped;

  public BlockedCall(Blocking node, BlockingCall call, Caller caller) {
    this.node = node;
    this.call = call;
    this.caller = caller;
    this.keys = Footprint.of(call.command()).keys();
  }

  /** Starts the call. The future completes on the caller's thread, and fails as a request can. */
  public CompletableFuture<BlockingReply> start() {
    if (call.timeoutMillis() > 0) {
      timer = Optional.of(later(call.timeoutMillis(), this::timeOut));
    }
    guarded(call.isOwnProbe() ? this::attempt : this::probe);
    return result;
  }

  /** Whether the call is queued at the leader and has not ended. */
  public boolean isBlocked() {
    return queued && !result.isDone();
  }

  /** Ends the call with {@code reply} if it is idle, and returns whether it was. Thread-safe. */
  public boolean unblock(RedisReply reply) {
    boolean waited = idle.compareAndSet(true, false);
    if (waited) {
      onThread(() -> reply(reply));
    }
    return waited;
  }

  /** Ends the call without a reply, unless a take in flight brings one. */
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
      if (owedTry && node.hasNoWaits(keys)) {
        attempt();
      } else {
        waitOn();
      }
    }
  }

  /** Joins the leader's queue, or keeps the call's place in it. */
  private void waitOn() {
    if (timedOut && owedTry) {
      // However short the timeout, nil must not be the reply for a key that had enough.
      attempt();
    } else if (Awaited.bytes(call.awaited()) > BlockingCall.BYTES_MAX) {
      reply(TOO_MANY_KEYS);
    } else if (!endsEarly()) {
      NodeWaits.Wait entered =
          wait.orElseGet(() ->
              new NodeWaits.Wait(
                  node.nextId(), sinceNanos, call.awaited(), call.isOrdered(), new News()));
      wait = Optional.of(entered);
      idle.set(true);
      node.addWait(entered, keys, caller.executor());
    }
  }

  /** Ends the call if it is unwanted or has timed out, and returns whether it has ended. */
  private boolean endsEarly() {
    if (isUnwanted()) {
      return true;
    }
    if (timedOut) {
      reply(RedisReply.NO_ARRAY);
    }
    return timedOut;
  }

  /** Ends the call if it was stopped, or its client is gone or no longer authorized. */
  private boolean isUnwanted() {
    if (stopped || caller.isGone()) {
      end(Optional.empty(), Optional.empty());
    } else {
      caller.refusal().ifPresent(this::reply);
    }
    return result.isDone();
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
      new Take().start();
    }
  }

  private void foundNoReceipt(RedisReply reply) {
    if (reply.equals(RedisReply.NO_ARRAY)) {
      waitOn();
    } else {
      reply(reply);
    }
  }

  /** Retries after a failure without effect. Workers exit on errors, so elections are hidden. */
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

  /** The take with one serial, resent until its outcome is known. */
  private final class Take {
    private final NodeReceipts receipts = node.receipts();
    private final long serial = node.beginTake(keys);
    private final Deadline lastTry = Deadline.after(ASKING_AGAIN);
    private Optional<Throwable> doubt = Optional.empty();

    void start() {
      Optional<NodeReceipts.Settlement> carried = receipts.toCarry(keys.get(0));
      if (carried.isEmpty()) {
        send();
      } else {
        ask(
            call.take(node.self(), serial, wait.isPresent(), carried),
            reply -> repliedCarrying(carried.get(), reply),
            this::failed);
      }
    }

    private void send() {
      ask(
          call.take(node.self(), serial, wait.isPresent(), Optional.empty()),
          this::replied,
          this::failed);
    }

    private void repliedCarrying(NodeReceipts.Settlement carried, RedisReply reply) {
      if (!(reply instanceof RedisReply.Array taken)) {
        // The receipts of other calls must not make this one exceed a limit.
        send();
        return;
      }
      if (taken.replies().get(2).equals(new RedisReply.Number(1))) {
        receipts.settled(carried);
      }
      replied(reply);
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
      } else if (call.effect() == BlockingCall.Effect.POPS && hasLeft()) {
        receipts.putBack(serial);
        end(Optional.empty(), Optional.empty());
      } else {
        BlockingReply.Receipt receipt = new BlockingReply.Receipt(receipts, serial, revision);
        end(Optional.of(taken.replies().get(1)), Optional.of(receipt));
      }
    }

    /** An element that is written to a closed connection is lost. */
    private boolean hasLeft() {
      caller.poll();
      return caller.isGone();
    }

    private void failed(Throwable failure) {
      if (!(failure instanceof ReplicationException known && known.certainlyNotApplied())) {
        doubt = Optional.of(failure);
        receipts.doubt(serial);
      }
      if (doubt.isEmpty()) {
        receipts.unused(serial);
        retry(failure, BlockedCall.this::attempt);
      } else if (isTransient(failure) && asksAgain() && !node.areParted(keys)) {
        var unused = later(RETRY_MILLIS, this::send);
      } else {
        giveUp();
      }
    }

    /** An abandoned pop has no effect, since its element is put back. */
    private void giveUp() {
      receipts.putBack(serial);
      boolean undone = call.effect() == BlockingCall.Effect.POPS;
      if (undone && node.areParted(keys)) {
        attempt();
      } else if (!undone || !endsEarly()) {
        fail(doubt.orElseThrow());
      }
    }

    /** A pop is retried past its timeout, up to {@code ASKING_AGAIN}, to get the popped element. */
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
    public boolean woken(Runnable sent) {
      return whenIdle(() -> {
        try {
          attempt();
        } finally {
          sent.run();
        }
      });
    }

    /** A call that is not idle updates the leader itself when its request ends. */
    private boolean whenIdle(Runnable step) {
      boolean wasIdle = idle.compareAndSet(true, false);
      if (wasIdle) {
        onThread(step);
      }
      return wasIdle;
    }
  }

  /** The data group of the call's keys, if they have one. Thread-safe. */
  public Optional<String> group() {
    return node.groupOf(keys);
  }

  private void ask(RedisCommand command, Consumer<RedisReply> then, Consumer<Throwable> failed) {
    var unused =
        caller
            .execute(command)
            .whenComplete((done, failure) ->
                onThread(() -> {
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

  /** Fails the call if {@code step} throws; otherwise the client would wait for ever. */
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
    result.complete(new BlockingReply(reply, receipt, waitEndNanos));
  }

  private void fail(Throwable failure) {
    leave();
    result.completeExceptionally(failure);
  }

  private void leave() {
    timer.ifPresent(scheduled -> scheduled.cancel(false));
    wait.ifPresent(entered -> node.removeWait(entered.id(), caller.executor()));
  }
}
