package io.raftwood.it;

import io.raftwood.bench.process.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code raftwood torture} as a process. */
final class TortureProcess {
  private static final Duration LIMIT = Duration.ofMinutes(8);

  private TortureProcess() {}

  /**
   * What a run came to.
   *
   * @param exitCode of the process
   * @param text what it printed, on either stream
   */
  record Ending(int exitCode, String text) {}

  /** Runs it to its end; its clusters are kept below {@code directory} if they are not green. */
  static Ending run(Path directory, String... args) throws IOException, InterruptedException {
    SharedCluster.stop();
    List<String> arguments = new ArrayList<>(List.of("torture"));
    arguments.addAll(List.of(args));
    arguments.addAll(List.of("--data", directory.resolve("clusters").toString()));
    Path out = Files.createTempFile(directory, "torture", ".out");
    Map<String, String> environment =
        Map.of("RAFTWOOD_HEAP", "384m", "RAFTWOOD_JAVA_OPTS", PackagedProgram.QUICK_COMPILER);
    List<String> flags = List.of("-XX:+UseSerialGC", PackagedProgram.QUICK_COMPILER, "-Xmx512m");
    ServerProcess process = PackagedProgram.start(flags, out, environment, arguments);
    try {
      if (!process.awaitEnd(LIMIT)) {
        throw new AssertionError("torture does not end:\n" + Files.readString(out));
      }
      return new Ending(process.exitCode(), Files.readString(out, StandardCharsets.UTF_8));
    } finally {
      // SIGTERM, so that it takes its namespaces and servers away.
      process.terminate();
      process.awaitEnd(LIMIT);
    }
  }
}
