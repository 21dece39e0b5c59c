package io.raftwood.watch;

import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Backfills a replica's ring, which is empty after a restart or a snapshot, once from other nodes.
 * Otherwise a rolling restart would lose all history.
 */
final class Refill {
  private static final int PAGE_BYTES = 256 << 10;

  /** After this many failures, assume that no running node supports the request. */
  private static final int ATTEMPTS = 60;

  private final RemoteChanges others;
  private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

  Refill(RemoteChanges others) {
    this.others = others;
  }

  /** The backfill of one ring since its last restart. */
  private static final class Attempt {
    private final ChangeRing ring;
    private final int restarts;
    private int left = ATTEMPTS;
    private boolean inFlight;

    Attempt(ChangeRing ring) {
      this.ring = ring;
      this.restarts = ring.restarts();
    }

    boolean isOf(ChangeRing other) {
      return ring == other && restarts == other.restarts();
    }

    synchronized boolean isOver() {
      return left <= 0;
    }

    synchronized boolean begins() {
      boolean begins = left > 0 && !inFlight;
      inFlight |= begins;
      return begins;
    }

    synchronized void ended(boolean settled) {
      inFlight = false;
      left = settled ? 0 : left - 1;
    }
  }

  /** Backfills the local replicas' rings, keyed by group name; called periodically. */
  void look(Map<String, ChangeRing> rings) {
    attempts.keySet().retainAll(rings.keySet());
    rings.forEach(this::look);
  }

  private void look(String group, ChangeRing ring) {
    Attempt attempt =
        attempts.compute(
            group, (name, last) -> last != null && last.isOf(ring) ? last : new Attempt(ring));
    if (attempt.isOver() || !others.any(group) || !attempt.begins()) {
      return;
    }
    ChangePosition end = ring.begin();
    others
        .ask(
            new ChangeRequest.Read(group, ChangePosition.FIRST, ChangeFilter.ALL, 0),
            Refill::hasAll)
        .thenApply(
            reply -> reply instanceof ChangeReply.TooOld old ? old.begin() : ChangePosition.FIRST)
        .thenCompose(oldest ->
            oldest.compareTo(end) < 0
                ? fetch(group, ring.older(oldest), end).thenApply(ring::prepend)
                : CompletableFuture.completedFuture(false))
        .whenComplete((done, failure) -> attempt.ended(failure == null));
  }

  /** A new replica has dropped no change either, while it waits for its snapshot. */
  private static boolean hasAll(ChangeReply reply) {
    return reply instanceof ChangeReply.Page page
        && page.next().compareTo(ChangePosition.behind(0)) > 0;
  }

  private CompletableFuture<ChangeRing> fetch(String group, ChangeRing older, ChangePosition end) {
    ChangePosition from = older.end();
    if (from.compareTo(end) >= 0) {
      return CompletableFuture.completedFuture(older);
    }
    return others
        .ask(
            new ChangeRequest.Read(group, from, ChangeFilter.ALL, PAGE_BYTES),
            reply -> reply instanceof ChangeReply.Page page && page.next().compareTo(from) > 0)
        .thenCompose(reply -> {
          if (!(reply instanceof ChangeReply.Page page) || page.next().compareTo(from) <= 0) {
            return CompletableFuture.failedFuture(new IllegalStateException("not there yet"));
          }
          ChangePosition next = page.next().compareTo(end) < 0 ? page.next() : end;
          older.add(page.changes().before(end), next);
          return fetch(group, older, end);
        });
  }
}
