package io.raftwood.server.http.watch;

import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.server.client.settings.WatchSettings;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.LongRequestListener;
import io.raftwood.server.http.call.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One open request. It takes a step only when the client has taken what the last ones found, so a
 * slow client costs nothing but its socket. Confined to the request's I/O thread.
 */
final class Watch implements LongRequestListener {
  /** So long it looks for changes in a row; others want to be served, too. */
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** How often a quiet watcher moves on, past what is not for it. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** After so many changes of others the client gets a newer cursor, lest its own gets too old. */
  private static final long PASSED_MAX = 10_000;

  private static final long SOON_MILLIS = 5;

  /** So many times the time between two lines a client may keep memory that others wait for. */
  private static final int STALLED_MAX = 12;

  private final ApiExchange call;
  private final WatchSpec order;
  private final WatchResponse response;
  private final Watchers.Registration seat;
  private final WatchSettings settings;
  private WatchScan walk;
  private WatchCursor here = WatchCursor.NOWHERE;
  private WatchCursor told = WatchCursor.NOWHERE;

  /** When it was told something; at first when it began. */
  private long toldNanos = System.nanoTime();

  private long lookedNanos = toldNanos;
  private boolean begun;
  private boolean busy;
  private boolean woken;
  private boolean over;

  /** Answers {@code call} as {@code order} says. */
  Watch(
      ApiExchange call,
      WatchSpec order,
      Function<WatchCursor, String> cursors,
      Watchers.Registration seat,
      WatchSettings settings) {
    this.call = call;
    this.order = order;
    this.response =
        order.patience().isPresent()
            ? new LongPollResponse(call, order, cursors)
            : new StreamingResponse(call, order, cursors);
    this.seat = seat;
    this.settings = settings;
  }

  /** Begins; {@code beginning} gets what is told that there may be something new. */
  void start(Function<Runnable, WatchScan> beginning) {
    if (over) {
      return;
    }
    try {
      walk = beginning.apply(this::wake);
    } catch (RuntimeException e) {
      failed(e);
      return;
    }
    pump();
  }

  private void wake() {
    call.executor()
        .execute(
            () -> {
              woken = true;
              pump();
            });
  }

  private void pump() {
    if (walk == null) {
      return;
    }
    long begin = System.nanoTime();
    while (!busy && !over && response.isReady()) {
      if (woken) {
        woken = false;
        walk.woken();
      }
      settle();
      CompletableFuture<WatchScan.Step> step = nextStep();
      if (!step.isDone()) {
        busy = true;
        step.whenComplete((found, failure) -> call.executor().execute(() -> goOn(step)));
        return;
      }
      if (!take(step)) {
        return;
      }
      if (!busy && System.nanoTime() - begin > TURN_NANOS) {
        pause();
        return;
      }
    }
  }

  /**
   * Leaves the thread to others. A task would not do: the thread runs all that there are before it
   * looks at its connections.
   */
  private void pause() {
    busy = true;
    later(
        seat.pause(),
        () -> {
          seat.resume();
          resume();
        });
  }

  private CompletableFuture<WatchScan.Step> nextStep() {
    try {
      return walk.next();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void goOn(CompletableFuture<WatchScan.Step> step) {
    busy = false;
    if (!over && take(step)) {
      pump();
    }
  }

  /** Gives back the memory of what is over; never while a step is under way. */
  private void settle() {
    seat.memory().settle(response.heldBytes() + walk.heldBytes());
  }

  /** Whether there may be more. */
  private boolean take(CompletableFuture<WatchScan.Step> done) {
    boolean more = tell(done);
    settle();
    return more;
  }

  private boolean tell(CompletableFuture<WatchScan.Step> done) {
    WatchScan.Step step;
    try {
      step = done.join();
    } catch (CompletionException e) {
      failed(e.getCause());
      return false;
    }
    here = walk.cursor();
    step.changes().forEach(response::add);
    seat.found(step.changes());
    if (step.rest() == WatchScan.Rest.SYNCED) {
      response.synced(here);
    }
    boolean more = step.rest() == WatchScan.Rest.MORE || step.rest() == WatchScan.Rest.SYNCED;
    // Who waits for memory hears of it as well.
    boolean due = response.isFull() || isOverdue() || !more && isDue();
    rest(step.rest(), due && !trySend());
    return more || woken;
  }

  /** The first answer follows a probe within milliseconds, so it does not wait for a tick. */
  private void rest(WatchScan.Rest rest, boolean putOff) {
    if (rest == WatchScan.Rest.SOON) {
      soon();
    } else if (rest == WatchScan.Rest.CROWDED
        || rest == WatchScan.Rest.NOTHING && putOff && !begun) {
      pause();
    }
  }

  /** The first line of a stream says that the watch has begun. */
  private boolean isDue() {
    boolean waits = order.patience().isPresent() && !isWaitOver();
    return response.bytes() > 0 || !begun && !waits;
  }

  /** Whoever has much to pass over hears of it now and then, and need not begin again. */
  private boolean isOverdue() {
    Duration progress = settings.progress();
    Duration quiet = order.patience().filter(wait -> wait.compareTo(progress) > 0).orElse(progress);
    return !walk.isOpening() && System.nanoTime() - toldNanos >= quiet.toNanos();
  }

  private boolean isWaitOver() {
    return order
        .patience()
        .filter(wait -> System.nanoTime() - toldNanos >= wait.toNanos())
        .isPresent();
  }

  /** That nothing has changed is said only by a node that would know. */
  private boolean trySend() {
    if (response.bytes() == 0 && !isCurrent()) {
      return false;
    }
    begun = true;
    seat.sent(response.bytes());
    told = here;
    toldNanos = System.nanoTime();
    response.send(here);
    return true;
  }

  private boolean isCurrent() {
    return (hasJustRead() || contact() == QuorumProbes.Contact.CURRENT) && walk.hasFollowedSplits();
  }

  /** A watch without a cursor begins with a linearizable read. */
  private boolean hasJustRead() {
    return !begun
        && order.start() != WatchScan.Start.CURSOR
        && !walk.isOpening()
        && order.patience().map(Duration::isZero).orElse(true);
  }

  private QuorumProbes.Contact contact() {
    return seat.contact(walk.watched());
  }

  private void failed(Throwable failure) {
    if (failure instanceof WatchScan.GoneException gone) {
      over = true;
      response.gone(gone.reason());
    } else if (!begun) {
      refuse(ErrorMapper.reply(failure));
    } else if (!(failure instanceof ReplicationException)) {
      over = true;
      ErrorMapper.reply(failure);
      response.end(here);
    }
    // Else no node answers now: the next look tries again.
  }

  private void soon() {
    busy = true;
    later(SOON_MILLIS, this::resume);
  }

  private void later(long millis, Runnable task) {
    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, call.executor()).execute(task);
  }

  private void resume() {
    busy = false;
    pump();
  }

  @Override
  public void taken() {
    pump();
  }

  @Override
  public void tick(boolean draining) {
    if (over) {
      return;
    }
    if (draining) {
      over = true;
      response.end(here);
      return;
    }
    call.revocation().ifPresent(this::refuse);
    if (!over && walk != null) {
      look();
    }
  }

  private void look() {
    if (!walk.isOpening() && contact() == QuorumProbes.Contact.LOST) {
      refuse(ErrorMapper.reply(new GroupUnavailableException("this node cannot reach a majority")));
      return;
    }
    if (seat.isCrowded() && seat.memory().isHolding()) {
      response.abortIfStalled(STALLED_MAX * settings.progress().toNanos());
    }
    long now = System.nanoTime();
    if (now - lookedNanos >= LOOK_NANOS) {
      lookedNanos = now;
      woken = true;
      pump();
    }
    if (!over && !busy && response.isReady() && isProgressDue(now)) {
      trySend();
    }
  }

  private boolean isProgressDue(long now) {
    if (order.patience().isPresent()) {
      return isWaitOver();
    }
    return begun
        && (now - toldNanos >= settings.progress().toNanos() || here.isAheadOf(told, PASSED_MAX));
  }

  /** The client goes on with the last cursor that it has. */
  private void refuse(Reply why) {
    over = true;
    response.refuse(why);
  }

  @Override
  public void over() {
    over = true;
    seat.leave();
    if (walk != null) {
      walk.close();
    }
  }
}
