package io.raftwood.raft.queue;

import io.raftwood.raft.ApplyProgress;
import io.raftwood.raft.queue.CommandCosts.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Times the commands of one entry, and updates their kinds' costs after the last. So an entry in
 * which apply skips a repeated bundle or a moved command teaches nothing. Apply thread only.
 */
final class ApplyTimer implements ApplyProgress {
  private static final long REFUSED = -1;

  private final List<Part> parts = new ArrayList<>();
  private final LongSupplier nanoTime;
  private final long[] took;
  private int done;
  private boolean runs;
  private long lapNanos;

  /** The time that serves all commands, mostly reading ahead; shared out by their sizes. */
  private long commonNanos;

  ApplyTimer(List<Proposal> entry, LongSupplier nanoTime) {
    entry.forEach(proposal -> parts.addAll(proposal.cost.parts));
    this.nanoTime = nanoTime;
    took = new long[parts.size()];
    lapNanos = nanoTime.getAsLong();
  }

  @Override
  public void begins(boolean budgetLeft) {
    runs = budgetLeft;
    commonNanos += lap();
  }

  @Override
  public void ends(long aheadNanos) {
    commonNanos += aheadNanos;
    long nanos = Math.max(0, lap() - aheadNanos);
    if (done < took.length) {
      took[done++] = runs ? nanos : REFUSED;
      if (done == took.length) {
        learn();
      }
    }
  }

  private long lap() {
    long before = lapNanos;
    lapNanos = nanoTime.getAsLong();
    return lapNanos - before;
  }

  private void learn() {
    double perByte =
        (double) commonNanos / Math.max(1, parts.stream().mapToLong(Part::bytes).sum());
    for (int i = 0; i < took.length; i++) {
      if (took[i] != REFUSED) {
        parts.get(i).cost().sample(took[i] + (long) (perByte * parts.get(i).bytes()));
      }
    }
    parts.forEach(part -> part.cost().learn());
  }
}
