package io.raftwood.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TicksTest {
  private final AtomicLong now = new AtomicLong();
  private final List<Long> runs = new ArrayList<>();
  private final Ticks ticks = new Ticks(100, () -> runs.add(now.get()), now::get);

  @Test
  void aPauseIsNotMadeUpFor() {
    callAt(0, 100, 230, 300, 790, 790, 790, 790, 800, 900);

    assertThat(runs).containsExactly(0L, 100L, 230L, 300L, 790L, 900L);
  }

  private void callAt(long... times) {
    for (long time : times) {
      now.set(time);
      ticks.run();
    }
  }
}
