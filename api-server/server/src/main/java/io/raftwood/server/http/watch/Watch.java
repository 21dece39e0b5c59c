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
 * One open watch request. It takes the next step only when the client has read the previous output,
 * so a slow client costs nothing but its socket. Confined to the request's I/O thread.
 */
final class Watch implements LongRequestListener {
  /** How long a watch may scan without yielding the thread to other connections. */
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** How often an idle watcher advances its cursor past changes that it does not watch. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** After this many skipped revisions the client gets a newer cursor, before its own expires. */
  private static final long PASSED_MAX = 10_000;

  private static final long SOON_MILLIS = 5;

  /** For how many progress intervals a stalled client may hold memory that others wait for. */
  private static final int STALLED_MAX = 12;

  private final ApiExchange call;
  private final WatchSpec order;
  private final WatchResponse response;
  private final Watchers.Registration seat;
  private final WatchSettings settings;
  private WatchScan walk;
  private WatchCursor here = WatchCursor.NOWHERE;
  private WatchCursor told = WatchCursor.NOWHERE;

  /** When the client was last sent something; initially when the watch began. */
  private long toldNanos = System.nanoTime();

  private long lookedNanos = toldNanos;
  private boolean begun;
  private boolean busy;
  private boolean woken;
  private boolean over;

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

  /** Starts the watch; {@code beginning} creates the scan, given the wake-up callback. */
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
        .execute(() -> {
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
   * Yields the thread through a timer. A task would not do: the thread runs all its tasks before it
   * polls its connections.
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

  /** Releases memory that is no longer used; never call while a step is in flight. */
  private void settle() {
    seat.memory().settle(response.heldBytes() + walk.heldBytes());
  }

  /** Processes a completed step; returns whether there may be more. */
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
    // A watcher that waits for memory gets progress as well.
    boolean due = response.isFull() || isOverdue() || !more && isDue();
    rest(step.rest(), due && !trySend());
    return more || woken;
  }

  /** Schedules a retry. The first response follows a probe within milliseconds, not a tick. */
  private void rest(WatchScan.Rest rest, boolean enqueue) {
    if (rest == WatchScan.Rest.SOON) {
      soon();
    } else if (rest == WatchScan.Rest.CROWDED
        || rest == WatchScan.Rest.NOTHING && enqueue && !begun) {
      pause();
    }
  }

  /** The first line of a stream says that the watch has begun. */
  private boolean isDue() {
    boolean waits = order.patience().isPresent() && !isWaitOver();
    return response.bytes() > 0 || !begun && !waits;
  }

  /**
   * A client whose watch skips many changes still gets progress, so that it need not start over.
   */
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

  /** Sends the pending output. Only a node that is current may report that nothing has changed. */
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
    // Otherwise no replica is reachable now: the next scan retries.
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

  /** Ends the watch; the client resumes from the last cursor that it received. */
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
