package io.raftwood.bench.torture.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.fault.LastingFault.Target;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastingFaultTest {
  private static final List<LastingFault> ALL =
      Arrays.stream(FaultKind.values()).map(LastingFault::of).flatMap(List::stream).toList();

  @Test
  void theStruckNodeNeedNotServe() {
    assertThat(new LastingFault(FaultKind.HUNG_DISK, Target.LEADER).sound(2)).containsExactly(0, 1);
    assertThat(new LastingFault(FaultKind.DEAF, Target.FOLLOWER).sound(2)).containsExactly(1, 2);
    assertThat(new LastingFault(FaultKind.SLOW_SYNC, Target.ALL).sound(2)).containsExactly(0, 1, 2);
    assertThat(new LastingFault(FaultKind.BRIDGE, Target.LEADER).sound(2)).containsExactly(1);
  }

  /** Otherwise a cluster that never serves again would be green. */
  @Test
  void everyFaultOutlastsItsBound() {
    assertThat(ALL)
        .allMatch(fault -> fault.bound().plus(fault.steadyGap()).compareTo(fault.hold()) < 0);
  }

  @Test
  void allFaultsFitOnePartOfTheReleaseSuite() {
    assertThat(ALL.stream().map(LastingFault::hold).reduce(Duration.ZERO, Duration::plus))
        .isLessThan(Duration.ofMinutes(20));
  }
}
