package io.raftwood.raft.queue;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The read indexes of a group, each shared by all reads queued before it began: a read may use only
 * one that started after it arrived. One is in flight at a time, unless they {@linkplain
 * BatchDelay#overlaps overlap}. Thread-safe, never blocks.
 */
public final class ReadIndexQueue {
  private static final int ROUNDS_MAX = 2 * Overlap.BATCHES_PER_ROUND_TRIP;

  private final String group;
  private final LongSupplier nanoClock;
  private final Source source;
  private final long lostAfterNanos;
  private final BatchDelay delay;

  private final List<Round> rounds = new ArrayList<>();
  private List<Waiter> waiting = new ArrayList<>();
  private String leader = "";
  private boolean closed;

  /**
   * A queue that asks {@code source}; a round that has not completed after {@code lostAfterNanos}
   * is given up (JRaft may lose one when leadership changes).
   */
  public ReadIndexQueue(
      String group, LongSupplier nanoClock, long lostAfterNanos, Source source, BatchDelay delay) {
    this.group = group;
    this.nanoClock = nanoClock;
    this.lostAfterNanos = lostAfterNanos;
    this.source = source;
    this.delay = delay;
  }

  /** Where read indexes come from: the consensus adapter. */
  @FunctionalInterface
  public interface Source {
    /**
     * Starts a read index. The future completes once this replica has applied it; it fails when no
     * quorum confirmed it.
     */
    CompletableFuture<Void> start();
  }

  /**
   * Completes once a read index that started after this call is applied here. Fails with {@link
   * GroupUnavailableException}.
   */
  public CompletableFuture<Void> join(Deadline deadline) {
    Waiter waiter = new Waiter(deadline, new CompletableFuture<>());
    Round started;
    synchronized (this) {
      if (closed) {
        return CompletableFuture.failedFuture(new GroupUnavailableException(group + ": stopped"));
      }
      waiting.add(waiter);
      started = nextRound();
    }
    run(started);
    return waiter.future;
  }

  /** Fails every read in flight, and all later ones at once: no reply or tick will follow. */
  public void close() {
    List<Waiter> left;
    synchronized (this) {
      closed = true;
      left = waiting;
      waiting = new ArrayList<>();
      rounds.forEach(round -> left.addAll(round.waiters));
      rounds.clear();
    }
    fail(left, "stopped");
  }

  /** Begins the rounds in flight anew if the leader has changed: a dead one never replies. */
  public void follow(String present) {
    synchronized (this) {
      if (!leader.isEmpty() && !leader.equals(present)) {
        waiting.addAll(0, rounds.stream().flatMap(round -> round.waiters.stream()).toList());
        rounds.clear();
      }
      leader = present;
    }
    startDelayed();
  }

  /** Fails reads whose deadline has passed and gives up a lost round. Called now and then. */
  public void tick() {
    List<Waiter> late = new ArrayList<>();
    Round started;
    synchronized (this) {
      while (!rounds.isEmpty()
          && nanoClock.getAsLong() - rounds.get(0).startNanos > lostAfterNanos) {
        late.addAll(rounds.remove(0).waiters);
      }
      waiting.removeIf(waiter -> waiter.deadline.passed() && late.add(waiter));
      for (Round round : rounds) {
        round.waiters.removeIf(waiter -> waiter.deadline.passed() && late.add(waiter));
      }
      started = nextRound();
    }
    fail(late, "no quorum confirmed a read index in time");
    run(started);
  }

  /** The next round if one may start now, else {@code null}; called with the lock held. */
  private Round nextRound() {
    boolean mayStart = rounds.isEmpty() || rounds.size() < ROUNDS_MAX && delay.overlaps();
    if (!mayStart || waiting.isEmpty() || !delay.complete(waiting.size(), this::startDelayed)) {
      return null;
    }
    Round round = new Round(nanoClock.getAsLong(), waiting);
    rounds.add(round);
    waiting = new ArrayList<>();
    return round;
  }

  private void startDelayed() {
    Round started;
    synchronized (this) {
      started = nextRound();
    }
    run(started);
  }

  private void run(Round started) {
    if (started != null) {
      CompletableFuture<Void> confirmed;
      try {
        confirmed = source.start();
      } catch (RuntimeException e) {
        confirmed = CompletableFuture.failedFuture(e);
      }
      confirmed.whenComplete((done, failure) -> finished(started, failure));
    }
  }

  private void finished(Round finished, Throwable failure) {
    Round started;
    synchronized (this) {
      if (!rounds.remove(finished)) {
        return;
      }
      delay.replied(finished.startNanos, finished.waiters.size(), waiting.size());
      started = nextRound();
    }
    run(started);
    if (failure == null) {
      finished.waiters.forEach(waiter -> waiter.future.complete(null));
    } else {
      fail(finished.waiters, String.valueOf(failure.getMessage()));
    }
  }

  private void fail(List<Waiter> waiters, String why) {
    for (Waiter waiter : waiters) {
      waiter.future.completeExceptionally(new GroupUnavailableException(group + ": " + why));
    }
  }

  private record Waiter(Deadline deadline, CompletableFuture<Void> future) {}

  /** One read index in flight and the reads that it serves. */
  private static final class Round {
    final long startNanos;
    final List<Waiter> waiters;

    Round(long startNanos, List<Waiter> waiters) {
      this.startNanos = startNanos;
      this.waiters = waiters;
    }
  }
}
