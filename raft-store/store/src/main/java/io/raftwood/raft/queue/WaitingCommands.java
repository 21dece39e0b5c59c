package io.raftwood.raft.queue;

import io.raftwood.raft.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The commands that wait for an entry. They leave in turns ({@link FairQueue}), unless a purge has
 * reserved the log. Thread-safe: of all who try to take a command, only one gets it.
 */
final class WaitingCommands {
  private final Queue<Proposal> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong bytes = new AtomicLong();
  private final FairQueue turns;
  private volatile Optional<PurgeReservation> reservation = Optional.empty();

  WaitingCommands(LongSupplier nanoTime) {
    turns = new FairQueue(queue, nanoTime);
  }

  void add(Proposal proposal) {
    // Once it is queued, another thread may pack it, and then it has no command.
    Command command = proposal.command;
    bytes.addAndGet(proposal.bytes());
    queue.add(proposal);
    Optional<PurgeReservation> reserved = reservation;
    if (reserved.isPresent()) {
      reserved.get().offer(command, proposal, queue);
    }
  }

  /** Null if none waits. */
  Proposal oldest() {
    return queue.peek();
  }

  /** The size of the commands that nobody has taken. */
  long bytes() {
    return bytes.get();
  }

  /** Takes a command out of the queue; false if another thread was first. */
  boolean take(Proposal proposal) {
    queue.remove(proposal);
    return claim(proposal);
  }

  /** Takes the matching commands out of the queue, except those that other threads get. */
  List<Proposal> takeAll(Predicate<Proposal> which) {
    List<Proposal> taken = new ArrayList<>();
    queue.removeIf(proposal -> which.test(proposal) && claim(proposal) && taken.add(proposal));
    return taken;
  }

  private boolean claim(Proposal proposal) {
    boolean claimed = proposal.claim();
    if (claimed) {
      bytes.addAndGet(-proposal.bytes());
    }
    return claimed;
  }

  /** See {@link FairQueue#next}. */
  FairQueue.Turn nextTurn(Proposal oldest, boolean held, boolean idle) {
    return turns.next(oldest, held, idle);
  }

  /** See {@link FairQueue#oldestApplied}. */
  void oldestApplied(long sentNanos) {
    turns.oldestApplied(sentNanos);
  }

  /** Whether commands wait for their turn, and not for a quorum. */
  boolean isBacklogged(boolean applying) {
    return turns.isBacklogged(applying) || applying && reservation.isPresent();
  }

  /** Suspends the turns until {@link #release}, in favour of {@code purge}. */
  void reserve(Command purge, boolean withCheap) {
    reservation = Optional.of(new PurgeReservation(purge, withCheap));
  }

  void release() {
    reservation = Optional.empty();
  }

  /** Present while the turns are suspended. */
  Optional<PurgeReservation> reservation() {
    return reservation;
  }
}
