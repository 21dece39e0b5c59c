package io.raftwood.raft.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.RaftGroup;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How many entries clients get and wait for, on a virtual clock, near and far. */
class EntryOverlapTest {
  private static final Deadline LATER = Deadline.after(Duration.ofMinutes(10));
  private static final long MILLI = 1_000_000;
  private static final long FAR = 40 * MILLI;

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparing(Event::number));
  private final RecordingSink sink = new RecordingSink(outcome -> replyLater());
  private final SplittableRandom random = new SplittableRandom(1);
  private final BatchDelay delay = BatchDelay.ofAll(() -> this.now, this::at, () -> this.distance);
  private ProposalQueue queue = queue(ProposalSettings.ENTRIES_IN_FLIGHT_MAX);
  private long now;
  private long scheduled;
  private long distance = FAR;
  private long journey = FAR + MILLI;
  private int writes;

  /** The writes that took more than five quarters of an entry's time. */
  private int lateWrites;

  private record Event(long nanos, long number, Runnable task) {}

  @Test
  void aWriteAmongTwentyDistantClientsWaitsForNoOtherEntry() {
    IntStream.range(0, 20).forEach(client -> repeat(4 * FAR));
    run(200 * FAR);

    assertThat(writes).isGreaterThan(700);
    assertThat(lateWrites).isZero();
  }

  @Test
  void manyDistantClientsGetEightEntriesInARoundTrip() {
    IntStream.range(0, 200).forEach(client -> repeat(FAR));
    run(100 * FAR);

    assertThat(sink.sent).hasSizeBetween(700, 1 + 100 * Overlap.BATCHES_PER_ROUND_TRIP);
  }

  @Test
  void fullEntriesLeaveWithoutAReplyOrAGap() {
    IntStream.range(0, 32).forEach(client -> submit(60 << 10));

    assertThat(sink.sizes()).containsExactly(1, 4, 4, 4, 4, 4, 4, 4);
    run(FAR / Overlap.BATCHES_PER_ROUND_TRIP);
    assertThat(sink.sizes()).as("1,920 KiB in flight").endsWith(4, 3).hasSize(9);
  }

  @Test
  void aSettingRemainsTheMaximum() {
    queue = queue(3);
    IntStream.range(0, 32).forEach(client -> submit(60 << 10));
    run(FAR);

    assertThat(sink.sent).hasSize(3);
  }

  @Test
  void betweenNearNodesOnlyAFullEntryFollowsTheOneInFlight() {
    distance = MILLI / 5;
    IntStream.range(0, 5).forEach(client -> submit(60 << 10));
    assertThat(sink.sizes()).containsExactly(1);

    IntStream.range(0, 27).forEach(client -> submit(60 << 10));
    assertThat(sink.sizes()).containsExactly(1, 4);
  }

  @ParameterizedTest
  @CsvSource({"200, 1000", "2000, 20000"})
  void closedLoopClientsShareEntriesUnlessTheTimeIsDistance(long micros, long entryMicros) {
    distance = micros * 1000;
    journey = entryMicros * 1000;
    IntStream.range(0, 64).forEach(client -> repeat(0));
    run(300 * journey);

    assertThat(writes / sink.sent.size()).isGreaterThan(55);
  }

  @Test
  void nearClientsThatPauseAreSeldomWaitedFor() {
    distance = 0;
    journey = MILLI;
    IntStream.range(0, 2).forEach(client -> repeat(5 * MILLI));
    run(10_000 * MILLI);

    // An eighth of them meet the other's entry in flight.
    assertThat(lateWrites).isLessThan(writes / 6);
  }

  @ParameterizedTest
  @CsvSource({"1, 1000, 0", "20, 1000, 0", "20, 3000, 0", "200, 1000, 4"})
  void aLeaderWithSlowSyncsStaysWithinTheQueueOfItsLog(int clients, int syncMillis, int farMillis) {
    distance = farMillis * MILLI;
    journey = distance + MILLI;
    IntStream.range(0, clients).forEach(client -> repeat(clients * MILLI));
    int written = 0;
    for (int sync = 0; sync < 20; sync++) {
      queue.written(written, 0);
      int taken = Math.min(256, sink.sent.size() - written);
      run(syncMillis * MILLI);
      assertThat(sink.sent.size() - written).isLessThan(700);
      written += taken;
    }

    assertThat(written).as("entries go on leaving").isGreaterThan(20 * 128);
  }

  @Test
  void whatIsGatheredSharesAnEntry() {
    RaftGroup.Gather gather = queue.gather();
    assertThat(gather.hasCommand().getAsBoolean()).isFalse();
    submit(1);
    assertThat(gather.hasCommand().getAsBoolean()).isTrue();
    submit(1);
    assertThat(sink.sent).isEmpty();

    gather.end().run();
    assertThat(sink.sizes()).containsExactly(2);
  }

  @Test
  void aGatheredCommandDoesNotOvertakeALargeOne() {
    submit(1);
    run(2 * journey);
    RaftGroup.Gather gather = queue.gather();
    submit(300 << 10);
    submit(1);
    gather.end().run();
    run(3 * journey);

    assertThat(sink.sent)
        .map(entry -> entry.payloads().get(0).length())
        .containsExactly(1, 300 << 10, 1);
  }

  @Test
  void gatheringThatNeverEndsHoldsUpOneEntryForAMoment() {
    distance = 0;
    var unused = queue.gather();
    submit(1);
    run(Gathering.NANOS_MAX);
    queue.tick();
    assertThat(sink.sizes()).containsExactly(1);

    run(10 * journey);
    submit(1);
    assertThat(sink.sizes()).containsExactly(1, 1);
  }

  /** A client that pauses for so long on average, and needs up to 0.1 ms to send. */
  private void repeat(long pauseNanos) {
    at(
        (long) (pauseNanos * random.nextExponential()) + random.nextLong(MILLI / 10),
        () -> {
          long began = now;
          var unused =
              submit(100)
                  .thenRun(() -> {
                    writes++;
                    lateWrites += 4 * (now - began) > 5 * journey ? 1 : 0;
                    repeat(pauseNanos);
                  });
        });
  }

  private CompletableFuture<Committed> submit(int bytes) {
    return queue.submit(Command.of(9, Bytes.wrap(new byte[bytes])), LATER);
  }

  private void replyLater() {
    int index = sink.sent.size();
    at(journey, () -> sink.sent.get(index - 1).applied(index));
  }

  private void at(long nanos, Runnable task) {
    events.add(new Event(now + nanos, scheduled++, task));
  }

  private void run(long nanos) {
    long end = now + nanos;
    while (!events.isEmpty() && events.element().nanos() <= end) {
      now = events.element().nanos();
      events.remove().task().run();
    }
    now = end;
  }

  private ProposalQueue queue(int entriesInFlightMax) {
    return new ProposalQueue(
        "data-0",
        new ProposalSettings(entriesInFlightMax, 256, 16_384),
        new ByteBudget(64 << 20),
        new WorkingMemory(8 << 20, 1),
        new ClusterClock(() -> 0, () -> 1_000),
        sink,
        delay);
  }
}
