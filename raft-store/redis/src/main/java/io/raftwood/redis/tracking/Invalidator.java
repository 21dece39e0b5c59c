package io.raftwood.redis.tracking;

import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.Event;
import io.raftwood.change.KeyEvent;
import io.raftwood.concurrent.Daemons;
import io.raftwood.kv.KvGroups;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.TestFault;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.slot.DatabaseKey;
import io.raftwood.watch.EventFeed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Passes the events of all groups to the {@link TrackingTable} while that has clients. A feed that
 * is cut off looks like a quiet one, so it is compared with linearizable reads of the groups.
 * Thread-safe; no method blocks.
 */
public final class Invalidator {
  /** Up to this lag, the events of the purge invalidate expired keys soon enough. */
  private static final long PURGE_LAG_MILLIS_MAX = 2000;

  private static final Query PURGE_LAGS = new Query(Family.REDIS.id(), DatabaseCodec.PURGE_LAGS);

  private final TrackingTable table;
  private final EventFeed events;
  private final KvGroups groups;
  private final GroupClient client;
  private final Timing timing;
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(1, Daemons.named("tracking"));
  private Optional<EventFeed.Following> following = Optional.empty();

  /** The table has seen all that was committed before this time. */
  private long confirmedNanos;

  /**
   * The periods of tracking.
   *
   * @param probeInterval between two comparisons of the feed with the groups
   * @param lagMax for how long they may fail before all caches are flushed
   * @param writeDelayMax how long the reply to a write waits for its invalidations
   */
  public record Timing(Duration probeInterval, Duration lagMax, Duration writeDelayMax) {
    public static final Timing DEFAULT =
        new Timing(Duration.ofSeconds(1), Duration.ofSeconds(5), Duration.ofMillis(50));
  }

  public Invalidator(
      TrackingTable table, EventFeed events, KvGroups groups, GroupClient client, Timing timing) {
    this.client = client;
    this.table = table;
    this.events = events;
    this.groups = groups;
    this.timing = timing;
    thread.setKeepAliveTime(10, TimeUnit.SECONDS);
    thread.allowCoreThreadTimeOut(true);
  }

  public TrackingTable table() {
    return table;
  }

  /**
   * Follows the events until the table has no client. Completes with true once every later change
   * will reach the table, or with false after {@code timeout}.
   */
  public synchronized CompletableFuture<Boolean> start(Duration timeout) {
    if (following.isEmpty()) {
      following = Optional.of(events.follow(Set.of(ChangeKind.OBJECT), new Reader()));
      confirmedNanos = System.nanoTime();
      scheduleTick();
    }
    return within(timeout, following.get().begun());
  }

  /**
   * Completes when the table has seen the writes of {@code keys} that are committed by now, or
   * after {@link Timing#writeDelayMax}. Never fails.
   */
  public CompletableFuture<Boolean> awaitWrites(List<DatabaseKey> keys, Executor executor) {
    Stream<KvGroups.Group> written =
        keys.stream().flatMap(key -> groups.groupOf(key).stream()).distinct();
    Duration timeout = timing.writeDelayMax();
    return within(timeout, catchUp(written, linearizable(timeout, executor)));
  }

  private static CompletableFuture<Boolean> within(Duration timeout, CompletableFuture<Void> task) {
    return task.handle((done, failure) -> failure == null)
        .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void scheduleTick() {
    var unused =
        thread.schedule(this::tick, timing.probeInterval().toNanos(), TimeUnit.NANOSECONDS);
  }

  private void tick() {
    long now = System.nanoTime();
    synchronized (this) {
      if (table.figures().clients() == 0) {
        following.orElseThrow().close();
        following = Optional.empty();
        return;
      }
      scheduleTick();
      if (now - confirmedNanos > timing.lagMax().toNanos()) {
        table.flushAll(TrackingTable.FlushReason.BEHIND);
      }
    }
    var unused =
        groups
            .replanning(
                linearizable(timing.lagMax(), thread),
                planned -> catchUp(groups.groups().stream(), planned))
            .thenRun(() -> confirm(now));
    groups.groups().forEach(this::checkPurge);
  }

  /** Finding the tracked keys in a backlog would take as long as that is, so all of them go. */
  private void checkPurge(KvGroups.Group group) {
    var unused =
        client
            .read(group.slots().from(), PURGE_LAGS, linearizable(timing.lagMax(), thread))
            .thenAccept(reply -> {
              List<RedisReply> lags =
                  ((RedisReply.Array) RedisReplyCodec.decode(reply.value())).replies();
              for (int database = 0; database < lags.size(); database++) {
                if (((RedisReply.Number) lags.get(database)).number() > PURGE_LAG_MILLIS_MAX) {
                  table.flushReadersOf(database);
                }
              }
            });
  }

  private synchronized void confirm(long nanos) {
    confirmedNanos += Math.max(0, nanos - confirmedNanos);
  }

  private CompletableFuture<Void> catchUp(Stream<KvGroups.Group> with, RequestOptions options) {
    return CompletableFuture.allOf(
        with.map(KvGroups.Group::name)
            .map(group ->
                groups.revision(group, options).thenCompose(revision -> reach(group, revision)))
            .toArray(CompletableFuture[]::new));
  }

  private synchronized CompletableFuture<Void> reach(String group, long revision) {
    return following
        .orElseThrow()
        .reached(group, ChangePosition.behind(revision))
        .orTimeout(timing.lagMax().toNanos(), TimeUnit.NANOSECONDS);
  }

  private static RequestOptions linearizable(Duration timeout, Executor executor) {
    return RequestOptions.linearizable(Deadline.after(timeout), executor);
  }

  private final class Reader implements EventFeed.Listener {
    @Override
    public void accept(String group, List<Event> page, ChangePosition next) {
      if (!TestFault.DROP_INVALIDATION.active() || next.revision() % 3 != 0) {
        table.changed(page.stream().map(KeyEvent.class::cast).toList());
      }
    }

    @Override
    public void lost(String group) {
      table.flushAll(TrackingTable.FlushReason.GAP);
    }
  }
}
