package io.raftwood.it;

import io.raftwood.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/**
 * Nodes with Redis ports, and with the heap, collector and malloc settings that the launcher gives
 * them, but without the heap's reserve. One that runs out of heap ends.
 */
public record LaunchedCluster(
    ProcessCluster nodes, List<Integer> redisPorts, ExecutorService threads)
    implements AutoCloseable {
  /** What a node may say to one of many. */
  public static final Pattern BUSY =
      Pattern.compile("overloaded|TRYAGAIN|no-quorum|CLUSTERDOWN|outcome.unknown");

  private static final List<String> COLLECTOR =
      List.of("-XX:+UnlockExperimentalVMOptions", "-XX:G1MaxNewSizePercent=5");

  public static final Map<String, String> MALLOC =
      Map.of(
          "MALLOC_ARENA_MAX",
          "4",
          "MALLOC_MMAP_THRESHOLD_",
          "4194304",
          "MALLOC_TRIM_THRESHOLD_",
          "4194304");

  public static LaunchedCluster start(ClusterSpec spec, Path directory) throws IOException {
    List<Integer> ports = FreePorts.take(spec.nodes());
    ClusterSpec whole = spec.with("node.warm-up", "0s");
    for (int i = 0; i < spec.nodes(); i++) {
      Map<String, String> environment = new HashMap<>(MALLOC);
      environment.put("RAFTWOOD_REDIS_PORT", ports.get(i).toString());
      whole = whole.withEnvironment(i, environment);
    }
    List<String> program = new ArrayList<>(COLLECTOR);
    if (TestSettings.text("jvm-options", "").isEmpty()) {
      // A heap that shrinks to just above its live objects would be marked all the time.
      program.add("-Xms512m");
    }
    // A future would swallow the error.
    program.add("-XX:+ExitOnOutOfMemoryError");
    program.addAll(PackagedProgram.javaOptions());
    return new LaunchedCluster(
        ProcessCluster.start(whole, directory, program), ports, Executors.newCachedThreadPool());
  }

  /** The outcome of {@code probe} at {@code node}. */
  public String ask(Probe probe, int node) {
    try {
      return probe.ask(nodes.node(node).httpPort(), redisPorts.get(node), threads);
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    nodes.close();
  }
}
