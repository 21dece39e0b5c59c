package io.raftwood.watch;

import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.KeyEvent;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.watch.EventFeed.Moment;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One call of {@link EventFeed#replay}. It reads page by page, from any replica that has them. */
record EventReplay(
    NodeChanges feed, ChangeFilter filter, Consumer<KeyEvent> reader, Deadline deadline) {
  private static final int PAGE_BYTES = 32 << 10;

  /** A command's rows are visible a moment before its events, and a child before its origin. */
  private static final long RETRY_MILLIS = 2;

  CompletableFuture<Boolean> between(Moment from, Moment to) {
    return upTo(from, to.group(), ChangePosition.behind(to.revision()));
  }

  private CompletableFuture<Boolean> upTo(Moment from, String group, ChangePosition until) {
    if (from.group().equals(group)) {
      ChangePosition start = ChangePosition.behind(from.revision());
      return start.compareTo(until) > 0 ? complete(false) : read(group, start, until);
    }
    Optional<WatchedGroups> map = feed.map().filter(groups -> !groups.lacks(group));
    if (map.isEmpty()) {
      return deadline.passed()
          ? CompletableFuture.failedFuture(
              new GroupUnavailableException(group + ": its split has not been completed"))
          : on(later(), () -> upTo(from, group, until));
    }
    Optional<WatchedGroups.Origin> origin = map.get().originOf(group);
    if (origin.isEmpty()) {
      return complete(false);
    }
    ChangePosition split = origin.get().place();
    return upTo(from, origin.get().parent(), split)
        .thenCompose(inParent -> inParent ? read(group, split, until) : complete(false));
  }

  private CompletableFuture<Boolean> read(String group, ChangePosition from, ChangePosition until) {
    if (from.compareTo(until) >= 0) {
      return complete(true);
    }
    if (deadline.passed()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException(group + ": no node has the events from " + from));
    }
    return feed.pageFor(new ChangeRequest.Read(group, from, filter, PAGE_BYTES))
        .thenCompose(reply -> {
          if (reply instanceof ChangeReply.TooOld) {
            return complete(false);
          }
          if (!(reply instanceof ChangeReply.Page page) || page.next().compareTo(from) <= 0) {
            return on(later(), () -> read(group, from, until));
          }
          page.changes().before(until).decode().stream().map(KeyEvent::of).forEach(reader);
          return page.next().compareTo(until) >= 0
              ? complete(true)
              : on(feed.thread(), () -> read(group, page.next(), until));
        });
  }

  private Executor later() {
    return CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, feed.thread());
  }

  private static CompletableFuture<Boolean> on(
      Executor thread, Supplier<CompletableFuture<Boolean>> rest) {
    return CompletableFuture.supplyAsync(rest, thread).thenCompose(result -> result);
  }

  private static CompletableFuture<Boolean> complete(boolean all) {
    return CompletableFuture.completedFuture(all);
  }
}
