package io.raftwood.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.workload.Workloads;
import io.raftwood.it.TestSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The default workloads of {@code torture} and those of Redis, while most reads miss the caches.
 */
@Tag("release")
class ColdTortureIT {
  private static final int SEEDS = 5;

  /** Those that end a lease, or close or replace a tablet, under a read that waits. */
  private static final String FAULTS = "kill-leader,pause-leader,leader-transfer,membership";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  static Stream<Arguments> runs() {
    long first = Long.parseLong(TestSettings.text("torture-seed", "1"));
    return LongStream.range(first, first + SEEDS)
        .boxed()
        .flatMap(seed ->
            Stream.of(Arguments.of(seed, Workloads.USUAL), Arguments.of(seed, Workloads.OF_REDIS)));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void clientsSeeNothingWrong(long seed, List<String> workloads) throws Exception {
    String options =
        "--cold-reads --seed %d --workload %s --fault %s --every-fault --duration 30 --rest 2"
            .formatted(seed, String.join(",", workloads), FAULTS);
    TortureProcess.Ending ending = TortureProcess.run(directory, options.split(" "));
    TestSettings.say("torture", ending.text());

    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text()).contains("PASSED cold reads: most missed");
    workloads.forEach(name -> assertThat(ending.text()).contains("PASSED " + name + ": "));
  }
}
