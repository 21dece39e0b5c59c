package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.storage.CacheMissException;
import io.raftwood.storage.DiskReads;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Where a query runs that misses the caches, and what it may take. */
class ColdQueriesTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  private final DiskReads disk = new DiskReads(1);
  private final WorkingMemory memory = new WorkingMemory(1 << 20, 1);
  private final ColdQueries queries = new ColdQueries(disk, new QueryMemory(memory));
  private final BlockingQueue<Runnable> caller = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @AfterEach
  void release() {
    released.complete(null);
  }

  @Test
  void aQueryWithManyReadsLeavesTheShortLane() throws InterruptedException {
    int most = ColdQueries.SHORT_READS_MAX;
    assertThat(threadOf(run(LONG, () -> disk.noteReads(most, 0)))).isEqualTo("disk-read");
    assertThat(threadOf(run(LONG, () -> disk.noteReads(most + 1, 0)))).isEqualTo("disk-scan");
  }

  @Test
  void thePoolIsUsedOnlyWhileTheDiskIsSlow() throws InterruptedException {
    observe(1000, 20_000);
    assertThat(run(LONG, () -> {})).isCompleted();
    observe(30, 1_000_000);
    assertThat(threadOf(run(LONG, () -> {}))).isEqualTo("disk-read");
  }

  @Test
  void aStoreThatReadsNothingStopsAssumingASlowDiskButKeepsWhatItMeasured() {
    disk.tick(Duration.ofSeconds(59));
    assertThat(disk.isSlow()).isTrue();
    disk.tick(Duration.ofSeconds(1));
    assertThat(disk.isSlow()).isFalse();

    observe(30, 1_000_000);
    disk.tick(Duration.ofHours(1));
    assertThat(disk.isSlow()).isTrue();
  }

  @Test
  void aLargeResultWaitsForMemoryAndKeepsItUntilTheCallerHasIt() throws InterruptedException {
    WorkingMemory.Grant other = memory.grant(WorkingMemory.Purpose.APPLY);
    other.growToSlot().join();
    var busy = run(LONG, () -> MemoryMeter.useValue(8 << 20)).thenApply(any -> memory.isBusy());
    assertThat(threadOf(run(LONG, () -> {}))).isEqualTo("disk-read");
    assertThat(memory.usage().waiting()).isOne();
    other.release();
    caller.take().run();
    assertThat(busy).isCompletedWithValue(true);
    assertThat(memory.isBusy()).isFalse();
  }

  @Test
  void aResultThatItsExecutorRefusesKeepsNoMemory() {
    Executor full =
        task -> {
          throw new OverloadedException("full");
        };
    var refused = run(LONG, () -> MemoryMeter.useValue(8 << 20), full);
    assertThatThrownBy(refused::join).hasCauseInstanceOf(OverloadedException.class);
    assertThat(memory.isBusy()).isFalse();
  }

  @Test
  void aQueryWithoutAThreadIsOverloadedAtItsDeadline() {
    occupyThread();
    var late = run(Duration.ZERO, () -> {});
    var patient = run(LONG, () -> {});
    queries.tick();
    assertThatThrownBy(() -> threadOf(late)).hasCauseInstanceOf(OverloadedException.class);
    assertThat(patient).isNotDone();
  }

  @Test
  void aFullQueueSaysOverloaded() {
    occupyThread();
    for (int i = 0; i < DiskReads.QUEUED_MAX; i++) {
      disk.execute(DiskReads.Lane.SHORT, () -> {});
    }
    assertThatThrownBy(() -> threadOf(run(LONG, () -> {})))
        .hasCauseInstanceOf(OverloadedException.class);
  }

  private void occupyThread() {
    disk.execute(DiskReads.Lane.SHORT, released::join);
  }

  private void observe(int reads, long nanos) {
    for (int i = 0; i < reads; i++) {
      disk.noteReads(1, nanos);
    }
  }

  /** A query that misses the caches, does {@code work} on the disk, and names its thread. */
  private CompletableFuture<QueryResult> run(Duration timeout, Runnable work) {
    return run(timeout, work, caller::add);
  }

  private CompletableFuture<QueryResult> run(Duration timeout, Runnable work, Executor executor) {
    return queries.run(
        () -> {
          if (DiskReads.isCacheOnly()) {
            throw new CacheMissException();
          }
          work.run();
          Bytes thread = Bytes.utf8(Thread.currentThread().getName());
          return CompletableFuture.completedFuture(
              new QueryResult(thread, 1, ReadConsistency.LOCAL));
        },
        Deadline.after(timeout),
        executor);
  }

  private String threadOf(CompletableFuture<QueryResult> reply) throws InterruptedException {
    caller.take().run();
    return reply.join().result().toUtf8();
  }
}
