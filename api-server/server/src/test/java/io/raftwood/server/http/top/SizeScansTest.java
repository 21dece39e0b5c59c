package io.raftwood.server.http.top;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.kv.size.SizeListing;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.server.client.Reservation;
import io.raftwood.server.http.FakeBundle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With a clock by which every step takes a whole turn, and timers that the test fires. */
class SizeScansTest {
  private static final long TICK = 50_000_000;

  private final InMemoryRedis store = new InMemoryRedis();
  private final ByteBudget memory = new ByteBudget(64 << 20);
  private final AtomicLong clock = new AtomicLong();
  private final List<Long> pauses = new ArrayList<>();
  private final Deque<Runnable> wakes = new ArrayDeque<>();
  private final Deque<Runnable> expiries = new ArrayDeque<>();
  private final SizeScans scans =
      new SizeScans(
          job ->
              new SizeScan(
                  job, store, FakeBundle::new, SizeScansTest::noTables, new Reservation(memory)),
          () -> clock.addAndGet(TICK),
          this::timer);

  private static CompletableFuture<Optional<SizeListing.Page>> noTables(
      SizeListing listing, RequestOptions options) {
    return CompletableFuture.completedFuture(Optional.of(new SizeListing.Page(List.of(), false)));
  }

  private Executor timer(long nanos) {
    if (nanos == SizeScans.IDLE_MAX.toNanos()) {
      return expiries::add;
    }
    pauses.add(nanos);
    return wakes::add;
  }

  @BeforeEach
  void fill() {
    IntStream.range(0, 100).forEach(i -> store.call("SET", "k" + i, "v"));
  }

  private CompletableFuture<Long> ask(int job) {
    return scans.advance(
        new SizeScan.Job(Bytes.of(job), DatabaseSet.of(0), Bytes.EMPTY, Bytes.utf8(":")),
        TestOptions.INLINE,
        scan -> scan.table().keys());
  }

  private CompletableFuture<Long> askAndRest(int job) {
    CompletableFuture<Long> keys = ask(job);
    wakes.remove().run();
    return keys;
  }

  @Test
  void everyScanWaitsForThePauseAfterAnyTurn() {
    assertThat(ask(1)).isCompleted();
    CompletableFuture<Long> other = ask(2);

    assertThat(other).isNotDone();
    assertThat(pauses).containsExactly(3 * 2 * TICK);
    wakes.remove().run();
    assertThat(other).isCompleted();
  }

  @Test
  void aPolledScanGoesOnAndFreesItsMemoryAtTheEnd() {
    assertThat(askAndRest(1)).isCompletedWithValue(0L);
    assertThat(askAndRest(1)).isCompletedWithValue(64L);
    expiries.remove().run();
    assertThat(askAndRest(1)).isCompletedWithValue(100L);
    assertThat(memory.used()).as("tables and trees are still to come").isPositive();
    assertThat(askAndRest(1)).isCompletedWithValue(100L);
    assertThat(memory.used()).isZero();
  }

  @Test
  void abandonedScansMakeRoom() {
    for (int job = 0; job < SizeScans.SCANS_MAX; job++) {
      assertThat(askAndRest(job)).isCompleted();
    }
    assertThatThrownBy(askAndRest(99)::join).hasCauseInstanceOf(OverloadedException.class);

    expiries.forEach(Runnable::run);

    assertThat(memory.used()).isZero();
    assertThat(askAndRest(99)).isCompleted();
  }
}
