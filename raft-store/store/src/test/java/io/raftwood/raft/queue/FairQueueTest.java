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
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.KernelCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Who waits for whom, on a simulated clock. A command is its kind and the microseconds that it
 * takes.
 */
class FairQueueTest {
  private static final Deadline LATER = Deadline.after(Duration.ofMinutes(10));
  private static final int SLOW = 500_000;
  private static final int QUICK = 10;

  private long now;
  private int applied;
  private final List<String> order = new ArrayList<>();
  private final List<Runnable> alarms = new ArrayList<>();
  private final RecordingSink sink = new RecordingSink();
  private final CommandCosts costs =
      new CommandCosts(command -> word(command.payload(), 0).hashCode(), () -> now);
  private final ProposalQueue queue =
      new ProposalQueue(
          "data-0",
          new ProposalSettings(2, 256, 65_536),
          new ByteBudget(64 << 20),
          WorkingMemory.UNBOUNDED,
          new ClusterClock(() -> 0, () -> 1_000),
          sink,
          BatchDelay.ofAll(() -> now, (nanos, task) -> alarms.add(task), () -> 0));

  @ParameterizedTest(name = "{0} kinds")
  @ValueSource(ints = {1, 3, 24})
  void aSmallWriteWaitsForAtMostTwoOfAFirstBurst(int kinds) {
    learn("set", QUICK);
    for (int i = 0; i < 24; i++) {
      submit("slow" + i % kinds, SLOW + i);
    }

    while (queue.size() > 0) {
      assertThat(appliedUntil(submit("set", QUICK))).hasSizeLessThanOrEqualTo(3);
    }
  }

  @ParameterizedTest
  @CsvSource({"PT0.1S, PT9S, PT1M, false", "PT0.1S, PT9S, PT0S, true", "PT9S, PT0S, PT1M, true"})
  void aLargeCommandWithGraceNeedsOnlyTheTimeToBeReplicated(
      Duration replication, Duration apply, Duration grace, boolean refused) {
    Command large = Command.of(1, Bytes.utf8("x".repeat(2 << 20)));
    CompletableFuture<Committed> first = queue.submit(large, LATER);
    now += replication.toNanos();
    sink.sent.get(0).outcome().applying();
    now += apply.toNanos();
    sink.sent.get(0).applied(1);
    assertThat(first).isCompleted();

    Deadline soon = Deadline.after(Duration.ofSeconds(5));
    CompletableFuture<Committed> second =
        queue.submit(large, soon, grace, CommandCosts.Estimate.NONE);

    assertThat(second.isCompletedExceptionally()).isEqualTo(refused);
    assertThat(sink.sent).hasSize(refused ? 1 : 2);
  }

  @Test
  void aSmallWriteOfANewKindGoesBetweenToo() {
    submit(24, "slow", SLOW);

    assertThat(appliedUntil(submit("set", QUICK))).containsExactly("slow", "set");
  }

  @Test
  void aKindThatHasBecomeExpensiveIsFoundOutByOneCommand() {
    learn("union", QUICK);
    learn("set", QUICK);
    submit(24, "union", SLOW);

    assertThat(appliedUntil(submit("set", QUICK))).containsExactly("union", "set");
  }

  @Test
  void aKindThatAStallHasMadeLookExpensiveStillGetsATurn() {
    learn("set", 4 * SLOW);
    submit(24, "slow", SLOW);

    assertThat(appliedUntil(submit("set", QUICK))).containsExactly("slow", "set");
  }

  @Test
  void readingAheadCountsAndCommandsOfSomeMillisecondsShareATurn() {
    learn("set", QUICK);
    submit(64, "cold", 5_000);
    applyNext();
    awaitEntry();

    assertThat(appliedUntil(submit("set", QUICK))).hasSize(10 + 1);
  }

  @Test
  void aFloodOfCheapCommandsGetsItsShareAndStarvesNobody() {
    learn("set", 100);
    submit(2, "slow", SLOW);
    CompletableFuture<Committed> last = submit("slow", SLOW);
    submit(20_000, "set", 100);

    assertThat(Collections.frequency(appliedUntil(last), "set")).isBetween(2_000, 4_000);
  }

  @Test
  void cheapCommandsShareAnEntryInTheOrderOfArrival() {
    learn("set", QUICK);
    learn("script", 200);
    List<String> kinds =
        IntStream.range(0, 200).mapToObj(i -> i % 3 == 0 ? "set" : "script").toList();
    kinds.forEach(kind -> submit(kind, QUICK));

    assertThat(appliedUntil(submit("set", QUICK)).subList(0, 200)).isEqualTo(kinds);
    assertThat(sink.sizes()).endsWith(1, 200);
  }

  @Test
  void cheapCommandsThatAreEachOfANewKindSoonFillEntries() {
    IntStream.range(0, 3_000).forEach(i -> submit("text" + i, QUICK));

    appliedUntil(submit("last", QUICK));

    assertThat(sink.sizes()).hasSizeLessThan(30).contains(ProposalSettings.COMMANDS_PER_ENTRY_MAX);
    assertThat(costs.fillsTurn(bundle("new", "newer"))).isFalse();
    assertThat(costs.fillsTurn(bundle("new", "new"))).as("a burst").isTrue();
  }

  @Test
  void aBundleCostsWhatItsPartsDo() {
    learn("set", QUICK);
    learn("mset", 30_000);

    assertThat(costs.fillsTurn(bundle("set", "mset", "set"))).isFalse();
    assertThat(costs.fillsTurn(bundle("set", "mset", "mset"))).isTrue();
    assertThat(costs.fillsTurn(bundle("set", "new"))).isTrue();
  }

  @Test
  void aCommandThatTheEntryHadNoBudgetForTeachesNothing() {
    submit("slow", SLOW);
    ApplyProgress progress = sink.sent.get(0).outcome().applying();
    progress.begins(false);
    progress.ends(0);

    assertThat(costs.fillsTurn(command("slow", SLOW))).isTrue();
  }

  @Test
  void theCommandThatStartsAReadAheadPaysOnlyItsShare() {
    Command both = bundle("set", "long".repeat(100));
    queue.submit(both, LATER, Duration.ZERO, costs.estimate(both));
    ApplyProgress progress = sink.sent.get(0).outcome().applying();
    progress.begins(true);
    now += 2 * FairQueue.TURN_NANOS;
    progress.ends(2 * FairQueue.TURN_NANOS);
    progress.begins(true);
    progress.ends(0);

    assertThat(costs.fillsTurn(bundle("set"))).isFalse();
    assertThat(costs.fillsTurn(bundle("long".repeat(100)))).isTrue();
  }

  @Test
  void aTickForReadsOvertakesButABarrierDoesNot() {
    submit(3, "slow", SLOW);
    queue.submit(new KernelCommand.Barrier(1).toCommand(), LATER);
    queue.submit(KernelCommand.Raise.NOTHING, LATER);

    applyNext();

    assertThat(sink.sent.get(1).payloads()).containsExactly(KernelCommand.Raise.NOTHING.payload());
  }

  @Test
  void aBacklogIsToldFromALostQuorum() {
    submit(4, "slow", SLOW);
    applyNext();
    assertThat(queue.isBacklogged()).isTrue();

    now += Duration.ofSeconds(1).toNanos();
    assertThat(queue.isBacklogged()).as("the next entry is not committed").isFalse();
  }

  @Test
  void whoseDeadlineHasPassedHoldsUpNobodyByOvertaking() {
    submit("slow", SLOW);
    CompletableFuture<Committed> second = submit("slow", SLOW);
    CompletableFuture<Committed> late =
        queue.submit(command("set", QUICK), Deadline.after(Duration.ZERO));

    assertThat(appliedUntil(second)).containsExactly("slow", "slow");
    assertThat(late).isCompletedExceptionally();
  }

  private void learn(String kind, int micros) {
    appliedUntil(submit(kind, micros));
    now += Duration.ofSeconds(2).toNanos();
  }

  /** The kinds of all commands that are applied from now until {@code reply} is there. */
  private List<String> appliedUntil(CompletableFuture<Committed> reply) {
    order.clear();
    while (!reply.isDone()) {
      applyNext();
    }
    return List.copyOf(order);
  }

  private void awaitEntry() {
    while (applied == sink.sent.size()) {
      now += Duration.ofMillis(20).toNanos();
      alarms.remove(0).run();
    }
  }

  /** A cold command takes its time before it begins, as when its rows are read ahead. */
  private void applyNext() {
    awaitEntry();
    RecordingSink.Sent entry = sink.sent.get(applied++);
    ApplyProgress progress = entry.outcome().applying();
    for (Bytes payload : entry.payloads()) {
      long nanos = 1_000 * Long.parseLong(word(payload, 1));
      long ahead = word(payload, 0).equals("cold") ? nanos : 0;
      now += ahead;
      progress.begins(true);
      now += nanos - ahead;
      progress.ends(0);
      order.add(word(payload, 0));
    }
    entry.applied(applied);
  }

  private void submit(int count, String kind, int micros) {
    IntStream.range(0, count).forEach(i -> submit(kind, micros));
  }

  private CompletableFuture<Committed> submit(String kind, int micros) {
    Command command = command(kind, micros);
    return queue.submit(command, LATER, Duration.ZERO, costs.estimate(command));
  }

  private static Command bundle(String... kinds) {
    return BundleCodec.ofCommands(Stream.of(kinds).map(kind -> command(kind, 0)).toList());
  }

  private static Command command(String kind, int micros) {
    return Command.of(9, Bytes.utf8(kind + " " + micros));
  }

  private static String word(Bytes payload, int index) {
    return payload.toUtf8().split(" ", -1)[index];
  }
}
