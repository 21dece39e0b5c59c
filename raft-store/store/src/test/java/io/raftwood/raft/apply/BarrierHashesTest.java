package io.raftwood.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BarrierHashesTest {
  private final Queue<Runnable> background = new ArrayDeque<>();
  private final AtomicLong nanos = new AtomicLong();
  private final BarrierHashes hashes =
      new BarrierHashes(background::add, failure -> {}, nanos::get);
  private final InMemoryTablet tablet = new InMemoryTablet("data-0");

  @Test
  void hashesInTheBackgroundWhatTheSnapshotShowed() {
    put("a");
    StateHash then = StateHash.of(tablet);
    hashes.take(1, tablet.snapshot());
    assertThat(hashes.find(1).orElseThrow()).isNotDone();
    put("b");
    background.remove().run();
    assertThat(hashes.find(1).orElseThrow()).isCompletedWithValue(then);
    assertThat(StateHash.of(tablet)).isNotEqualTo(then);
    tablet.close();
  }

  @Test
  void anUnknownBarrierHasNoHash() {
    assertThat(hashes.find(1)).isEmpty();
  }

  @Test
  void theOldestBarrierIsForgottenFirst() {
    for (long barrier = 1; barrier <= 9; barrier++) {
      hashes.take(barrier, tablet.snapshot());
    }
    assertThat(hashes.find(1)).isEmpty();
    assertThat(hashes.find(2)).isPresent();
    assertThat(hashes.find(9)).isPresent();
    while (!background.isEmpty()) {
      background.remove().run();
    }
    tablet.close();
  }

  @Test
  void theSnapshotIsClosedThoughNobodyWillHashIt() {
    BarrierHashes stopped =
        new BarrierHashes(task -> {
          throw new RejectedExecutionException("stopped");
        });
    stopped.take(1, tablet.snapshot());
    assertThat(stopped.find(1).orElseThrow()).isCompletedExceptionally();
    tablet.close(); // waits for every snapshot
  }

  @Test
  void aLargeStateIsHashedInSlicesWhileSomebodyAsks() {
    fill(3);
    hashes.take(1, tablet.snapshot());
    for (int slice = 1; slice <= 3; slice++) {
      background.remove().run();
      nanos.addAndGet(BarrierHashes.IDLE_MAX.toNanos());
      assertThat(hashes.find(1).orElseThrow()).isNotDone();
      assertThat(hashes.hashedBytes(1) / BarrierHashes.SLICE_BYTES).isEqualTo(slice);
    }
    background.remove().run();
    assertThat(hashes.find(1).orElseThrow()).isCompletedWithValue(StateHash.of(tablet));
    tablet.close();
  }

  @Test
  void aHashThatNobodyAsksForIsAbandoned() {
    fill(3);
    hashes.take(1, tablet.snapshot());
    background.remove().run();
    nanos.addAndGet(BarrierHashes.IDLE_MAX.toNanos() + 1);
    background.remove().run();
    assertThat(background).isEmpty();
    assertThat(hashes.find(1).orElseThrow()).isCompletedExceptionally();
    tablet.close();
  }

  @Test
  void aRetriedCheckDoesNotShareItsTimeWithTheOnesThatTimedOut() {
    fill(3);
    for (long barrier = 1; barrier <= 3; barrier++) {
      nanos.addAndGet(2 * BarrierHashes.POLL_GAP_MAX.toNanos());
      hashes.take(barrier, tablet.snapshot());
    }
    // A caller that was merely silent for a while still gets its hash.
    for (long barrier : new long[] {3, 1, 2}) {
      nanos.addAndGet(2 * BarrierHashes.POLL_GAP_MAX.toNanos());
      var hash = hashes.find(barrier).orElseThrow();
      for (int slice = 0; slice <= 3; slice++) {
        background.remove().run();
      }
      assertThat(hash).isCompletedWithValue(StateHash.of(tablet));
    }
    assertThat(background).isEmpty();
    tablet.close();
  }

  @Test
  void concurrentChecksTakeTurns() {
    fill(3);
    hashes.take(1, tablet.snapshot());
    nanos.incrementAndGet();
    hashes.take(2, tablet.snapshot());
    background.remove().run();
    background.remove().run();
    assertThat(hashes.hashedBytes(1)).isPositive().isEqualTo(hashes.hashedBytes(2));
    hashes.cancelAll();
    tablet.close();
  }

  @Test
  void aTabletClosesWithoutWaitingForItsHashes() {
    fill(3);
    hashes.take(1, tablet.snapshot());
    background.remove().run();
    hashes.take(2, tablet.snapshot());
    hashes.cancelAll();
    tablet.close();
    background.forEach(Runnable::run);
    assertThat(hashes.find(1).orElseThrow()).isCompletedExceptionally();
    assertThat(hashes.find(2).orElseThrow()).isCompletedExceptionally();
  }

  @Test
  void aHashIsNotResumedAfterAnErrorWithinARow() {
    put("a");
    hashes.take(1, outOfMemory(StorageSnapshot.class, tablet.snapshot()));
    assertThatThrownBy(background.remove()::run).isInstanceOf(OutOfMemoryError.class);
    hashes.take(2, tablet.snapshot());
    while (!background.isEmpty()) {
      background.remove().run();
    }
    assertThat(hashes.find(1).orElseThrow()).isCompletedExceptionally();
    tablet.close();
  }

  @Test
  void anErrorInOneHashDoesNotStopTheOthers() {
    put("a");
    hashes.take(1, outOfMemory(StorageSnapshot.class, tablet.snapshot()));
    hashes.take(2, tablet.snapshot());
    assertThatThrownBy(background.remove()::run).isInstanceOf(OutOfMemoryError.class);
    assertThat(background).hasSize(1);
    background.remove().run();
    assertThat(hashes.find(2).orElseThrow()).isCompletedWithValue(StateHash.of(tablet));
    tablet.close();
  }

  /** A snapshot or cursor that finds no memory for any value. */
  private static <T> T outOfMemory(Class<T> type, T real) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("value")) {
            throw new OutOfMemoryError("planted");
          }
          Object result = method.invoke(real, arguments);
          return result instanceof StorageCursor cursor
              ? outOfMemory(StorageCursor.class, cursor)
              : result;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private void fill(int slices) {
    StorageBatch batch = tablet.newBatch();
    for (int i = 0; i < slices; i++) {
      batch.put(Bytes.of(i), Bytes.wrap(new byte[BarrierHashes.SLICE_BYTES]));
    }
    tablet.commit(batch);
  }

  private void put(String text) {
    StorageBatch batch = tablet.newBatch();
    batch.put(Bytes.utf8(text), Bytes.EMPTY);
    tablet.commit(batch);
  }
}
