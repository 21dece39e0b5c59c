package io.raftwood.memory;

import static io.raftwood.memory.WorkingMemory.Purpose.APPLY;
import static io.raftwood.memory.WorkingMemory.Purpose.QUERY;
import static io.raftwood.memory.WorkingMemory.Purpose.REPLICATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.fixtures.Await;
import io.raftwood.memory.WorkingMemory.Grant;
import io.raftwood.memory.WorkingMemory.Usage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who gets working memory, and when. */
class WorkingMemoryTest {
  private static final int MIB = 1 << 20;
  private static final Usage UNUSED = new Usage(0, 0, 0);

  private final WorkingMemory memory = WorkingMemory.ofHeap(512 * MIB);

  @Test
  void aLargerHeapHasMoreSlots() {
    assertThat(
            IntStream.of(464, 512, 2048, 8192)
                .map(mib -> WorkingMemory.ofHeap((long) mib * MIB).slots()))
        .containsExactly(1, 1, 3, 13);
  }

  @Test
  void lightWorkSharesThePoolAndHeavyWorkTakesTheSlot() {
    Grant one = memory.grant(APPLY);
    Grant other = memory.grant(APPLY);

    assertThat(one.tryGrow(MIB) && other.tryGrow(2 * MIB)).isTrue();
    assertThat(memory.usage()).isEqualTo(new Usage(3 * MIB, 0, 0));
    assertThat(one.tryGrow(100 * MIB)).isTrue();
    assertThat(other.tryGrow(100 * MIB)).isFalse();
    assertThat(memory.usage()).isEqualTo(new Usage(2 * MIB, 1, 0));

    one.release();
    other.release();
    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  @Test
  void purposesTakeTurnsAndWithinOneTheOldestGoesFirst() {
    Grant first = slot();
    List<String> order = new ArrayList<>();
    for (WorkingMemory.Purpose purpose : List.of(APPLY, APPLY, APPLY, QUERY, REPLICATION)) {
      Grant grant = memory.grant(purpose);
      String name = purpose.name() + memory.usage().waiting();
      var unused = grant.growToSlot().thenRun(() -> order.add(name)).thenRun(grant::release);
    }

    first.release();

    assertThat(order).containsExactly("REPLICATION4", "QUERY3", "APPLY0", "APPLY1", "APPLY2");
    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  @Test
  void groupsThatWaitLeaveRoomForLightEntries() {
    slot();
    for (int group = 0; group < 16; group++) {
      Grant grant = memory.grant(APPLY);
      long bytes = 0;
      while (grant.grow(bytes).isDone()) {
        bytes += 64 << 10;
      }
    }

    assertThat(memory.grant(APPLY).tryGrow(MIB / 2)).isTrue();
  }

  @Test
  void whoWaitsForThePoolIsServedWhenThatHasRoom() {
    slot();
    Grant query = memory.grant(QUERY);
    assertThat(query.tryGrow(24 * MIB)).isTrue();
    CompletableFuture<Void> entry = memory.grant(APPLY).grow(2 * MIB);
    assertThat(entry).isNotDone();

    query.release();

    assertThat(entry).isDone();
  }

  @Test
  void aGrantThatIsReleasedWaitsNoLonger() {
    Grant first = slot();
    Grant second = memory.grant(QUERY);
    CompletableFuture<Void> granted = second.growToSlot();

    second.release();
    first.release();

    assertThat(granted).isNotDone();
    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  @Test
  void smallWorkNeedsNoGrantHoweverOftenItIsRepeated() {
    WorkingMemory none = new WorkingMemory(0, 1);
    assertThat(none.grant(APPLY).growToSlot()).isDone();
    MemoryMeter meter = MemoryMeter.failing(none.grant(QUERY));

    assertThat(meter.run(() -> commands(1000, MemoryMeter.FREE_BYTES))).isTrue();
    assertThatThrownBy(() -> meter.run(() -> commands(1, MemoryMeter.FREE_BYTES + 1)))
        .isInstanceOf(MemoryMeter.ExhaustedException.class);
    assertThat(MemoryMeter.isUnbounded()).as("outside of the meter").isTrue();
  }

  private static boolean commands(int count, long bytes) {
    for (int i = 0; i < count; i++) {
      long mark = MemoryMeter.mark();
      MemoryMeter.use(bytes);
      MemoryMeter.reset(mark);
    }
    return true;
  }

  @Test
  void groupsThatAllGrowAtOnceFinishOneAfterAnother() {
    Grant first = slot();
    AtomicInteger heavy = new AtomicInteger();
    List<CompletableFuture<Integer>> groups = new ArrayList<>();
    for (int group = 0; group < 64; group++) {
      groups.add(
          CompletableFuture.supplyAsync(() -> grow(heavy), task -> new Thread(task).start()));
    }
    Await.until(Duration.ofMinutes(1), () -> "not all wait", () -> memory.usage().waiting() == 64);

    first.release();

    assertThat(groups).extracting(CompletableFuture::join).containsOnly(1);
    assertThat(memory.usage()).isEqualTo(UNUSED);
  }

  /** How many were heavy at the time at which this one was. */
  private int grow(AtomicInteger heavy) {
    MemoryMeter meter = MemoryMeter.waiting(memory.grant(APPLY));
    try {
      return meter.run(() -> {
        IntStream.range(0, 100).forEach(i -> MemoryMeter.useValue(530_000));
        int together = heavy.incrementAndGet();
        heavy.decrementAndGet();
        return together;
      });
    } finally {
      meter.release();
    }
  }

  private Grant slot() {
    Grant grant = memory.grant(APPLY);
    assertThat(grant.growToSlot()).isDone();
    return grant;
  }
}
