package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Who stands for election when two voters have granted each other a pre-vote. */
class SplitVotesTest {
  private static final int TIMEOUT_MILLIS = 1000;

  private final AtomicLong nanos = new AtomicLong();
  private final SplitVotes first = new SplitVotes("a:1", nanos::get);
  private final SplitVotes second = new SplitVotes("b:1", nanos::get);

  @Test
  void exactlyOneOfTwoRivalsYieldsAndOnlyThatTerm() {
    first.granted("b:1", 4, TIMEOUT_MILLIS);
    second.granted("a:1", 4, TIMEOUT_MILLIS);
    assertThat(first.yields(4)).isFalse();
    assertThat(second.yields(4)).isTrue();
    assertThat(second.yields(5)).isFalse();
  }

  @Test
  void aRivalThatAsksForEverAndNeverStandsHoldsNobodyBack() {
    second.granted("a:1", 4, TIMEOUT_MILLIS);
    nanos.addAndGet(400_000_000);
    second.granted("a:1", 4, TIMEOUT_MILLIS);
    assertThat(second.yields(4)).isFalse();
    second.granted("a:1", 5, TIMEOUT_MILLIS);
    assertThat(second.yields(5)).isTrue();
  }
}
