package io.raftwood.watch;

import io.raftwood.change.Change;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads events for one listener whenever there are new ones, on the thread of their feed. */
final class EventPump implements EventFeed.Following {
  private static final Logger LOG = LoggerFactory.getLogger(EventPump.class);
  private static final int PAGE_BYTES = 256 << 10;
  private static final long RETRY_MILLIS = 100;

  /**
   * A position must not stay behind while there is no event: a new replica has no older history.
   */
  private static final long ADVANCE_MILLIS = 500;

  private final NodeChanges feed;
  private final ChangeFilter filter;
  private final EventFeed.Listener listener;
  private final Map<String, ChangePosition> from;
  private final Map<String, Reader> readers = new HashMap<>();
  private final CompletableFuture<Void> begun = new CompletableFuture<>();
  private final Watcher watcher;
  private volatile boolean closed;

  /** The groups without a reader yet, because that of their parent has not reached the split. */
  private final Map<String, WatchedGroups.Origin> children = new HashMap<>();

  private final List<Waiter> waiters = new ArrayList<>();
  private int slotEpoch;

  private record Waiter(String group, ChangePosition place, CompletableFuture<Void> reached) {}

  private EventPump(
      NodeChanges feed,
      Set<ChangeKind> kinds,
      Map<String, ChangePosition> from,
      EventFeed.Listener listener) {
    this.feed = feed;
    this.filter = ChangeFilter.of(kinds);
    this.from = Map.copyOf(from);
    this.listener = listener;
    this.watcher = feed.watch(filter, this::wake);
  }

  static EventPump start(
      NodeChanges feed,
      Set<ChangeKind> kinds,
      Map<String, ChangePosition> from,
      EventFeed.Listener listener) {
    EventPump pump = new EventPump(feed, kinds, from, listener);
    feed.thread().execute(pump::begin);
    return pump;
  }

  private void begin() {
    Optional<WatchedGroups> map = feed.map();
    if (map.isEmpty()) {
      later(this::begin, RETRY_MILLIS);
      return;
    }
    for (String group : map.get().of(filter)) {
      if (from.containsKey(group)
          || from.keySet().stream()
              .allMatch(known -> map.get().childToward(known, group).isEmpty())) {
        readers.put(group, new Reader(group, Optional.ofNullable(from.get(group))));
      }
    }
    checkBegun();
    advance();
  }

  private void advance() {
    releaseWaiters();
    wake();
    later(this::advance, children.isEmpty() ? ADVANCE_MILLIS : RETRY_MILLIS);
  }

  private void followSplits() {
    WatchedGroups map = feed.map().orElseThrow();
    if (map.slotEpoch() != slotEpoch) {
      slotEpoch = map.slotEpoch();
      map.of(filter).stream()
          .filter(group -> !readers.containsKey(group))
          .forEach(group -> children.put(group, map.originOf(group).orElseThrow()));
    }
    Map.copyOf(children).forEach(this::openIfReached);
  }

  private void openIfReached(String child, WatchedGroups.Origin origin) {
    if (!closed && hasReached(origin.parent(), origin.place())) {
      Reader reader = new Reader(child, Optional.of(origin.place()));
      children.remove(child);
      readers.put(child, reader);
      reader.take(origin.place(), place -> listener.split(origin.parent(), child, place));
      reader.wake();
    }
  }

  private boolean hasReached(String group, ChangePosition place) {
    return Optional.ofNullable(readers.get(group))
        .flatMap(reader -> reader.position)
        .filter(position -> position.compareTo(place) >= 0)
        .isPresent();
  }

  private void releaseWaiters() {
    for (Waiter waiter : waiters) {
      if (hasReached(waiter.group(), waiter.place())) {
        waiter.reached().complete(null);
      }
    }
    waiters.removeIf(waiter -> waiter.reached().isDone());
  }

  private void checkBegun() {
    if (readers.values().stream().allMatch(reader -> reader.position.isPresent())) {
      begun.complete(null);
    }
  }

  private void wake() {
    readers.values().forEach(Reader::wake);
  }

  private void later(Runnable task, long millis) {
    if (!closed) {
      var unused = feed.thread().schedule(task, millis, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public CompletableFuture<Void> begun() {
    return begun;
  }

  @Override
  public CompletableFuture<Void> reached(String group, ChangePosition place) {
    Waiter waiter = new Waiter(group, place, new CompletableFuture<>());
    feed.thread()
        .execute(() -> {
          waiters.add(waiter);
          // Commands without events move the end of a ring, but wake nobody.
          Optional.ofNullable(readers.get(group)).ifPresent(Reader::wake);
        });
    return waiter.reached();
  }

  @Override
  public void close() {
    closed = true;
    watcher.close();
    begun.cancel(false);
  }

  /** The events of one group. */
  private final class Reader {
    private final String group;

    /** Empty before the first one is known, and after a gap. */
    private Optional<ChangePosition> position;

    private boolean gap;
    private boolean busy;

    /** Whether there may be more events than the read in flight returns. */
    private boolean again;

    Reader(String group, Optional<ChangePosition> position) {
      this.group = group;
      this.position = position;
    }

    void wake() {
      again = true;
      if (!busy) {
        step();
      }
    }

    private void step() {
      busy = again && !closed;
      again = false;
      if (busy && position.isEmpty()) {
        await(feed.end(group), this::placed);
      } else if (busy) {
        feed.ring(group).ifPresent(ring -> ChangePages.hold(ring, this, filter, position.get()));
        await(watcher.read(group, position.get(), PAGE_BYTES), this::deliver);
      }
    }

    /** Each step is a task of its own, so that groups and listeners take turns. */
    private <T> void await(CompletableFuture<T> reply, Consumer<T> then) {
      var unused =
          reply.whenCompleteAsync(
              (found, failure) -> {
                if (failure != null) {
                  again = true;
                  later(this::step, RETRY_MILLIS);
                } else if (!closed) {
                  take(found, then);
                  followSplits();
                  releaseWaiters();
                  step();
                }
              },
              feed.thread());
    }

    private <T> void take(T found, Consumer<T> then) {
      try {
        then.accept(found);
      } catch (RuntimeException e) {
        LOG.warn("events of {} were not delivered", group, e);
        lose();
      }
    }

    private void placed(ChangePosition end) {
      position = Optional.of(end);
      again = true;
      if (gap) {
        gap = false;
        tellLost();
      }
      checkBegun();
    }

    private void tellLost() {
      try {
        listener.lost(group);
      } catch (RuntimeException e) {
        LOG.warn("a gap in the events of {} was not handled", group, e);
      }
    }

    private void deliver(ChangeRead read) {
      if (read instanceof ChangeRead.Page page) {
        deliverPage(page);
      } else {
        remainder(position.orElseThrow()).ifPresentOrElse(this::deliverPage, this::lose);
      }
    }

    /** The next page of what a gap has left, if the listener can do without the rest. */
    private Optional<ChangeRead.Page> remainder(ChangePosition place) {
      Optional<ChangeRing.Remainder> left = feed.ring(group).flatMap(ring -> ring.remainder(place));
      if (left.isEmpty()) {
        return Optional.empty();
      }
      List<Change> changes = new ArrayList<>();
      ChangePages.End end =
          ChangePages.take(
              left.get().walk(),
              filter,
              PAGE_BYTES,
              (found, more) -> changes.add(found.change(more)));
      return end.next().compareTo(place) > 0 && listener.missed(group, left.get().missing())
          ? Optional.of(new ChangeRead.Page(changes, end.next(), false))
          : Optional.empty();
    }

    private void deliverPage(ChangeRead.Page page) {
      position = Optional.of(page.next());
      again |= !page.end();
      if (!page.changes().isEmpty()) {
        listener.accept(group, page.changes().stream().map(Event::of).toList(), page.next());
      }
    }

    private void lose() {
      position = Optional.empty();
      gap = true;
      again = true;
    }
  }
}
