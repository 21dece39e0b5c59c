package io.raftwood.redis.blocking;

import io.raftwood.redis.Awaited;
import io.raftwood.redis.ReceiptOwner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The waits of this node's clients in one group, kept registered with its current leader. Confined
 * to {@link WaitTasks}.
 */
final class NodeWaits {
  /** The interval at which an idle node confirms its waits to the leader. */
  private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The size at which an update takes no further waits. */
  private static final long UPDATE_BYTES = 1 << 20;

  private final BlockingHost host;
  private final ReceiptOwner self;
  private final String group;
  private final Executor thread;
  private final LongSupplier nanos;
  private final Map<Long, Wait> waits = new LinkedHashMap<>();
  private final Map<Long, Wait> unsent = new LinkedHashMap<>();
  private final List<Long> ended = new ArrayList<>();
  private final OrderedWakeups takes = new OrderedWakeups();

  /** The node that has accepted all updates since a first one. */
  private Optional<String> leader = Optional.empty();

  private long sequence;
  private long sentNanos;
  private boolean sending;

  /** Whether the last update failed, so that the next one waits for a tick. */
  private boolean pausing;

  /** One blocked call; {@code ordered} as in {@link WaitMessage.Entry}. */
  record Wait(
      long id, long sinceNanos, List<Awaited> awaited, boolean ordered, Listener listener) {}

  /** Receives the events of a wait. */
  interface Listener {
    /** The wait is queued at the leader. */
    void queued();

    /** The leader has no memory for the wait. */
    void refused();

    /**
     * The wait's turn has come. It must now end, or be {@linkplain #add added} again. Thread-safe.
     *
     * @param sent is run once the call has sent its request, on the call's thread
     * @return false if the call was not idle; then {@code sent} is not run
     */
    boolean woken(Runnable sent);
  }

  NodeWaits(
      BlockingHost host, ReceiptOwner self, String group, Executor thread, LongSupplier nanos) {
    this.host = host;
    this.self = self;
    this.group = group;
    this.thread = thread;
    this.nanos = nanos;
  }

  /** Adds {@code wait}, or resumes it after a wake-up. */
  void add(Wait wait) {
    if (waits.isEmpty()) {
      // There were no ticks.
      followLeader();
    }
    waits.put(wait.id(), wait);
    unsent.put(wait.id(), wait);
    sendSoon();
  }

  void remove(long id) {
    unsent.remove(id);
    if (waits.remove(id) != null && (leader.isPresent() || sending)) {
      ended.add(id);
      sendSoon();
    }
  }

  /** Behind the tasks that are queued, whose changes can go into the same update. */
  private void sendSoon() {
    if (unsent.size() + ended.size() == 1) {
      thread.execute(() -> send(false));
    }
  }

  void wake(List<Long> ids) {
    if (host.led(group).isEmpty()) {
      // Only the leader relies on the order between its wakes.
      takes.restart();
    }
    for (long id : ids) {
      Wait wait = waits.get(id);
      if (wait != null && (wait.ordered() || ids.size() == 1)) {
        takes.wake(wait.listener());
      } else if (wait != null) {
        wait.listener().woken(() -> {});
      }
    }
  }

  /** Runs {@code task}, on any thread, once the calls that were woken in order have sent takes. */
  void afterTakes(Runnable task) {
    takes.afterwards(task);
  }

  /** Whether there is nothing to {@link #tick} for. */
  boolean isIdle() {
    return waits.isEmpty() && ended.isEmpty() && !sending && !pausing;
  }

  private void tell(long id, Consumer<Listener> news) {
    Wait wait = waits.get(id);
    if (wait != null) {
      news.accept(wait.listener());
    }
  }

  void tick() {
    takes.tick();
    pausing = false;
    followLeader();
    send(!waits.isEmpty() && nanos.getAsLong() - sentNanos >= HEARTBEAT_NANOS);
  }

  private void followLeader() {
    if (!sending && leader.isPresent() && !leader.equals(host.leaderOf(group))) {
      beginAgain();
    }
  }

  private void beginAgain() {
    leader = Optional.empty();
    ended.clear();
    unsent.clear();
    unsent.putAll(waits);
  }

  private void send(boolean heartbeat) {
    boolean due = heartbeat || !unsent.isEmpty() || !ended.isEmpty();
    if (sending || pausing || !due) {
      return;
    }
    Optional<String> target = leader.or(() -> host.leaderOf(group));
    if (target.isEmpty()) {
      return;
    }
    sending = true;
    sentNanos = nanos.getAsLong();
    WaitMessage.Update update =
        new WaitMessage.Update(
            self, group, ++sequence, leader.isEmpty(), takeUnsent(), List.copyOf(ended));
    ended.clear();
    var unused =
        host.send(target.get(), update)
            .thenApply(WaitMessage.Verdict.LAYOUT::decode)
            .exceptionally(failure -> WaitMessage.Verdict.BEGIN_AGAIN)
            .thenAcceptAsync(verdict -> replied(target, update, verdict), thread);
  }

  private List<WaitMessage.Entry> takeUnsent() {
    List<WaitMessage.Entry> entries = new ArrayList<>();

    long bytes = 0;
    for (var each = unsent.values().iterator(); each.hasNext() && bytes < UPDATE_BYTES; ) {
      Wait wait = each.next();
      each.remove();
      long age = TimeUnit.NANOSECONDS.toMicros(Math.max(0, sentNanos - wait.sinceNanos()));
      entries.add(new WaitMessage.Entry(wait.id(), age, wait.awaited(), wait.ordered()));
      bytes += Awaited.bytes(wait.awaited());
    }
    return entries;
  }

  private void replied(
      Optional<String> target, WaitMessage.Update update, WaitMessage.Verdict verdict) {
    sending = false;
    if (verdict.accepted()) {
      leader = target;
      verdict.refused().forEach(id -> tell(id, Listener::refused));
      update.waiting().forEach(entry -> tell(entry.id(), Listener::queued));
    } else {
      // A leader may just have forgotten a node that had no waits for a while.
      pausing = update.first();
      beginAgain();
    }
    send(false);
  }
}
