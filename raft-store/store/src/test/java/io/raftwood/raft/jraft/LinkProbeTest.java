package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Times are in ticks, of which a prompt ping takes ten. */
class LinkProbeTest {
  private static final Duration TICK = Duration.ofMillis(100);

  private final LinkProbe probe = new LinkProbe(TICK.multipliedBy(10), this::ping);
  private CompletableFuture<Object> reply = new CompletableFuture<>();
  private int pings;
  private int age;
  private int roundTrip;
  private boolean busy = true;
  private Duration needed = Duration.ZERO;

  @Test
  void anIdleLinkGetsNoPingAndABusyOneGetsOneASecond() {
    busy = false;
    assertThat(isSlowWithin(100)).isFalse();
    assertThat(pings).isZero();
    busy = true;
    roundTrip = 9;
    assertThat(isSlowWithin(1000)).isFalse();
    assertThat(pings).isEqualTo(100);
  }

  @Test
  void aLinkIsSlowAfterThreeSecondsWithoutAPromptReply() {
    roundTrip = 15;
    assertThat(isSlowWithin(40)).isFalse();
    assertThat(isSlowWithin(5)).isTrue();
  }

  @Test
  void pingsAreLateAfterOneSecondWithoutAReply() {
    roundTrip = Integer.MAX_VALUE;
    assertThat(isSlowWithin(20)).isFalse();
    assertThat(probe.isLate()).isFalse();
    assertThat(isSlowWithin(1)).isFalse();
    assertThat(probe.isLate()).isTrue();
  }

  @Test
  void aLinkThatDeliversNoHeartbeatEitherIsPartitioned() {
    roundTrip = Integer.MAX_VALUE;
    assertThat(isSlowWithin(41)).isTrue();
    assertThat(probe.isOvertaken(TICK.multipliedBy(20))).isTrue();
    assertThat(probe.isOvertaken(TICK.multipliedBy(30))).isFalse();
  }

  @Test
  void largeEntriesMayTakeTheirTime() {
    roundTrip = 300;
    needed = Duration.ofSeconds(32);
    assertThat(isSlowWithin(2000)).isFalse();
  }

  @Test
  void aLinkThatCatchesUpBetweenBurstsIsNotSlow() {
    roundTrip = 25;
    for (int burst = 0; burst < 10; burst++) {
      busy = true;
      assertThat(isSlowWithin(10)).isFalse();
      busy = false;
      assertThat(isSlowWithin(30)).isFalse();
    }
    assertThat(pings).isEqualTo(10);
  }

  @Test
  void oneLatePingBehindALargeEntryIsNotEnough() {
    roundTrip = 95;
    needed = Duration.ofSeconds(8);
    assertThat(isSlowWithin(100)).isFalse();
    needed = Duration.ZERO;
    assertThat(isSlowWithin(6)).isFalse();
    roundTrip = 1;
    assertThat(isSlowWithin(100)).isFalse();
  }

  private CompletableFuture<?> ping() {
    pings++;
    age = 0;
    reply = new CompletableFuture<>();
    return reply;
  }

  private boolean isSlowWithin(int ticks) {
    for (int i = 0; i < ticks; i++) {
      if (++age >= roundTrip) {
        reply.complete(true);
      }
      if (probe.isSlow(TICK, busy, needed)) {
        return true;
      }
    }
    return false;
  }
}
