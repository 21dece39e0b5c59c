package io.raftwood.raft.queue;

import io.raftwood.raft.Command;
import io.raftwood.raft.ProposalSettings;
import java.util.ArrayList;
import java.util.List;

/** The only commands that may enter the log while a purge holds the others back. Thread-safe. */
final class PurgeReservation {
  /** What the cheap commands beside one purge may cost together. */
  private static final long CHEAP_NANOS = 2_000_000;

  private final Command purge;
  private final boolean withCheap;
  private volatile List<Proposal> admitted = List.of();

  PurgeReservation(Command purge, boolean withCheap) {
    this.purge = purge;
    this.withCheap = withCheap;
  }

  /** Admits {@code submitted} if it is the purge, behind the cheap ones of {@code waiting}. */
  void offer(Command command, Proposal submitted, Iterable<Proposal> waiting) {
    if (command.family() == purge.family() && command.payload().equals(purge.payload())) {
      List<Proposal> all = withCheap ? cheap(waiting) : new ArrayList<>();
      all.remove(submitted);
      all.add(submitted);
      admitted = all;
    }
  }

  /** The admitted commands that still wait. */
  List<Proposal> waiting() {
    return admitted.stream().filter(proposal -> !proposal.isClaimed()).toList();
  }

  private static List<Proposal> cheap(Iterable<Proposal> waiting) {
    List<Proposal> cheap = new ArrayList<>();
    long nanosLeft = CHEAP_NANOS;
    long bytesLeft = ProposalSettings.ENTRY_BYTES / 2;
    boolean orderedWaits = false;
    for (Proposal next : waiting) {
      long nanos = next.cost.nanos();
      boolean fits = nanos <= nanosLeft && next.bytes() <= bytesLeft;
      if (fits && next.mayOvertake() && !(next.cost.ordered && orderedWaits)) {
        cheap.add(next);
        nanosLeft -= nanos;
        bytesLeft -= next.bytes();
      } else {
        orderedWaits |= next.cost.ordered;
      }
    }
    return cheap;
  }
}
