package io.raftwood.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class DurationsTest {
  private final Durations durations = new Durations();

  @Test
  void eachIsCountedInTheFirstClassThatIsLongEnough() {
    durations.add(0);
    durations.add(100_000);
    durations.add(100_001);
    durations.add(60_000_000_000L);

    assertThat(durations.counts()).startsWith(2, 1, 0).endsWith(0, 1);
    assertThat(Arrays.stream(durations.counts()).sum()).isEqualTo(4);
    assertThat(durations.sumSeconds()).isCloseTo(60.000_2, within(1e-6));
  }

  @Test
  void theBoundsGrowWithoutEnd() {
    assertThat(Durations.boundsSeconds())
        .hasSameSizeAs(durations.counts())
        .isSorted()
        .endsWith(Double.POSITIVE_INFINITY);
  }
}
