package io.raftwood.raft.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftwood.fixtures.Await;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadIndexQueueTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Deadline LATER = Deadline.after(Duration.ofMinutes(10));
  private static final long LOST_AFTER = 2_000;

  private final AtomicLong clock = new AtomicLong(-1_000);
  private final List<CompletableFuture<Void>> rounds = new ArrayList<>();
  private final ReadIndexQueue queue = queue(this::start);

  @Test
  void aLoneReadStartsARoundAtOnce() {
    CompletableFuture<Void> read = queue.join(LATER);
    assertThat(rounds).hasSize(1);
    assertThat(read).isNotDone();
    rounds.get(0).complete(null);
    assertThat(read).isCompleted();
    assertThat(rounds).hasSize(1);
  }

  @Test
  void readsThatArriveDuringARoundShareTheNextOne() {
    CompletableFuture<Void> first = queue.join(LATER);
    CompletableFuture<Void> second = queue.join(LATER);
    CompletableFuture<Void> third = queue.join(LATER);
    assertThat(rounds).as("one in flight").hasSize(1);
    rounds.get(0).complete(null);
    assertThat(first).isCompleted();
    assertThat(second).as("its round began only now").isNotDone();
    assertThat(rounds).hasSize(2);
    rounds.get(1).complete(null);
    assertThat(second).isCompleted();
    assertThat(third).isCompleted();
    assertThat(rounds).hasSize(2);
  }

  @Test
  void aFailedRoundFailsItsReadsOnlyAndTheNextOneStarts() {
    CompletableFuture<Void> first = queue.join(LATER);
    CompletableFuture<Void> second = queue.join(LATER);
    rounds.get(0).completeExceptionally(new GroupUnavailableException("no quorum"));
    assertUnavailable(first);
    assertThat(second).isNotDone();
    rounds.get(1).complete(null);
    assertThat(second).isCompleted();
  }

  @Test
  void readsDoNotWaitForTheRoundOfAFormerLeader() {
    queue.follow("n1");
    CompletableFuture<Void> first = queue.join(LATER);
    CompletableFuture<Void> second = queue.join(LATER);
    queue.follow("n1");
    assertThat(rounds).hasSize(1);
    queue.follow("n2");
    rounds.get(0).complete(null);
    assertThat(second).isNotDone();
    rounds.get(1).complete(null);
    assertThat(first).isCompleted();
    assertThat(second).isCompleted();
  }

  @Test
  void aLostRoundIsGivenUpAndItsLateAnswerServesNobody() {
    CompletableFuture<Void> lost = queue.join(LATER);
    CompletableFuture<Void> next = queue.join(LATER);
    clock.addAndGet(LOST_AFTER);
    queue.tick();
    assertThat(lost).isNotDone();
    clock.addAndGet(1);
    queue.tick();
    assertUnavailable(lost);
    assertThat(rounds).hasSize(2);
    rounds.get(0).complete(null);
    assertThat(next).as("the old round is not its own").isNotDone();
    assertThat(rounds).hasSize(2);
    rounds.get(1).complete(null);
    assertThat(next).isCompleted();
  }

  @Test
  void readsWhoseDeadlinePassesFailWaitingAndInFlight() {
    Deadline soon = Deadline.after(Duration.ofMillis(20));
    CompletableFuture<Void> flying = queue.join(soon);
    CompletableFuture<Void> waiting = queue.join(soon);
    CompletableFuture<Void> patient = queue.join(LATER);
    Await.until(PATIENCE, () -> "the deadline", soon::passed);
    queue.tick();
    assertUnavailable(flying);
    assertUnavailable(waiting);
    assertThat(patient).isNotDone();
    rounds.get(0).complete(null);
    rounds.get(1).complete(null);
    assertThat(patient).isCompleted();
    assertUnavailable(flying);
  }

  @Test
  void aSourceThatAnswersAtOnceServesEveryRead() {
    ReadIndexQueue immediate = queue(() -> CompletableFuture.completedFuture(null));
    for (int i = 0; i < 1_000; i++) {
      assertThat(immediate.join(LATER)).isCompleted();
    }
    AtomicInteger served = new AtomicInteger();
    chain(immediate, 500, served);
    assertThat(served).hasValue(500);
  }

  @Test
  void aSourceThatFailsOrThrowsFailsTheReadAndTheNextOneIsTried() {
    ReadIndexQueue failing =
        queue(() -> CompletableFuture.failedFuture(new IllegalStateException("stopping")));
    assertUnavailable(failing.join(LATER));
    assertUnavailable(failing.join(LATER));
    AtomicInteger calls = new AtomicInteger();
    ReadIndexQueue throwing =
        queue(() -> {
          if (calls.incrementAndGet() == 1) {
            throw new IllegalStateException("broken");
          }
          return CompletableFuture.completedFuture(null);
        });
    assertUnavailable(throwing.join(LATER));
    assertThat(throwing.join(LATER)).isCompleted();
  }

  @Test
  void closingFailsEveryReadAndLaterOnesAtOnce() {
    CompletableFuture<Void> flying = queue.join(LATER);
    CompletableFuture<Void> waiting = queue.join(LATER);
    queue.close();
    assertUnavailable(flying);
    assertUnavailable(waiting);
    assertUnavailable(queue.join(LATER));
    rounds.get(0).complete(null);
    assertThat(rounds).hasSize(1);
  }

  /** Each read must see what was acknowledged before it began: rounds carry the count so far. */
  @Test
  void underLoadNoReadUsesARoundThatBeganBeforeIt() {
    AtomicLong acknowledged = new AtomicLong();
    AtomicLong confirmed = new AtomicLong();
    AtomicInteger inFlight = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    ExecutorService raft = Executors.newSingleThreadExecutor();
    ReadIndexQueue loaded =
        queue(() -> {
          long index = acknowledged.get();
          most.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
          return CompletableFuture.runAsync(
              () -> {
                confirmed.accumulateAndGet(index, Math::max);
                inFlight.decrementAndGet();
              },
              raft);
        });
    try {
      List<Long> tooOld =
          IntStream.range(0, 20_000)
              .parallel()
              .mapToObj(i -> {
                long seen = acknowledged.incrementAndGet();
                loaded.join(LATER).join();
                return confirmed.get() >= seen ? -1L : seen;
              })
              .filter(seen -> seen >= 0)
              .toList();
      assertThat(tooOld).isEmpty();
      assertThat(most).hasValue(1);
    } finally {
      raft.shutdownNow();
    }
  }

  private void chain(ReadIndexQueue immediate, int left, AtomicInteger served) {
    if (left > 0) {
      immediate
          .join(LATER)
          .thenRun(() -> {
            served.incrementAndGet();
            chain(immediate, left - 1, served);
          });
    }
  }

  @Test
  void aReadIndexWaitsForThoseWhoWereJustAnswered() {
    List<Runnable> alarms = new ArrayList<>();
    ReadIndexQueue delayed =
        new ReadIndexQueue(
            "data-0",
            clock::get,
            LOST_AFTER,
            this::start,
            BatchDelay.ofReturning(clock::get, (nanos, task) -> alarms.add(task), () -> 0));
    for (int i = 0; i < 4; i++) {
      delayed.join(LATER);
    }
    rounds.get(0).complete(null);
    assertThat(rounds).as("three of four wait, who was answered is expected").hasSize(1);
    CompletableFuture<Void> last = delayed.join(LATER);
    assertThat(rounds).hasSize(2);
    rounds.get(1).complete(null);
    assertThat(last).isCompleted();
    delayed.join(LATER);
    assertThat(rounds).hasSize(2);
    clock.addAndGet(5_000_000);
    alarms.getLast().run();
    assertThat(rounds).as("the time is up").hasSize(3);
  }

  @Test
  void distantReadIndexesOverlapAndEachServesOnlyTheReadsBeforeIt() {
    List<Runnable> alarms = new ArrayList<>();
    BatchDelay delay =
        BatchDelay.ofReturning(clock::get, (nanos, task) -> alarms.add(task), () -> 8_000_000);
    ReadIndexQueue distant =
        new ReadIndexQueue("data-0", clock::get, LOST_AFTER, this::start, delay);
    CompletableFuture<Void> first = distant.join(LATER);
    List<CompletableFuture<Void>> next = List.of(distant.join(LATER), distant.join(LATER));
    assertThat(rounds).hasSize(1);

    clock.addAndGet(1_000_000);
    alarms.get(0).run();
    assertThat(rounds).hasSize(2);
    rounds.get(0).complete(null);
    assertThat(first).isCompleted();
    assertThat(next).noneMatch(CompletableFuture::isDone);

    clock.addAndGet(1_000_000);
    CompletableFuture<Void> last = distant.join(LATER);
    assertThat(rounds).hasSize(3);
    distant.close();
    next.forEach(ReadIndexQueueTest::assertUnavailable);
    assertUnavailable(last);
  }

  private CompletableFuture<Void> start() {
    CompletableFuture<Void> round = new CompletableFuture<>();
    rounds.add(round);
    return round;
  }

  private ReadIndexQueue queue(ReadIndexQueue.Source source) {
    return new ReadIndexQueue("data-0", clock::get, LOST_AFTER, source, BatchDelay.none());
  }

  private static void assertUnavailable(CompletableFuture<Void> read) {
    assertThat(read).isCompletedExceptionally();
    assertThat(catchThrowableOfType(CompletionException.class, read::join).getCause())
        .isInstanceOf(GroupUnavailableException.class);
  }
}
