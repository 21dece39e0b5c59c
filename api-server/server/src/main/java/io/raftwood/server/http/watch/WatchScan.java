package io.raftwood.server.http.watch;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangePosition;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.watch.ChangeFeed;
import io.raftwood.watch.ChangeRead;
import io.raftwood.watch.Watcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The scan that produces a watcher's output, step by step: the initial state if requested, and the
 * changes of all groups. Pages of the state are interleaved with changes to records already sent,
 * so that the scan ends for a store of any size, and nothing is older than what was sent before.
 * Used by one thread at a time.
 */
final class WatchScan implements AutoCloseable {
  /** The bytes of changes read in one step; a single change can be larger. */
  private static final int STEP_BYTES = 16 << 10;

  /** How long to wait for the newer map that a cursor from another node needs. */
  private static final Duration MAP_PATIENCE = Duration.ofSeconds(3);

  private final ChangeFeed feed;
  private final ChangeFilter filter;
  private final boolean pinnable;
  private final Watcher watcher;
  private final PendingPage page;
  private final LargeValues values;
  private final Watchers.Registration seat;
  private final Set<String> ended = new HashSet<>();
  private final Function<String, CompletableFuture<ChangePosition>> newest;
  private final Deadline mapDue = Deadline.after(MAP_PATIENCE);
  private boolean opening;
  private Lineage lineage;
  private WatchCursor cursor;

  /** The group whose transaction may be sent in part: no other comes between. */
  private Optional<String> unfinished;

  /** Where a watch begins. */
  enum Start {
    /** With the next change. */
    NOW,
    /** With the state. */
    STATE,
    /** At the cursor of an earlier watch. */
    CURSOR
  }

  /**
   * Starts the scan.
   *
   * @param newest a group's position after all acknowledged writes: where the watch begins, with
   *     the initial state or without
   * @param wake called when there may be new changes, as {@link ChangeFeed#watch} says
   */
  WatchScan(
      ChangeFeed feed,
      WatchSpec order,
      Function<String, CompletableFuture<ChangePosition>> newest,
      Watchers.Registration seat,
      Runnable wake) {
    this.feed = feed;
    this.filter = order.filter();
    this.pinnable = order.isPinnable();
    this.page = new PendingPage(new StatePages(feed, filter, order.withValues()), seat);
    this.newest = newest;
    this.values = new LargeValues(feed, filter.database(), order.withValues());
    this.seat = seat;
    this.opening = order.start() == Start.NOW;
    this.cursor = order.cursor();
    // A cursor's last group is the one that advanced most recently.
    this.unfinished = cursor.groups().stream().map(WatchCursor.InGroup::group).reduce((a, b) -> b);
    this.lineage = Lineage.of(feed, filter);
    if (lineage.wanted().isEmpty()) {
      throw Lineage.noMap();
    }
    if (order.start() == Start.STATE) {
      cursor = cursor.with(lineage.nextState(cursor));
    }
    this.watcher = feed.watch(filter, wake);
  }

  /** A change, and the cursor after it. */
  record Sent(Change change, WatchCursor cursor) {
    /** An upper bound on the size of the line; a server-sent event has the cursor twice. */
    int lineBytesMax() {
      return ChangeJson.bytesMax(change) + 2 * cursor.textBytesMax();
    }

    /** What the change and its line take in memory. */
    long memoryBytes() {
      return (long) change.name().length()
          + change.value().map(Bytes::length).orElse(0)
          + lineBytesMax();
    }
  }

  /**
   * The result of a step.
   *
   * @param changes to be sent; may be empty
   * @param rest what to do next
   */
  record Step(List<Sent> changes, Rest rest) {}

  /** What follows a step. */
  enum Rest {
    /** Another step at once. */
    MORE,
    /** The state was sent; then another step. */
    SYNCED,
    /** Nothing until the next wake. */
    NOTHING,
    /** This replica is a little behind another one: another step soon. */
    SOON,
    /** Other watchers have the memory: another step after a pause. */
    CROWDED
  }

  /** The changes after the cursor are no longer available. */
  static final class GoneException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ChangeRead.Reason reason;

    GoneException(ChangeRead.Reason reason) {
      super(reason.text(), null, false, false);
      this.reason = reason;
    }

    ChangeRead.Reason reason() {
      return reason;
    }
  }

  /** The position after everything that the steps have returned. */
  WatchCursor cursor() {
    return cursor;
  }

  /** Whether the cursor still lacks groups: resuming from it would replay all their changes. */
  boolean isOpening() {
    return opening;
  }

  List<String> watched() {
    return lineage.read(cursor);
  }

  /** Whether it reads every group that a split has made, as far as this node's map shows. */
  boolean hasFollowedSplits() {
    return cursor.slotEpoch() == slotEpoch()
        && !lineage.isBehind(cursor)
        && !lineage.awaitsParent(cursor);
  }

  private int slotEpoch() {
    return feed.map().orElseThrow().slotEpoch();
  }

  /** The memory that the scan holds between two steps. */
  long heldBytes() {
    return 2L * cursor.textBytesMax() + page.heldBytes();
  }

  /** Notes that there may be new changes. */
  void woken() {
    ended.clear();
  }

  /**
   * Takes the next step; not before the last one has completed. Fails with {@link GoneException},
   * or as the feed does: then the same step can be tried again.
   */
  CompletableFuture<Step> next() {
    if (ended.isEmpty() || cursor.slotEpoch() != slotEpoch()) {
      lineage = Lineage.of(feed, filter);
      if (lineage.isBehind(cursor)) {
        return mapDue.passed()
            ? CompletableFuture.failedFuture(
                new GroupUnavailableException("this node does not know the cursor's groups yet"))
            : step(Rest.SOON);
      }
    }
    if (cursor.slotEpoch() != lineage.map().slotEpoch()) {
      cursor = lineage.follow(cursor);
      // The pending page may have records that now belong to a child.
      page.drop();
      ended.clear();
    }
    cursor = lineage.prune(cursor);
    List<String> all = groups();
    // Do this first, so that no change is sent with a cursor that lacks a group.
    for (String group : all) {
      if (cursor.in(group).isEmpty()) {
        return begin(group);
      }
    }
    opening = false;
    return read(all);
  }

  private CompletableFuture<Step> read(List<String> all) {
    unfinished = unfinished.filter(all::contains);
    if (unfinished.isPresent()) {
      return changes(unfinished.get());
    }
    for (String group : all) {
      if (!ended.contains(group) && !lineage.awaitsParent(cursor, group)) {
        return changes(group);
      }
    }
    if (!ended.containsAll(all)) {
      // The parent's replica lags the map, and sends no wake-up when it reaches the split.
      ended.clear();
      return step(Rest.SOON);
    }
    if (cursor.state().isEmpty()) {
      return step(Rest.NOTHING);
    }
    return page.get().isPresent() ? page() : readPage(cursor.state().get());
  }

  /** The cursor's groups and the wanted ones; during the initial state, only those begun. */
  private List<String> groups() {
    List<String> all = new ArrayList<>();
    cursor.groups().forEach(one -> all.add(one.group()));
    for (String group :
        cursor.state().map(state -> List.of(state.group())).orElse(lineage.wanted())) {
      if (cursor.in(group).isEmpty()) {
        all.add(group);
      }
    }
    return all;
  }

  /** A group that came later is followed from its beginning. */
  private CompletableFuture<Step> begin(String group) {
    if (cursor.state().isEmpty() && !opening) {
      if (pinnable || !lineage.map().childrenOf(group).isEmpty()) {
        // A new slot rule has led to a group that may not have reported the database's keys, or to
        // a parent, whose changes may have been sent already.
        throw new GoneException(ChangeRead.Reason.TOO_OLD);
      }
      cursor = cursor.with(group, ChangePosition.FIRST);
      return step(Rest.MORE);
    }
    return newest
        .apply(group)
        .thenApply(end -> {
          // After a split, the position would say nothing about the child.
          if (cursor.slotEpoch() == slotEpoch()) {
            cursor = cursor.with(group, end);
          }
          return new Step(List.of(), Rest.MORE);
        });
  }

  private CompletableFuture<Step> changes(String group) {
    ChangePosition from = cursor.in(group).orElseThrow();
    return watcher
        .read(group, from, STEP_BYTES)
        .thenCompose(read -> take(group, read))
        .exceptionallyCompose(failure ->
            failure.getCause() instanceof OverloadedException
                ? crowded()
                : CompletableFuture.failedFuture(failure));
  }

  private static ChangeRead.Page complete(ChangeRead read) {
    if (read instanceof ChangeRead.Page page
        && page.changes().stream().noneMatch(Change::isFlushMarker)) {
      return page;
    }
    throw new GoneException(
        read instanceof ChangeRead.Gone gone ? gone.reason() : ChangeRead.Reason.TOO_OLD);
  }

  private CompletableFuture<Step> take(String group, ChangeRead read) {
    ChangeRead.Page found = complete(read);
    Optional<InitialStateCursor> sent = cursor.stateOf(group);
    // A pending page of the state is sent before the changes that follow its position.
    Optional<ChangePosition> limit =
        cursor
            .state()
            .filter(state -> state.group().equals(group))
            .flatMap(state -> page.get())
            .flatMap(StatePages.Page::place);
    List<Sent> changes = new ArrayList<>(found.changes().size());
    for (Change change : found.changes()) {
      boolean early = limit.filter(moment -> change.next().compareTo(moment) > 0).isEmpty();
      if (!early || !sent.map(state -> state.covers(change)).orElse(true)) {
        continue;
      }
      if (values.isNeededFor(change)) {
        // A large value gets its own step: the budget may not fit several.
        return changes.isEmpty()
            ? large(group, sent(group, change))
            : sendFirst(group, changes, admit(changes));
      }
      changes.add(sent(group, change));
    }
    int admitted = admit(changes);
    if (admitted < changes.size()) {
      return sendFirst(group, changes, admitted);
    }
    moveBehind(group, changes);
    boolean reached = limit.filter(moment -> found.next().compareTo(moment) >= 0).isPresent();
    if (!reached) {
      cursor = cursor.with(group, found.next());
    } else if (limit.get().compareTo(cursor.in(group).orElseThrow()) > 0) {
      // Never back: a page of an older moment is to be read again.
      cursor = cursor.with(group, limit.get());
    }
    if (found.end() || reached) {
      ended.add(group);
      unfinished = Optional.empty();
    }
    return step(changes, Rest.MORE);
  }

  /** Clears {@code more} during the initial state: changes are skipped, and the copy is partial. */
  private Sent sent(String group, Change change) {
    return new Sent(
        cursor.state().isPresent() ? change.withMore(false) : change,
        cursor.with(group, change.next()));
  }

  private int admit(List<Sent> changes) {
    return seat.memory().admit(changes, 0);
  }

  /** Sends the first {@code count} changes; the others are read again. */
  private CompletableFuture<Step> sendFirst(String group, List<Sent> changes, int count) {
    if (count == 0) {
      return crowded();
    }
    List<Sent> first = List.copyOf(changes.subList(0, count));
    moveBehind(group, first);
    return step(first, Rest.MORE);
  }

  private void moveBehind(String group, List<Sent> changes) {
    if (!changes.isEmpty()) {
      Sent last = changes.getLast();
      cursor = last.cursor();
      unfinished = last.change().more() ? Optional.of(group) : Optional.empty();
    }
  }

  /** Drops the page: watchers that held memory while waiting for more could deadlock. */
  private CompletableFuture<Step> crowded() {
    page.drop();
    return step(Rest.CROWDED);
  }

  private CompletableFuture<Step> large(String group, Sent sent) {
    if (!seat.memory().tryTake(sent.memoryBytes() + LargeValues.memoryBytes(sent.change()))) {
      return crowded();
    }
    return values
        .read(group, sent.change())
        .thenCompose(filled ->
            filled.isEmpty()
                ? step(Rest.SOON)
                : sendFirst(group, List.of(new Sent(filled.get(), sent.cursor())), 1));
  }

  private CompletableFuture<Step> readPage(InitialStateCursor from) {
    return page.read(cursor)
        .thenCompose(kept -> {
          // Changes up to the page's position come first.
          ended.remove(from.group());
          return step(kept ? Rest.MORE : Rest.CROWDED);
        });
  }

  /** Sends the page once all changes before its position were sent; retries if this node lags. */
  private CompletableFuture<Step> page() {
    InitialStateCursor from = cursor.state().orElseThrow();
    StatePages.Page read = page.get().orElseThrow();
    ChangePosition here = cursor.in(from.group()).orElseThrow();
    int order = read.place().map(place -> place.compareTo(here)).orElse(0);
    if (order != 0) {
      if (order < 0) {
        // A lagging replica served the page: changes between its position and here would be lost.
        page.drop();
      }
      ended.remove(from.group());
      return step(Rest.SOON);
    }
    ended.remove(from.group());
    List<Sent> records = page.take(cursor, STEP_BYTES);
    cursor = cursor.with(read.upTo());
    if (cursor.state().isEmpty()) {
      cursor = cursor.with(lineage.nextState(cursor));
    }
    return step(records, cursor.state().isPresent() ? Rest.MORE : Rest.SYNCED);
  }

  private static CompletableFuture<Step> step(Rest rest) {
    return step(List.of(), rest);
  }

  private static CompletableFuture<Step> step(List<Sent> changes, Rest rest) {
    return CompletableFuture.completedFuture(new Step(changes, rest));
  }

  @Override
  public void close() {
    watcher.close();
  }
}
