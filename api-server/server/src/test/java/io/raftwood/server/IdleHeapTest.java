package io.raftwood.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The sizes, in MiB, to which collections bring a heap that has 512 at first. */
class IdleHeapTest implements IdleHeap.Heap {
  private static final long MIB = 1 << 20;

  private final List<Long> sizes = new ArrayList<>();
  private long used = 40;
  private long size = 512;
  private int freeMin;
  private int freeMax;
  private final IdleHeap heap = new IdleHeap(this, 512 * MIB, () -> used * MIB);

  @Override
  public void keepFree(int percentMin, int percentMax) {
    assertThat(percentMin).isBetween(0, percentMax);
    freeMin = percentMin;
    freeMax = percentMax;
  }

  @Override
  public void collect() {
    size = Math.max(size, used * 100 / (100 - freeMin));
    size = freeMax == 100 ? size : Math.min(size, used * 100 / (100 - freeMax));
    sizes.add(size);
  }

  @Test
  void underLoadNoCollectionShrinksIt() {
    pass(100, 5);
    assertThat(sizes).isEmpty();

    collect();
    assertThat(sizes).containsExactly(512L);
  }

  @Test
  void itShrinksOnceWhenTheLoadHasGoneAndGrowsWhenThatReturns() {
    pass(1000, 1);
    assertThat(sizes).containsExactly(40L, 40L, 117L);

    pass(1, 100);
    assertThat(size).isBetween(450L, 512L);
    collect();
    assertThat(size).isBetween(450L, 512L);
  }

  @Test
  void aLargeRequestNowAndThenIsNoLoad() {
    pass(100, 1);
    sizes.clear();

    for (int scrape = 0; scrape < 100; scrape++) {
      pass(1, 15);
      pass(14, 1);
    }

    assertThat(sizes).isEmpty();
  }

  @Test
  void loadInBurstsShrinksItOnceAMinute() {
    for (int burst = 0; burst < 60; burst++) {
      pass(1, 100);
      pass(9, 1);
    }

    assertThat(sizes).hasSizeBetween(20, 40);
  }

  @Test
  void muchLiveDataDoesNotMakeItLargerThanAtFirst() {
    used = 400;
    pass(100, 1);
    pass(1, 100);

    assertThat(sizes).hasSize(4).allMatch(one -> one <= 512);
  }

  private void pass(int seconds, long mibEach) {
    for (int i = 0; i < seconds; i++) {
      heap.second(mibEach * MIB);
    }
  }
}
