package io.raftwood.membership.growth;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.growth.SplitGuard;
import io.raftwood.cluster.machine.GuardMachine;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.slot.Crossings;
import io.raftwood.slot.CutCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Moves this node's {@link Crossings} into the meta group's split guard, and reads that.
 * Thread-safe; nothing blocks.
 */
public final class GuardClient {
  /** How long counts may wait that forbid no further cut. */
  static final Duration PERIOD = Duration.ofMinutes(10);

  /** The meta group. Both calls have a deadline, and reads are linearizable. */
  public interface Meta {
    CompletableFuture<Bytes> write(Command command);

    CompletableFuture<Bytes> read(Query query);
  }

  private final Crossings crossings;
  private final Meta meta;

  private final LongSupplier nanoClock;
  private final List<CompletableFuture<?>> inFlight = new ArrayList<>();
  private long renewedNanos;

  public GuardClient(Crossings crossings, Meta meta, LongSupplier nanoClock) {

    this.crossings = crossings;
    this.meta = meta;
    this.nanoClock = nanoClock;
    renewedNanos = nanoClock.getAsLong();
  }

  /** Sends the report that is due; about every 500 ms. */
  public synchronized void tick() {
    inFlight.removeIf(CompletableFuture::isDone);
    if (nanoClock.getAsLong() - renewedNanos >= PERIOD.toNanos()) {
      var unused = flush();
    } else if (inFlight.isEmpty()) {
      var unused = reportNews();
    }
  }

  /** Completes when the meta group knows all cuts that this node's requests forbid. */
  public synchronized CompletableFuture<Void> reportNews() {
    if (crossings.hasNews()) {
      report();
    }
    return CompletableFuture.allOf(inFlight.toArray(CompletableFuture<?>[]::new));
  }

  /** Completes when the meta group has all that was counted so far, and the calls that wait. */
  public synchronized CompletableFuture<Void> flush() {
    inFlight.removeIf(CompletableFuture::isDone);
    renewedNanos = nanoClock.getAsLong();
    crossings.renew();
    report();
    return CompletableFuture.allOf(inFlight.toArray(CompletableFuture<?>[]::new));
  }

  private void report() {
    List<CutCounts> all = crossings.take();
    for (int from = 0; from < all.size(); from += GuardMachine.REPORT_KINDS_MAX) {
      List<CutCounts> part =
          all.subList(from, Math.min(all.size(), from + GuardMachine.REPORT_KINDS_MAX));
      inFlight.add(
          meta.write(GuardMachine.report(part))
              .whenComplete((done, failure) -> {
                // If the outcome is unknown, counting twice is the harmless mistake.
                if (failure != null) {
                  part.forEach(crossings::putBack);
                }
              }));
    }
  }

  CompletableFuture<SplitGuard> read() {
    return meta.read(GuardMachine.QUERY).thenApply(GuardMachine.REPLY::decode);
  }

  CompletableFuture<Bytes> clear(int databases) {
    return meta.write(GuardMachine.clear(databases));
  }
}
