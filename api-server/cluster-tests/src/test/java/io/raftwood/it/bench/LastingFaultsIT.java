package io.raftwood.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.fault.FaultKind;
import io.raftwood.bench.torture.fault.LastingFault;
import io.raftwood.it.TestSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code torture --lasting}: in CI a leader whose syncs hang, before a release every fault. */
class LastingFaultsIT {
  private static final int MINUTES = 35;
  private static final LastingFault IN_CI =
      new LastingFault(FaultKind.HUNG_SYNC, LastingFault.Target.LEADER);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  @Timeout(value = MINUTES + 2, unit = TimeUnit.MINUTES)
  void aSoundMajorityServes() throws Exception {
    boolean all = Boolean.parseBoolean(TestSettings.text("lasting-all", "false"));
    String options =
        "--lasting --seed %s --groups %d%s"
            .formatted(
                TestSettings.text("torture-seed", "1"),
                TestSettings.number("lasting-groups", 1),
                all ? "" : " --fault hung-sync --target leader");

    TortureProcess.Ending ending =
        TortureProcess.run(directory, Duration.ofMinutes(MINUTES), options.split(" "));

    TestSettings.say("torture", ending.text());
    assertThat(ending.text()).doesNotContain("FAILED ");
    Assumptions.assumeFalse(
        ending.text().contains("SKIPPED fault "), "a fault could not be injected");
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    List<LastingFault> held =
        all
            ? Arrays.stream(FaultKind.values()).map(LastingFault::of).flatMap(List::stream).toList()
            : List.of(IN_CI);
    held.forEach(fault -> assertThat(ending.text()).contains("PASSED service: " + fault));
  }
}
