package io.raftwood.raft.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** For whom a shipment waits, and for how long. */
class BatchDelayTest {
  private static final long JOURNEY = 1_000_000;

  private final List<Long> alarms = new ArrayList<>();
  private long now = 1;
  private long distance;
  private final Deque<Runnable> ringing = new ArrayDeque<>();
  private final BatchDelay.Alarm alarm =
      (nanos, task) -> {
        alarms.add(nanos);
        ringing.add(task);
      };
  private final BatchDelay returning = BatchDelay.ofReturning(() -> now, alarm, () -> distance);
  private final BatchDelay all = BatchDelay.ofAll(() -> now, alarm, () -> distance);

  @Test
  void theFirstShipmentAndALoneClientsLeaveAtOnce() {
    assertThat(complete(returning, 1)).isTrue();
    replied(returning, 1, 0);
    assertThat(complete(returning, 1)).isTrue();
    assertThat(alarms).isEmpty();
  }

  @Test
  void allWhoWereThereAreWaitedForAndTheAlarmRingsOnce() {
    replied(returning, 12, 4);
    assertThat(complete(returning, 4)).isFalse();
    assertThat(complete(returning, 15)).isFalse();
    assertThat(alarms).as("two journeys, and 50 us for each").containsExactly(2_800_000L);
    assertThat(complete(returning, 16)).isTrue();
  }

  @Test
  void theAlarmOfAShipmentThatLeftInTimeDoesForTheNextAndIsSetAnewWhenItRings() {
    replied(returning, 16, 0);
    assertThat(complete(returning, 15)).isFalse();
    assertThat(complete(returning, 16)).isTrue();
    replied(returning, 16, 0);
    assertThat(complete(returning, 15)).isFalse();
    assertThat(alarms).containsExactly(2_800_000L);

    now += 1_800_000;
    ringing.remove().run();
    assertThat(complete(returning, 15)).isFalse();
    assertThat(alarms).as("what is left").containsExactly(2_800_000L, 1_000_000L);
  }

  @Test
  void anAlarmSetsTheNextOneWhileShipmentsKeepWaiting() {
    for (int i = 0; i < 2; i++) {
      replied(returning, 16, 0);
      assertThat(complete(returning, 15)).isFalse();
      assertThat(complete(returning, 16)).isTrue();
    }
    ringing.remove().run();
    assertThat(alarms).containsExactly(2_800_000L, 2_800_000L);

    replied(returning, 1, 0);
    replied(returning, 1, 0);
    ringing.remove().run();
    assertThat(ringing).as("a lone client needs none").isEmpty();
  }

  @Test
  void anAlarmThatRingsTooLateIsNotWaitedFor() {
    now += 100 * JOURNEY;
    returning.replied(1, 400, 0);
    assertThat(complete(returning, 399)).isFalse();
    replied(returning, 16, 0);
    assertThat(complete(returning, 15)).isFalse();
    assertThat(alarms).containsExactly(20_000_000L, 2_800_000L);
  }

  @Test
  void whoDoesNotComeBackIsWaitedForOnce() {
    replied(returning, 16, 0);
    assertThat(complete(returning, 15)).isFalse();
    now += 2_800_000;
    assertThat(complete(returning, 15)).isTrue();
    replied(returning, 15, 0);
    assertThat(complete(returning, 15)).isTrue();
  }

  @Test
  void nobodyWaitsForLong() {
    now += 100 * JOURNEY;
    returning.replied(1, 400, 0);
    assertThat(complete(returning, 1)).isFalse();
    assertThat(alarms).containsExactly(20_000_000L);
  }

  @Test
  void whereAsManyAskMeanwhileShipmentsLeaveAtOnceAndItIsTriedAgainEverMoreSeldom() {
    List<Integer> atOnce = new ArrayList<>();
    for (int trial = 0; trial < 7; trial++) {
      int shipments = 0;
      for (; returning.returning(); shipments++) {
        replied(returning, 8, 8);
      }
      assertThat(shipments).isEqualTo(2);
      assertThat(complete(returning, 8)).isTrue();
      shipments = 0;
      for (; !returning.returning(); shipments++) {
        replied(returning, 8, 8);
      }
      atOnce.add(shipments);
    }
    assertThat(atOnce).containsExactly(16, 32, 64, 128, 256, 256, 256);
  }

  @Test
  void waitsInVainAreLearnedFromToo() {
    for (int i = 0; i < 10; i++) {
      replied(returning, 16, 0);
      complete(returning, 8);
      now += 10 * JOURNEY;
      complete(returning, 8);
    }
    assertThat(returning.returning()).isFalse();
  }

  @Test
  void dearShipmentsWaitForStrangersTooButNotAsLong() {
    while (all.returning()) {
      replied(all, 8, 8);
    }
    assertThat(complete(all, 13)).isFalse();
    assertThat(alarms).containsExactly(JOURNEY);
    assertThat(complete(all, 14)).as("seven eighths").isTrue();
  }

  @Test
  void aFewStrangersAreAwaitedForHalfAJourney() {
    while (all.returning()) {
      replied(all, 3, 3);
    }

    assertThat(complete(all, 3)).isFalse();
    assertThat(alarms).containsExactly(JOURNEY / 2);
  }

  @Test
  void popsWaitForThePushesThatTheyHaveLeftBehindBefore() {
    replied(all, 4, 4);
    replied(all, 4, 0);
    assertThat(complete(all, 4)).isFalse();
    assertThat(complete(all, 8)).isTrue();
  }

  @Test
  void aClientThatIsLeftAloneWaitsThreeTimesAtMost() {
    replied(all, 16, 0);
    for (int i = 0; i < 3; i++) {
      replied(all, 1, 0);
    }
    assertThat(complete(all, 1)).isTrue();
  }

  @Test
  void afterDelaysThatBringNobodyOnlyProbesAreDelayedUntilOneDoes() {
    int delayed = 0;
    for (int i = 0; i < 2 + 3 * DelayCredit.PROBE_EVERY; i++) {
      replied(all, 2, 0);
      delayed += complete(all, 1) ? 0 : 1;
      now += 10 * JOURNEY;
      complete(all, 1);
    }
    assertThat(delayed).isEqualTo(2 + 3);

    delayed = 0;
    for (int i = 0; i < 2 * DelayCredit.PROBE_EVERY; i++) {
      replied(all, 2, 0);
      delayed += complete(all, 1) ? 0 : 1;
      complete(all, 2);
    }
    assertThat(delayed).isEqualTo(1 + DelayCredit.PROBE_EVERY);
  }

  @Test
  void batchesOverlapWhileTheirTimeIsMostlyDistance() {
    distance = Overlap.DISTANT_NANOS - 1;
    assertThat(all.overlaps()).isFalse();
    distance = Overlap.DISTANT_NANOS;
    assertThat(all.overlaps()).isTrue();
    all.replied(now - 5 * distance, 1, 0);
    assertThat(all.overlaps()).isFalse();
  }

  @Test
  void noneNeverWaits() {
    BatchDelay none = BatchDelay.none();
    none.replied(0, 100, 0);
    assertThat(complete(none, 1)).isTrue();
  }

  @Test
  void withoutAnAlarmNothingWaits() {
    BatchDelay stopping =
        BatchDelay.ofReturning(
            () -> now,
            (nanos, task) -> {
              throw new RejectedExecutionException();
            },
            () -> 0);
    replied(stopping, 8, 0);
    assertThat(complete(stopping, 1)).isTrue();
  }

  private static boolean complete(BatchDelay delay, int requests) {
    return delay.complete(requests, () -> {});
  }

  private void replied(BatchDelay delay, int requests, int waits) {
    long sent = now;
    now += JOURNEY;
    delay.replied(sent, requests, waits);
  }
}
