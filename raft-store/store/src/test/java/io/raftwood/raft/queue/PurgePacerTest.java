package io.raftwood.raft.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.ApplyProgress;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real queue before a simulated group, in which all that is written has expired at once. */
class PurgePacerTest {
  private static final Deadline LATER = Deadline.after(Duration.ofMinutes(10));
  private static final int PER_PURGE = 100;
  private static final Command PURGE = command(-PER_PURGE);

  private long now;
  private long nanosPerItem = 10_000;
  private long written;
  private long backlog = 200_000;
  private int applied;
  private int purges;
  private final Queue<Runnable> alarms = new ArrayDeque<>();
  private final RecordingSink sink = new RecordingSink();
  private final CommandCosts costs =
      new CommandCosts(command -> command.payload().hashCode(), () -> now);
  private final ProposalQueue queue =
      new ProposalQueue(
          "data-0",
          ProposalSettings.DEFAULT,
          new ByteBudget(64 << 20),
          WorkingMemory.UNBOUNDED,
          new ClusterClock(() -> 0, () -> 1_000),
          sink,
          BatchDelay.ofAll(() -> now, (nanos, task) -> alarms.add(task), () -> 0));

  @ParameterizedTest(name = "{0} items a write, {1} ns each")
  @CsvSource({"1, 10000", "100, 10000", "1000, 0", "10000, 10000"})
  void writersCannotOutrunThePurgeAndAreNotStarved(int items, int nanos) {
    nanosPerItem = nanos;
    CompletableFuture<Committed> drained = drain();
    IntStream.range(0, 8).forEach(client -> keepWriting(items));
    while (!drained.isDone()) {
      step();
      assertThat(backlog).isLessThan(350_000);
    }
    assertThat(drained).isCompleted();
    assertThat(written).isGreaterThan(Math.min(100_000, 1000L * items));
  }

  @Test
  void aSmallWriteDoesNotWaitForTheDebtOfLargeOnes() {
    purgesUntil(submit(command(1)));
    CompletableFuture<Committed> drained = drain();
    keepWriting(10_000);
    while (!drained.isDone()) {
      assertThat(purgesUntil(submit(command(1)))).isLessThanOrEqualTo(3);
    }
  }

  @Test
  void oneLargeWriteHoldsNobodyBack() {
    CompletableFuture<Committed> drained = drain();
    purgesUntil(submit(command(1)));
    purgesUntil(submit(command(50_000)));
    assertThat(purgesUntil(submit(command(5_000)))).isLessThanOrEqualTo(2);
    assertThat(drained).isNotDone();
  }

  @Test
  void aPurgeThatFailsReleasesTheQueue() {
    CompletableFuture<Committed> drained = drain();
    step();
    CompletableFuture<Committed> write = submit(command(1));
    sink.sent.get(applied++).outcome().failed(new GroupUnavailableException("no quorum"));
    assertThat(drained).isCompletedExceptionally();
    assertThat(purgesUntil(write)).isZero();
  }

  @Test
  void aPurgeWhoseResultTellsNoBacklogIsNotRepeated() {
    backlog = PER_PURGE;
    assertThat(purgesUntil(drain())).isOne();
  }

  private CompletableFuture<Committed> drain() {
    return new PurgePacer(queue, () -> written, (nanos, task) -> alarms.add(task))
        .propose(PURGE, this::submit, done -> backlog > 0 ? PER_PURGE : 0);
  }

  private void keepWriting(int items) {
    var unused = submit(command(items)).thenRun(() -> keepWriting(items));
  }

  private int purgesUntil(CompletableFuture<Committed> reply) {
    int before = purges;
    while (!reply.isDone()) {
      step();
    }
    return purges - before;
  }

  private void step() {
    while (!alarms.isEmpty()) {
      now += 20_000_000;
      alarms.remove().run();
    }
    RecordingSink.Sent entry = sink.sent.get(applied++);
    ApplyProgress progress = entry.outcome().applying();
    for (Bytes payload : entry.payloads()) {
      int items = Integer.parseInt(payload.toUtf8());
      progress.begins(true);
      now += nanosPerItem * Math.abs(items);
      progress.ends(0);
      backlog += items;
      written += Math.max(0, items);
      purges += items < 0 ? 1 : 0;
    }
    entry.applied(applied);
  }

  private CompletableFuture<Committed> submit(Command command) {
    return queue.submit(command, LATER, Duration.ZERO, costs.estimate(command));
  }

  private static Command command(int items) {
    return Command.of(9, Bytes.utf8(Integer.toString(items)));
  }
}
