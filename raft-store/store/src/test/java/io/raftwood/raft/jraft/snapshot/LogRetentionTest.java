package io.raftwood.raft.jraft.snapshot;

import static io.raftwood.raft.jraft.patch.RetainedLog.NOTHING;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogRetentionTest {
  private long nanos;
  private long retained = NOTHING;
  private long requests;
  private List<String> followers = List.of("a", "b");
  private List<String> learners = List.of();
  private boolean diskShort;
  private LogRetention retention = retention(Optional.of(Duration.ofSeconds(300)));

  @Test
  void theLogIsRetainedForACopyOfAnyLengthAndUntilTheFollowerHasCaughtUp() {
    retention.offered("a", 100, () -> requests);
    assertThat(retained).isEqualTo(100);
    for (int i = 0; i < 100; i++) {
      requests++;
      after(299, 500);
    }
    assertThat(retained).isEqualTo(100);
    assertThat(retention.postponesSnapshots()).isTrue();
    retention.acknowledged("a", 300);
    after(1, 600);
    assertThat(retained).isEqualTo(300);
    assertThat(retention.postponesSnapshots()).isFalse();
    retention.acknowledged("a", 600);
    after(1, 700);
    assertThat(retained).isEqualTo(NOTHING);
    assertThat(retention.isIdle()).isTrue();
  }

  @Test
  void aLearnerThatHasCaughtUpMayPauseBeforeItsPromotion() {
    catchUpAsLearner();
    after(4, 520);
    assertThat(retained).isEqualTo(500);
    learners = List.of();
    after(1, 520);
    assertThat(retained).isEqualTo(NOTHING);
    assertThat(retention.isIdle()).isTrue();
  }

  @Test
  void aLearnerThatHasCaughtUpAndThenStopsIsGivenUpWithoutAnAlarm() {
    catchUpAsLearner();
    after(1, 520);
    after(300, 600);
    assertThat(retained).isEqualTo(NOTHING);
    assertThat(retention.alarm()).isEmpty();
    assertThat(retention.isIdle()).isTrue();
  }

  @Test
  void aStandbyThatAdvancesTooSlowlyIsGivenUp() {
    retention.offered("a", 100, () -> requests);
    retention.offered("b", 200, () -> requests);
    requests++;
    retention.limitStandbys(List.of("a"), 100);
    after(1, 500);
    assertThat(retained).isEqualTo(100);

    retention.limitStandbys(List.of("a"), 300);
    requests++;
    after(1, 700);
    assertThat(retained).isEqualTo(200);
    assertThat(retention.alarm().orElseThrow()).contains("slower than the writes");
  }

  private void catchUpAsLearner() {
    learners = List.of("a");
    retention.offered("a", 100, () -> 1);
    retention.acknowledged("a", 500);
    after(1, 500);
    assertThat(retention.followers()).isZero();
    assertThat(retention.postponesSnapshots()).isFalse();
  }

  @Test
  void theSlowestFollowerCountsUntilItIsRemoved() {
    retention.offered("a", 100, () -> 0);
    retention.offered("b", 200, () -> 0);
    assertThat(retained).isEqualTo(100);
    assertThat(retention.followers()).isEqualTo(2);
    followers = List.of("b");
    after(1, 500);
    assertThat(retained).isEqualTo(200);
    followers = List.of();
    after(1, 500);
    assertThat(retained).isEqualTo(NOTHING);
  }

  @Test
  void aStalledCopyIsGivenUpHoweverOftenItIsOfferedAndTheAlarmLastsUntilItHasCaughtUp() {
    retention.offered("a", 100, () -> 1);
    after(0, 500);
    for (int i = 0; i < 3; i++) {
      assertThat(retention.alarm()).isEmpty();
      retention.offered("a", 100, () -> requests);
      after(100, 500);
    }
    assertThat(retained).isEqualTo(NOTHING);
    assertThat(retention.postponesSnapshots()).isFalse();
    assertThat(retention.alarm().orElseThrow()).contains("node-a", "no progress for 300 s");
    retention.offered("a", 400, () -> 1);
    after(1, 500);
    assertThat(retained).isEqualTo(400);
    assertThat(retention.alarm()).isPresent();
    retention.acknowledged("a", 500);
    after(1, 500);
    assertThat(retention.alarm()).isEmpty();
  }

  @Test
  void anOfferThatNobodyTakesEndsWithoutAnAlarm() {
    retention.offered("a", 100, () -> 0);
    after(300, 500);
    assertThat(retained).isEqualTo(NOTHING);
    assertThat(retention.alarm()).isEmpty();
  }

  @Test
  void snapshotsArePostponedOnlyOnceTheCopyHasBegun() {
    retention.offered("a", 100, () -> requests);
    after(1, 500);
    assertThat(retention.postponesSnapshots()).isFalse();
    assertThat(retained).isEqualTo(100);
    requests++;
    after(1, 500);
    assertThat(retention.postponesSnapshots()).isTrue();
  }

  @Test
  void nothingIsRetainedBelowTheDiskAlarm() {
    retention.offered("a", 100, () -> ++requests);
    diskShort = true;
    after(1, 500);
    assertThat(retained).isEqualTo(NOTHING);
    assertThat(retention.alarm().orElseThrow()).contains("node-a", "disk.alarm-free");
  }

  @Test
  void aLogInMemoryIsNeverRetained() {
    retention = retention(Optional.empty());
    retention.offered("a", 100, () -> 0);
    assertThat(retained).isEqualTo(NOTHING);
    assertThat(retention.isIdle()).isTrue();
  }

  private LogRetention retention(Optional<Duration> stallTimeout) {
    return new LogRetention(
        "g", stallTimeout, peer -> "node-" + peer, index -> retained = index, () -> nanos);
  }

  private void after(int seconds, long lastIndex) {
    nanos += Duration.ofSeconds(seconds).toNanos();
    retention.update(followers, learners, lastIndex, diskShort);
  }
}
