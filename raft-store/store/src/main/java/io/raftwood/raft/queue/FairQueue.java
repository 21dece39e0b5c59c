package io.raftwood.raft.queue;

import io.raftwood.raft.ProposalSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Whose turn it is among the commands that wait for an entry. They go in the order of arrival while
 * all fit into one turn. In a backlog, entries of the oldest alternate with entries of the
 * cheapest: nobody starves, and a cheap command waits for at most two expensive ones.
 *
 * <p>Commands of {@link io.raftwood.raft.Command#ORDERED_KIND} and gathered ones never pass each
 * other. Anyone else who needs an order waits for a reply or sends a bundle. Thread-safe, but one
 * thread at a time packs.
 */
final class FairQueue {
  /** An entry is filled up to this expected time of apply. Its fixed costs are small beside it. */
  static final long TURN_NANOS = 50_000_000;

  /** The cheapest go on for this fraction of the time that the oldest took, if they need it. */
  private static final int SHARE = 4;

  private final Iterable<Proposal> waiting;
  private final LongSupplier nanoTime;
  private final AtomicLong shareEndsNanos;
  private volatile boolean oldestWentLast;
  private volatile boolean backlog;

  /** The candidates for an entry, in the order in which it takes them. */
  record Turn(Iterable<Proposal> commands, boolean overtakes) {}

  private record Weighed(Proposal proposal, long weight) {}

  /** {@code waiting} is a live view, in the order of arrival. */
  FairQueue(Iterable<Proposal> waiting, LongSupplier nanoTime) {
    this.waiting = waiting;
    this.nanoTime = nanoTime;
    shareEndsNanos = new AtomicLong(nanoTime.getAsLong());
  }

  /**
   * Who goes next.
   *
   * @param held whether {@code oldest} cannot go yet
   * @param idle whether no entry is in flight
   */
  Turn next(Proposal oldest, boolean held, boolean idle) {
    backlog = exceedsTurn();
    boolean due = held || (backlog && (oldestWentLast || shareLasts()));
    List<Proposal> cheapest = due ? overtaking(oldest, idle) : List.of();
    boolean overtakes = held || !cheapest.isEmpty();
    if (!held || !cheapest.isEmpty()) {
      oldestWentLast = !overtakes;
    }
    return new Turn(overtakes ? cheapest : waiting, overtakes);
  }

  /** An entry of the oldest commands, proposed at {@code sentNanos}, has been applied. */
  void oldestApplied(long sentNanos) {
    long now = nanoTime.getAsLong();
    shareEndsNanos.accumulateAndGet(
        now + (now - sentNanos) / SHARE, (one, other) -> one - other > 0 ? one : other);
  }

  /** Whether commands wait for their turn, and not for a quorum. */
  boolean isBacklogged(boolean applying) {
    return backlog && (applying || shareLasts());
  }

  private boolean shareLasts() {
    return nanoTime.getAsLong() - shareEndsNanos.get() < 0;
  }

  private boolean exceedsTurn() {
    long sum = 0;
    for (Iterator<Proposal> all = waiting.iterator(); sum <= TURN_NANOS && all.hasNext(); ) {
      sum += weight(all.next(), KindCost::nanos);
    }
    return sum > TURN_NANOS;
  }

  /**
   * Even a dearer kind may pass an expensive one. A stall can have made a cheap kind look so, and
   * only running it corrects that.
   */
  private List<Proposal> overtaking(Proposal oldest, boolean idle) {
    // Apply changes costs meanwhile, which must not reorder the commands of one kind.
    Map<KindCost, Long> read = new HashMap<>();
    ToLongFunction<KindCost> costs = kind -> read.computeIfAbsent(kind, KindCost::nanos);
    long first = weight(oldest, costs);
    long below = idle && first > TURN_NANOS ? Long.MAX_VALUE : Math.min(first, TURN_NANOS);
    List<Weighed> passing = new ArrayList<>();
    long lastOrdered = 0;
    for (Proposal proposal : waiting) {
      long weight = Math.max(weight(proposal, costs), proposal.ordered ? lastOrdered : 0);
      boolean passes = proposal.mayOvertake() && weight < below && weight != first;
      if (passes) {
        passing.add(new Weighed(proposal, weight));
      }
      if (proposal.ordered) {
        lastOrdered = passes ? weight : Long.MAX_VALUE;
      }
    }
    return passing.stream()
        .sorted(Comparator.comparingLong(Weighed::weight))
        .map(Weighed::proposal)
        .toList();
  }

  /** A command that fills an entry takes a turn to replicate, however quickly it is applied. */
  private static long weight(Proposal proposal, ToLongFunction<KindCost> costs) {
    long least = proposal.bytes() > ProposalSettings.ENTRY_BYTES ? TURN_NANOS + 1 : 0;
    return Math.max(least, proposal.cost.nanos(costs));
  }
}
