package io.raftwood.watch;

import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A local copy of the recent changes of a group that has no replica here, polled from a node that
 * has one and shared by all local watchers.
 */
final class Mirror {
  private static final int PAGE_BYTES = 256 << 10;
  private static final long SOON_MILLIS = 20;
  private static final long LATER_MILLIS = 500;

  /** After this many empty replies another replica is polled too: the first may be partitioned. */
  private static final int QUIET_REPLIES = 25;

  private final String group;
  private final RemoteChanges others;
  private final ChangeRing ring;
  private final ScheduledExecutorService thread;
  private volatile boolean begun;
  private volatile boolean closed;
  private volatile int quiet;

  /**
   * The position after what was fetched. The ring ends earlier while a transaction is fetched in
   * part.
   */
  private volatile ChangePosition fetched = ChangePosition.FIRST;

  /**
   * An empty mirror.
   *
   * @param ring for what it fetches
   * @param thread runs the polls
   */
  Mirror(String group, RemoteChanges others, ChangeRing ring, ScheduledExecutorService thread) {
    this.group = group;
    this.others = others;
    this.ring = ring;
    this.thread = thread;
  }

  /** Whether the group's position is known, so that the ring is usable. */
  boolean begun() {
    return begun;
  }

  ChangeRing ring() {
    return ring;
  }

  /** Polls for changes until closed. */
  void follow() {
    ChangeRequest question =
        begun
            ? new ChangeRequest.Read(group, fetched, others.kind().all(), PAGE_BYTES)
            : new ChangeRequest.End(group);
    boolean anyWillDo = quiet < QUIET_REPLIES && (quiet == 0 || !awaits());
    others
        .ask(question, reply -> isNew(reply) || anyWillDo && reply instanceof ChangeReply.Page)
        .handle((reply, failure) -> failure == null ? take(reply) : LATER_MILLIS)
        .thenAccept(this::followIn);
  }

  private void followIn(long millis) {
    if (closed) {
      return;
    }
    if (millis == SOON_MILLIS && awaits()) {
      others
          .ask(new ChangeRequest.Await(group, fetched), ChangeReply.Page.class::isInstance)
          .handle((reply, failure) -> failure == null ? 0 : LATER_MILLIS)
          .thenAccept(this::followIn);
    } else {
      thread.schedule(this::follow, millis, TimeUnit.MILLISECONDS);
    }
  }

  /** Whether to long-poll instead of polling at short intervals. */
  private boolean awaits() {
    return others.kind() == RingKind.EVENTS;
  }

  void close() {
    closed = true;
  }

  private boolean isNew(ChangeReply reply) {
    return reply instanceof ChangeReply.Page page && page.next().compareTo(fetched) > 0;
  }

  /** Applies a reply; returns the delay until the next poll, in milliseconds. */
  private long take(ChangeReply reply) {
    if (reply instanceof ChangeReply.TooOld) {
      begun = false;
      return 0;
    }
    if (!(reply instanceof ChangeReply.Page page)) {
      return LATER_MILLIS;
    }
    quiet = isNew(page) ? 0 : (quiet + 1) % (QUIET_REPLIES + 1);
    if (!begun) {
      ring.restart(page.next());
      fetched = page.next();
      begun = true;
      return 0;
    }
    if (isNew(page)) {
      ring.add(page.changes(), page.changes().wholeUpTo(ring.end(), page.next()));
      fetched = page.next();
    }
    return page.end() ? SOON_MILLIS : 0;
  }
}
