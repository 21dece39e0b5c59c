package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.fixtures.Await;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.ReplyScope;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.OverloadedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Queries while another request has the only slot. */
class QueryMemoryTest {
  private static final WorkingMemory.Usage UNUSED = new WorkingMemory.Usage(0, 0, 0);

  private final WorkingMemory memory = new WorkingMemory(8 << 20, 1);
  private final WorkingMemory.Grant other = memory.grant(WorkingMemory.Purpose.APPLY);

  @BeforeEach
  void takeTheSlot() {
    assertThat(other.growToSlot()).isDone();
  }

  @Test
  void aLightQueryRunsAtOnce() {
    assertThat(query(1 << 20, Duration.ofMinutes(10), Runnable::run)).isCompletedWithValue("read");
  }

  @Test
  void aHeavyQueryBeginsAgainWhenItHasTheSlot() {
    CompletableFuture<String> reply = query(100 << 20, Duration.ofMinutes(10), Runnable::run);
    assertThat(reply).isNotDone();

    other.release();

    assertThat(reply).isCompletedWithValue("read");
    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  @Test
  void aHeavyQueryIsRefusedBeforeItsDeadline() {
    assertThatThrownBy(query(100 << 20, Duration.ofMillis(20), Runnable::run)::join)
        .hasCauseInstanceOf(OverloadedException.class);

    other.release();
    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  @Test
  void theSlotIsNotKeptForAQueryWhoseExecutorIsBusy() {
    List<Runnable> queued = new ArrayList<>();
    CompletableFuture<String> reply = query(100 << 20, Duration.ofMinutes(10), queued::add);
    other.release();

    Await.until(
        Duration.ofMinutes(1), () -> "it keeps the slot", () -> memory.usage().equals(UNUSED));
    queued.remove(0).run();

    assertThat(reply).isCompletedWithValue("read");
    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  @Test
  void aQueryThatHasWaitedKeepsTheSlotWhileItsReplyIsPassedOn() {
    CompletableFuture<Boolean> busy = heavyQuery().thenApply(reply -> memory.isBusy());

    ReplyScope.run(other::release);

    assertThat(busy).isCompletedWithValue(true);
    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  @Test
  void aTaskKeepsTheSlotOfItsLatestQueryAndNeverWaitsForItself() {
    other.release();

    ReplyScope.run(() -> {
      assertThat(heavyQuery()).isCompletedWithValue("read");
      assertThat(heavyQuery()).isCompletedWithValue("read");
      assertThat(memory.isBusy()).isTrue();
    });

    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  /** A connection's task goes on for as long as its client sends. */
  @Test
  void theEndOfANestedScopeReleasesTheSlot() {
    other.release();

    ReplyScope.run(() -> {
      ReplyScope.run(() -> assertThat(heavyQuery()).isCompletedWithValue("read"));
      assertThat(memory.usage()).isEqualTo(UNUSED);
    });
  }

  @Test
  void aQueryFailsWhenItsExecutorRefusesIt() {
    Executor full =
        task -> {
          throw new OverloadedException("full");
        };
    CompletableFuture<String> reply = query(100 << 20, Duration.ofMinutes(10), full);

    other.release();

    assertThat(reply).isCompletedExceptionally();
    Await.until(
        Duration.ofMinutes(1), () -> "it keeps the slot", () -> memory.usage().equals(UNUSED));
  }

  @Test
  void aTaskThatFailsReleasesTheSlot() {
    other.release();
    Runnable failing =
        () -> {
          throw new IllegalStateException(heavyQuery().join());
        };

    assertThatThrownBy(() -> ReplyScope.run(failing)).hasMessage("read");
    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  private CompletableFuture<String> heavyQuery() {
    return query(100 << 20, Duration.ofMinutes(10), Runnable::run);
  }

  private CompletableFuture<String> query(long bytes, Duration timeout, Executor executor) {
    return new QueryMemory(memory)
        .run(
            () -> {
              MemoryMeter.use(bytes);
              return CompletableFuture.completedFuture("read");
            },
            Deadline.after(timeout),
            executor);
  }
}
