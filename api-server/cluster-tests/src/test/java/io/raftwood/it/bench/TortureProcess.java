package io.raftwood.it.bench;

import io.raftwood.bench.process.ServerProcess;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.SharedCluster;
import io.raftwood.memory.MemoryPlan;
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

  private static final long NODE_HEAP = 512L << 20;

  /** The heap that the launcher gives a node. Else it is a quarter of the machine. */
  private static final String NODE_FLAGS =
      ("-XX:+UseG1GC -XX:+ExplicitGCInvokesConcurrent -XX:+UnlockExperimentalVMOptions"
              + " -XX:G1MaxNewSizePercent=5 -XX:MetaspaceSize=64m"
              + " -Xms%1$d -Draftwood.nominal-heap=%1$d -Xmx%2$d")
          .formatted(NODE_HEAP, MemoryPlan.maxHeap(NODE_HEAP));

  /** Each of the eight clients of the workload {@code large} holds several copies of 32 MiB. */
  private static final String CLIENTS_HEAP = "-Xmx2g";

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
    return run(directory, LIMIT, args);
  }

  /** The same for a run that may take as long as {@code limit}. */
  static Ending run(Path directory, Duration limit, String... args)
      throws IOException, InterruptedException {
    SharedCluster.stop();
    List<String> arguments = new ArrayList<>(List.of("torture"));
    arguments.addAll(List.of(args));
    arguments.addAll(List.of("--data", directory.resolve("clusters").toString()));
    Path out = Files.createTempFile(directory, "torture", ".out");
    Map<String, String> environment =
        Map.of(
            "RAFTWOOD_SERVER_FLAGS",
            NODE_FLAGS,
            "RAFTWOOD_JAVA_OPTS",
            PackagedProgram.QUICK_COMPILER);
    List<String> flags = List.of("-XX:+UseSerialGC", PackagedProgram.QUICK_COMPILER, CLIENTS_HEAP);
    ServerProcess process = PackagedProgram.start(flags, out, environment, arguments);
    try {
      if (!process.awaitEnd(limit)) {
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
