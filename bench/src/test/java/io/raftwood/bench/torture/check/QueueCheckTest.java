package io.raftwood.bench.torture.check;

import static io.raftwood.bench.torture.check.CheckResult.Status.FAILED;
import static io.raftwood.bench.torture.check.CheckResult.Status.PASSED;
import static io.raftwood.bench.torture.check.CheckResult.Status.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Histories of queues that keep their promises, and one for each way to break them. */
class QueueCheckTest {
  private static final long NEVER = Long.MAX_VALUE;
  private static final List<Append> ABC =
      List.of(push("a", 0, 1), push("b", 2, 3), push("c", 4, 5));

  @Test
  void anAcknowledgedElementHasToBeDeliveredEvenAfterAnInterruptedPop() {
    assertThat(lost(ABC, pop("a", 10), pop("b", 20), pop("c", 30))).isEqualTo(PASSED);
    assertThat(lost(ABC, pop("a", 10), interrupted("q", 20), pop("c", 30))).isEqualTo(FAILED);
  }

  @Test
  void anElementOfUnknownOutcomeMayComeOrNotButNoOther() {
    List<Append> pushes = List.of(push("a", 0, 1), push("b", 2, NEVER));
    assertThat(lost(pushes, pop("a", 10))).isEqualTo(PASSED);
    assertThat(lost(pushes, pop("a", 10), pop("b", 20))).isEqualTo(PASSED);
    assertThat(lost(pushes, pop("a", 10), pop("x", 20))).isEqualTo(FAILED);
    assertThat(lost(List.of(push("b", 2, NEVER)))).isEqualTo(UNKNOWN);
  }

  @Test
  void concurrentCallsHaveNoOrder() {
    assertThat(order(ABC, pop("b", 10), pop("a", 11), pop("c", 30))).isEqualTo(PASSED);
    assertThat(order(List.of(push("a", 0, 3), push("b", 2, 4)), pop("b", 10), pop("a", 20)))
        .isEqualTo(PASSED);
    assertThat(order(List.of(push("a", 0, NEVER), push("b", 2, 4)), pop("b", 10), pop("a", 20)))
        .isEqualTo(PASSED);
  }

  @Test
  void eachOvertakenElementNeedsAnEarlierInterruptedPopOfItsQueue() {
    assertThat(order(ABC, pop("b", 10), pop("a", 20))).isEqualTo(FAILED);
    assertThat(order(ABC, interrupted("q", 6), pop("b", 10), pop("a", 20))).isEqualTo(PASSED);
    assertThat(order(ABC, interrupted("other", 6), pop("b", 10), pop("a", 20))).isEqualTo(FAILED);
    assertThat(order(ABC, pop("b", 10), interrupted("q", 15), pop("a", 20))).isEqualTo(FAILED);
    assertThat(order(ABC, interrupted("q", 6), pop("c", 10), pop("a", 20), pop("b", 30)))
        .isEqualTo(FAILED);
  }

  @Test
  void anElementComesAgainOnlyAfterItsNodeEndedOrWasSilent() {
    long silence = Duration.ofSeconds(30).toNanos();
    assertThat(twice(pop("a", 10), pop("a", 20))).isEqualTo(FAILED);
    assertThat(twice(pop("a", 10).upUntil(15), pop("a", 20))).isEqualTo(PASSED);
    assertThat(twice(pop("a", 10).upUntil(25), pop("a", 20))).isEqualTo(FAILED);
    assertThat(twice(pop("a", 10), pop("a", 20).upUntil(20))).isEqualTo(FAILED);
    assertThat(twice(pop("a", 10).upUntil(15), pop("a", 20), pop("a", 30))).isEqualTo(FAILED);
    assertThat(twice(pop("a", 10), pop("a", 10 + silence))).isEqualTo(PASSED);
  }

  private static CheckResult.Status lost(List<Append> pushes, Pop... pops) {
    return new QueueCheck(pushes, List.of(pops)).noneLost("test").status();
  }

  private static CheckResult.Status order(List<Append> pushes, Pop... pops) {
    return new QueueCheck(pushes, List.of(pops)).inOrder("test").status();
  }

  private static CheckResult.Status twice(Pop... pops) {
    return new QueueCheck(ABC, List.of(pops)).twiceOnlyAfterAFailure("test").status();
  }

  private static Append push(String element, long from, long to) {
    return new Append("q", element, true, from, to);
  }

  private static Pop pop(String element, long from) {
    return new Pop("q", Optional.of(element), from, from + 2, NEVER);
  }

  private static Pop interrupted(String key, long from) {
    return new Pop(key, Optional.empty(), from, from + 2, NEVER);
  }
}
