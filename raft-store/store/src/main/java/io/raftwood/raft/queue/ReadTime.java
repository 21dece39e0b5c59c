package io.raftwood.raft.queue;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.entry.KernelCommand;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The leader's clock for reads, and the entries that bring the replicated time up to it. One is in
 * flight at most; reads share it as they share a read index. Thread-safe, never blocks.
 */
public final class ReadTime implements LongSupplier {

  private final ClusterClock clock;
  private final ReadIndexQueue ticks;

  /**
   * The time of {@code group}.
   *
   * @param proposals stamps its entries with {@code clock}
   * @param patience how long an entry may take
   */
  public ReadTime(String group, ClusterClock clock, ProposalQueue proposals, Duration patience) {
    this.clock = clock;
    ticks =
        new ReadIndexQueue(
            group,
            System::nanoTime,
            patience.toNanos(),
            () ->
                proposals
                    .submit(KernelCommand.Raise.NOTHING, Deadline.after(patience))
                    .thenAccept(committed -> {}),
            BatchDelay.none());
  }

  /** What the leader would stamp now. */
  @Override
  public long getAsLong() {
    return clock.stamp();
  }

  /**
   * Completes, on the apply thread, once the replicated time has reached what the clock says now.
   * Fails with {@link io.raftwood.raft.failure.GroupUnavailableException}.
   */
  public CompletableFuture<Void> advance(Deadline deadline) {
    return ticks.join(deadline);
  }

  /** Fails reads whose deadline has passed. Called now and then. */
  public void tick() {
    ticks.tick();
  }

  /** Fails the reads that wait, and all later ones. */
  public void close() {
    ticks.close();
  }
}
