package io.raftwood.cli.transfer.follow.changes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FollowLagTest {
  private static final long SECOND = 1_000_000_000;
  private final FollowLag lag = new FollowLag();

  @Test
  void whatHasNotBeenReceivedCounts() {
    lag.sourceAt(500, 0);
    lag.sourceAt(900, SECOND);
    assertThat(lag.describe(100, 100, 2 * SECOND)).isEqualTo("offset 100, lag 800 bytes, 2.0 s");
    assertThat(lag.describe(500, 600, 2 * SECOND)).isEqualTo("offset 500, lag 400 bytes, 1.0 s");
    assertThat(lag.describe(950, 950, 2 * SECOND)).isEqualTo("offset 950, lag 0 bytes, 0.0 s");
  }

  @Test
  void withoutARecentOffsetOfThisMasterItIsALowerBound() {
    lag.sourceAt(500, 0);
    assertThat(lag.describe(100, 100, 9 * SECOND)).contains("lag at least 400 bytes");
    lag.reset();
    assertThat(lag.describe(100, 100, 9 * SECOND)).contains("lag at least 0 bytes");
  }
}
