package io.raftwood.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.plot.Series;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SoakGrowthTest {
  @Test
  void ignoresPeaksTheFirstQuarterAndWhatFollowsTheRun() {
    assertThat(ofEightMinutes(1, 1, 100, 500, 600, 105, 900, 110, 1))
        .isEqualTo(new SoakGrowth(100, 105, 110));
  }

  @Test
  void allowsATenthAndNoMore() {
    assertThat(new SoakGrowth(100, 500, 110).isSteady()).isTrue();
    assertThat(new SoakGrowth(100, 105, 110.1).isSteady()).isFalse();
  }

  @Test
  void aQuarterWithoutSamplesFails() {
    assertThat(ofEightMinutes(1, 1, 1, 1, 1, 1).isSteady()).isFalse();
    assertThat(SoakGrowth.of(List.of(new Series.Point(7, 1)), 8).isSteady()).isFalse();
  }

  private static SoakGrowth ofEightMinutes(double... byMinute) {
    return SoakGrowth.of(
        IntStream.range(0, byMinute.length)
            .mapToObj(i -> new Series.Point(i, byMinute[i]))
            .toList(),
        8);
  }
}
