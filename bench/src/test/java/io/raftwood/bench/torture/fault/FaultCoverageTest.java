package io.raftwood.bench.torture.fault;

import static io.raftwood.bench.torture.fault.FaultKind.DEAF;
import static io.raftwood.bench.torture.fault.FaultKind.KILL_ONE;
import static io.raftwood.bench.torture.fault.FaultKind.SPLIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FaultCoverageTest {
  @Test
  void oneFaultDecidesAnOrdinaryRun() {
    FaultCoverage coverage = new FaultCoverage(List.of(KILL_ONE, DEAF, SPLIT), false);
    coverage.impossible(DEAF, "needs root");
    assertThat(lines(coverage)).endsWith("UNKNOWN faults: none struck");

    coverage.struck(KILL_ONE);

    assertThat(coverage.due()).isEmpty();
    assertThat(lines(coverage))
        .containsExactly(
            "SKIPPED fault deaf: needs root",
            "PASSED faults: 1 kinds struck; there was no time for split");
  }

  @Test
  void aFaultThatMissedIsDueAgainAfterTheOthers() {
    FaultCoverage coverage = new FaultCoverage(List.of(SPLIT, KILL_ONE), true);

    coverage.missed(SPLIT, "no leader");
    assertThat(coverage.due()).contains(KILL_ONE);
    coverage.struck(KILL_ONE);
    assertThat(coverage.due()).contains(SPLIT);
    coverage.struck(SPLIT);

    assertThat(coverage.due()).isEmpty();
    assertThat(coverage.misses()).containsExactly("split missed: no leader");
    assertThat(lines(coverage)).containsExactly("PASSED faults: 2 kinds struck");
  }

  @Test
  void aRunThatNeedsAllFaultsEndsUndecidedWithoutOne() {
    FaultCoverage coverage = new FaultCoverage(List.of(KILL_ONE, DEAF, SPLIT), true);
    coverage.impossible(DEAF, "needs root");
    coverage.struck(KILL_ONE);

    for (int turn = 0; turn < FaultCoverage.MISSES_MAX; turn++) {
      assertThat(coverage.due()).contains(SPLIT);
      coverage.missed(SPLIT, "no leader");
    }

    assertThat(coverage.due()).isEmpty();
    assertThat(lines(coverage))
        .containsExactly(
            "SKIPPED fault deaf: needs root",
            "SKIPPED fault split: no leader",
            "UNKNOWN faults: never struck: deaf, split");
  }

  private static List<String> lines(FaultCoverage coverage) {
    return coverage.results().stream().map(Object::toString).toList();
  }
}
