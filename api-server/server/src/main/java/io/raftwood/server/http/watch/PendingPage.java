package io.raftwood.server.http.watch;

import io.raftwood.change.Change;
import io.raftwood.server.http.watch.WatchScan.Sent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A watcher's next page of the initial state and its memory, from the read until the send. Used by
 * one thread at a time.
 */
final class PendingPage {
  private static final int RECORDS_FIRST = 64;
  private static final int RECORDS_MAX = 1000;

  private final StatePages pages;
  private final Watchers.Registration seat;
  private Optional<StatePages.Page> page = Optional.empty();
  private int records = RECORDS_FIRST;

  /** The memory that the page holds, or that it failed to reserve. */
  private long bytes;

  PendingPage(StatePages pages, Watchers.Registration seat) {
    this.pages = pages;
    this.seat = seat;
  }

  Optional<StatePages.Page> get() {
    return page;
  }

  long heldBytes() {
    return page.isPresent() ? bytes : 0;
  }

  /**
   * Reads the page after the state of {@code cursor}; false if there is no memory for it now. Its
   * size is then known, and it is read again only when that much is free.
   */
  CompletableFuture<Boolean> read(WatchCursor cursor) {
    if (!seat.memory().tryTake(bytes) || !seat.pageReads().tryAcquire()) {
      return CompletableFuture.completedFuture(false);
    }
    return CompletableFuture.completedFuture(cursor.state().orElseThrow())
        .thenCompose(from -> pages.behind(from, records))
        .thenApply(read -> keep(read, cursor))
        .whenComplete((kept, failure) -> seat.pageReads().release());
  }

  /** Keeps as much of {@code read} as there is memory for. */
  private boolean keep(StatePages.Page read, WatchCursor cursor) {
    List<Sent> lines = lines(read, cursor);
    int count = seat.memory().admit(lines, bytes);
    if (count == 0 && !lines.isEmpty()) {
      bytes = lines.get(0).memoryBytes();
      records = 1;
      return false;
    }
    bytes = lines.stream().limit(count).mapToLong(Sent::memoryBytes).sum();
    page =
        Optional.of(
            count == lines.size()
                ? read
                : new StatePages.Page(
                    List.copyOf(read.records().subList(0, count)),
                    lines.get(count - 1).cursor().state(),
                    read.place()));
    return true;
  }

  /** Removes the page and returns its records; sizes the next page to about {@code bytesMax}. */
  List<Sent> take(WatchCursor cursor, int bytesMax) {
    StatePages.Page read = page.orElseThrow();
    drop();
    long taken = 0;
    for (Change record : read.records()) {
      taken += record.name().length() + record.valueBytes();
    }
    if (taken > 0) {
      long fitting = (long) bytesMax * read.records().size() / taken;
      records = (int) Math.max(1, Math.min(RECORDS_MAX, fitting));
    }
    return lines(read, cursor);
  }

  /** Forgets the page, if there is one. */
  void drop() {
    if (page.isPresent()) {
      page = Optional.empty();
      bytes = 0;
    }
  }

  private static List<Sent> lines(StatePages.Page read, WatchCursor cursor) {
    InitialStateCursor from = cursor.state().orElseThrow();
    return read.records().stream()
        .map(record -> new Sent(record, cursor.with(Optional.of(from.of(record)))))
        .toList();
  }
}
