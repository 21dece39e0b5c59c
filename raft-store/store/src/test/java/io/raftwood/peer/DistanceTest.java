package io.raftwood.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DistanceTest {
  private final Distance distance = new Distance();

  @Test
  void itIsTheShortestRoundTripOfTwoPeriods() {
    assertThat(distance.nanos(0)).isZero();
    assertThat(List.of(sample(0, 900), sample(0, 30), sample(0, 500)))
        .containsExactly(900L, 30L, 30L);
    assertThat(List.of(sample(1, 700), sample(1, 100))).containsExactly(30L, 30L);
    assertThat(List.of(sample(2, 800), sample(2, 20))).containsExactly(100L, 20L);
  }

  @Test
  void aSilentPeerHasNone() {
    sample(0, 30);
    assertThat(distance.nanos(Distance.SILENCE_NANOS)).isZero();
  }

  private long sample(int period, long took) {
    long now = period * Distance.PERIOD_NANOS;
    distance.sample(now - took, now);
    return distance.nanos(now);
  }
}
