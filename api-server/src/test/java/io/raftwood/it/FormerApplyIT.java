package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.redis.machine.SampleLog;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** At feature level 6, this build and release 1.0.0 make the same of each entry of a log. */
class FormerApplyIT {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261230);
  private static final int CALLS = Integer.getInteger("raftwood.redis.calls", 8_000);

  @Test
  void resultsRefusalsPricesAndRowsAreThoseOfTheRelease(@TempDir Path directory) throws Exception {
    Optional<List<String>> options = FormerBuild.V1_0_0.javaOptions(directory);
    assumeTrue(options.isPresent(), "the history does not have the release");
    List<String> entries =
        SampleLog.entries(FormerBuild.V1_0_0.level, SEED, CALLS / 10).stream()
            .map(entry -> Base64.getEncoder().encodeToString(entry.unsafeArray()))
            .toList();
    Path log = Files.write(directory.resolve("log"), entries);
    Path outcomes = directory.resolve("outcomes");
    Path output = directory.resolve("output");
    // The release's classes come first, and the tests' own behind them.
    String classPath =
        options.get().get(options.get().indexOf("-cp") + 1)
            + File.pathSeparator
            + System.getProperty("java.class.path");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    Process release =
        new ProcessBuilder(java, "-cp", classPath, Replay.class.getName(), "" + log, "" + outcomes)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      List<String> ours = Replay.outcomes(entries);

      assertThat(release.waitFor()).as(Files.readString(output)).isZero();
      assertThat(output).content().contains(FormerBuild.V1_0_0.commit);
      List<String> theirs = Files.readAllLines(outcomes);
      assertThat(ours).hasSameSizeAs(theirs).hasSizeGreaterThan(CALLS / 4);
      for (int i = 0; i < ours.size(); i++) {
        assertThat(ours.get(i)).as("seed " + SEED).isEqualTo(theirs.get(i));
      }
    } finally {
      release.destroy();
    }
  }
}
