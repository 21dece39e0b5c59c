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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code torture --lasting} with every fault. */
@Tag("release")
class LastingFaultsIT {
  private static final int MINUTES = 35;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  @Timeout(value = MINUTES + 2, unit = TimeUnit.MINUTES)
  void aSoundMajorityServes() throws Exception {
    String options =
        "--lasting --seed %s --groups %d"
            .formatted(
                TestSettings.text("torture-seed", "1"), TestSettings.number("lasting-groups", 1));

    TortureProcess.Ending ending =
        TortureProcess.run(directory, Duration.ofMinutes(MINUTES), options.split(" "));

    TestSettings.say("torture", ending.text());
    assertThat(ending.text()).doesNotContain("FAILED ");
    Assumptions.assumeFalse(
        ending.text().contains("SKIPPED fault "), "a fault could not be injected");
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    List<LastingFault> held =
        Arrays.stream(FaultKind.values()).map(LastingFault::of).flatMap(List::stream).toList();
    held.forEach(fault -> assertThat(ending.text()).contains("PASSED service: " + fault));
  }
}
