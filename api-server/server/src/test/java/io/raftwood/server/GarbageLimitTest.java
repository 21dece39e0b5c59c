package io.raftwood.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GarbageLimitTest {
  private final GarbageLimit limit = new GarbageLimit(512);

  @Test
  void garbageIsCollectedAtTheSameSizeEachTime() {
    assertThat(collections(60, 80, 93, 95, 70, 60, 92, 93, 60, 93)).containsExactly(93L, 93L, 93L);
  }

  @Test
  void liveDataIsNotCollectedAgainUntilItHasGrownByAThird() {
    assertThat(collections(60, 300, 300, 300, 400, 401, 401)).containsExactly(300L, 401L);
  }

  private long[] collections(long... samples) {
    return LongStream.of(samples).filter(limit::isCollectionDue).toArray();
  }
}
