package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.fixtures.Await;
import io.raftwood.memory.MemoryMeter;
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
