package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.KvGroups;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.slot.DatabaseKey;
import io.raftwood.watch.EventFeed;
import io.raftwood.watch.EventFeed.Moment;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Tells whether a key that was missing at {@code WATCH} has existed since. Such a key leaves no row
 * with a revision, but the replicas have its events. They keep only the newest, so all open watches
 * are checked in rounds. Thread-safe; futures complete on return, or on the executor of their
 * options.
 */
public final class MissingKeys {
  /** A busy group keeps its events for a few seconds. */
  private static final long ROUND_MILLIS = 250;

  private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(3);

  /** These also report the purge of a key that had expired before it was watched. */
  private static final Set<EventName> REMOVALS =
      EnumSet.of(
          EventName.DEL,
          EventName.EXPIRED,
          EventName.HEXPIRED,
          EventName.EVICTED,
          EventName.FLUSHED);

  private final KvGroups groups;
  private final EventFeed events;
  private final Executor timer;
  private final Set<Watch> open = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean roundDue = new AtomicBoolean();

  /** The rounds run on {@code timer}, and only while a watch is open. */
  public MissingKeys(KvGroups groups, EventFeed events, Executor timer) {
    this.groups = groups;
    this.events = events;
    this.timer = timer;
  }

  /** One client's watch of one key. */
  public final class Watch {
    private final Watched key;
    private final long since;

    /** Set after {@link #created}, which covers the events up to here. */
    private volatile Moment checked;

    private volatile boolean created;

    private Watch(Watched key, Moment since) {
      this.key = key;
      this.since = since.revision();
      this.checked = since;
    }

    /** Takes it out of the rounds. It can still be given to {@link #mayHaveExisted}. */
    public void close() {
      open.remove(this);
    }
  }

  /** Opens a watch of {@code key}, which was found missing after {@code since} had been taken. */
  public Watch watch(Watched key, Moment since) {
    events.expectReplay();
    Watch watch = new Watch(key, since);
    open.add(watch);
    scheduleRound();
    return watch;
  }

  private void scheduleRound() {
    if (!open.isEmpty() && roundDue.compareAndSet(false, true)) {
      CompletableFuture.delayedExecutor(ROUND_MILLIS, TimeUnit.MILLISECONDS, timer)
          .execute(this::round);
    }
  }

  /** What a round that fails has left unread is read by the next, or at {@code EXEC}. */
  private void round() {
    RequestOptions options = RequestOptions.linearizable(Deadline.after(ROUND_TIMEOUT), timer);
    var unused =
        CompletableFuture.completedFuture(open.stream().filter(watch -> !watch.created).toList())
            .thenCompose(watches -> mayHaveExisted(watches, options))
            .whenComplete((any, failure) -> {
              roundDue.set(false);
              scheduleRound();
            });
  }

  /** Where the group of each of {@code keys} is now. */
  public CompletableFuture<Map<Watched, Moment>> now(
      Collection<Watched> keys, RequestOptions options) {
    return groups.replanning(options, planned -> plannedNow(keys, planned));
  }

  private CompletableFuture<Map<Watched, Moment>> plannedNow(
      Collection<Watched> keys, RequestOptions options) {
    Map<String, CompletableFuture<Moment>> byGroup = new HashMap<>();
    Map<Watched, CompletableFuture<Moment>> byKey = new HashMap<>();
    for (Watched key : keys) {
      Optional<KvGroups.Group> group = groups.groupOf(new DatabaseKey(key.database(), key.key()));
      if (group.isEmpty()) {
        return CompletableFuture.failedFuture(
            new GroupUnavailableException("this node does not know the cluster map yet"));
      }
      byKey.put(key, byGroup.computeIfAbsent(group.get().name(), name -> moment(name, options)));
    }
    return CompletableFuture.allOf(byGroup.values().toArray(CompletableFuture[]::new))
        .thenApply(all -> {
          Map<Watched, Moment> moments = new HashMap<>();
          byKey.forEach((key, moment) -> moments.put(key, moment.join()));
          return moments;
        });
  }

  private CompletableFuture<Moment> moment(String group, RequestOptions options) {
    return groups.revision(group, options).thenApply(revision -> new Moment(group, revision));
  }

  /** Whether a key was created since its watch began, or events are lost that could tell. */
  public CompletableFuture<Boolean> mayHaveExisted(List<Watch> watches, RequestOptions options) {
    // Noted before the groups are asked, since a round could move a watch beyond their replies.
    List<Unread> unread = watches.stream().map(one -> new Unread(one, one.checked)).toList();
    CompletableFuture<Boolean> any =
        now(watches.stream().map(watch -> watch.key).toList(), options)
            .thenCompose(now -> check(unread, now, options.deadline()))
            .thenApply(all -> watches.stream().anyMatch(watch -> watch.created));
    return any.isDone() ? any : any.whenCompleteAsync((found, failure) -> {}, options.executor());
  }

  private record Unread(Watch watch, Moment from) {}

  /** After a split, keys of one group may have gone to different ones. */
  private record Span(String fromGroup, Moment to) {}

  private CompletableFuture<Void> check(
      List<Unread> unread, Map<Watched, Moment> now, Deadline end) {
    return CompletableFuture.allOf(
        unread.stream()
            .collect(
                Collectors.groupingBy(one -> new Span(one.from.group(), now.get(one.watch.key))))
            .entrySet()
            .stream()
            .map(span -> check(span.getKey(), span.getValue(), end))
            .toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<Void> check(Span span, List<Unread> unread, Deadline end) {
    long from = unread.stream().mapToLong(one -> one.from.revision()).min().orElseThrow();
    Map<Watched, List<Watch>> byKey =
        unread.stream().map(Unread::watch).collect(Collectors.groupingBy(watch -> watch.key));
    return events
        .replay(
            new Moment(span.fromGroup, from),
            span.to,
            filter(byKey.keySet()),
            event -> note(event, byKey),
            end)
        .thenAccept(complete -> {
          for (Unread one : unread) {
            if (!complete) {
              one.watch.created = true;
            }
            one.watch.checked = span.to;
          }
        });
  }

  private static ChangeFilter filter(Set<Watched> keys) {
    Set<ChangeKind> kinds = Set.of(ChangeKind.OBJECT);
    List<Bytes> names = keys.stream().map(Watched::key).distinct().limit(2).toList();
    return names.size() == 1
        ? ChangeFilter.exact(kinds, Optional.empty(), names.get(0))
        : ChangeFilter.of(kinds);
  }

  private static void note(KeyEvent event, Map<Watched, List<Watch>> byKey) {
    for (Watch watch : byKey.getOrDefault(new Watched(event.database(), event.key()), List.of())) {
      if (event.next().revision() > watch.since && !REMOVALS.contains(event.name())) {
        watch.created = true;
      }
    }
  }
}
