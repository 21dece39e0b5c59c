package io.raftwood.watch;

import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.Event;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.raft.Deadline;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The committed events of all data groups, on any node, each group's in its order. A change of
 * leader does not disturb it. After a split, the child's events follow those that the parent had
 * before it. Thread-safe; no method blocks.
 */
public interface EventFeed {
  /** The feed of {@code events}, which {@link NodeChanges#ofEvents} has made. */
  static EventFeed of(NodeChanges events) {
    return new EventFeed() {
      @Override
      public Following follow(
          Set<ChangeKind> kinds, Map<String, ChangePosition> from, Listener listener) {
        return EventPump.start(events, kinds, from, listener);
      }

      @Override
      public void expectReplay() {
        events.noteReader();
      }

      @Override
      public CompletableFuture<Boolean> replay(
          Moment from, Moment to, ChangeFilter filter, Consumer<KeyEvent> reader, Deadline end) {
        return new EventReplay(events, filter, reader, end).between(from, to);
      }
    };
  }

  /** The state of {@code group} after {@code revision}. */
  record Moment(String group, long revision) {}

  /** Says that the events from now on may be {@linkplain #replay replayed}, and so must be kept. */
  default void expectReplay() {}

  /**
   * Gives {@code reader} the events of keys that pass {@code filter} between two moments, whose
   * groups differ after a split. Runs and completes on any thread, and fails with a {@link
   * io.raftwood.raft.failure.ReplicationException} only.
   *
   * @return false if the replicas no longer have them all, or {@code to} does not descend from
   *     {@code from}
   */
  CompletableFuture<Boolean> replay(
      Moment from, Moment to, ChangeFilter filter, Consumer<KeyEvent> reader, Deadline end);

  /**
   * Gives {@code listener} the events from now on. The newest ones before may come, too.
   *
   * @param kinds {@link ChangeKind#OBJECT}, {@link ChangeKind#MESSAGE} or both
   */
  default Following follow(Set<ChangeKind> kinds, Listener listener) {
    return follow(kinds, Map.of(), listener);
  }

  /**
   * Like {@link #follow(Set, Listener)}, but the events of the groups in {@code from} come from
   * that position on, and so do those of groups that were split off them and are not in {@code
   * from}.
   */
  Following follow(Set<ChangeKind> kinds, Map<String, ChangePosition> from, Listener listener);

  /** The receiver of events. All listeners share one thread, so it must be fast and not block. */
  interface Listener {
    /**
     * The next events of {@code group}, at least one. A replica on this node has applied them.
     *
     * @param next from where to follow to get what comes after them
     */
    void accept(String group, List<Event> events, ChangePosition next);

    /** Events of {@code group} may be missing. Whatever is committed after this call comes. */
    void lost(String group);

    /**
     * Events of keys with these names are missing in {@code group}, and no others. It may be told
     * more than once, and before events that precede the gap.
     *
     * @return whether to go on with all that is left; if not, {@link #lost} follows
     */
    default boolean missed(String group, Set<EventName> names) {
      return false;
    }

    /**
     * Comes after all events of {@code parent} before {@code place}, and before any of {@code
     * child}.
     */
    default void split(String parent, String child, ChangePosition place) {}
  }

  /** A listener's subscription to the feed. */
  interface Following extends AutoCloseable {
    /**
     * Completes once every group's position is known: whatever is committed later comes, or {@link
     * Listener#lost} is called. It waits while a group has no replica that replies, and is
     * cancelled by {@link #close}.
     */
    CompletableFuture<Void> begun();

    /**
     * Completes once the listener has had the events of {@code group} before {@code place}, or has
     * been told of their loss. That may never be, so the caller has to give it a timeout.
     */
    CompletableFuture<Void> reached(String group, ChangePosition place);

    /** Unsubscribes. A call of the listener that has begun may still be running. */
    @Override
    void close();
  }
}
