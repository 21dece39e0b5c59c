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

/** The program as a process of its own, talking to a cluster over HTTP. */
public final class CliProcess {
  private static final Duration LIMIT = Duration.ofMinutes(30);

  private final ServerProcess process;
  private final Path out;

  private CliProcess(ServerProcess process, Path out) {
    this.process = process;
    this.out = out;
  }

  /**
   * What a run came to.
   *
   * @param exitCode of the process
   * @param text what it printed, on either stream
   * @param seconds it took
   */
  public record Ending(int exitCode, String text, double seconds) {
    /** The text of a run that ended with 0; anything else is a failure. */
    public String ok() {
      if (exitCode != 0) {
        throw new AssertionError("exit code " + exitCode + ": " + text);
      }
      return text;
    }
  }

  /** Starts {@code raftwood args} against the cluster's nodes; output goes below {@code home}. */
  public static CliProcess start(Cluster cluster, Path home, String... args) throws IOException {
    return startWithHeap(256, cluster, home, args);
  }

  /** Like {@link #start}, with a heap of {@code mebibytes}. */
  public static CliProcess startWithHeap(int mebibytes, Cluster cluster, Path home, String... args)
      throws IOException {
    Path out = Files.createTempFile(home, "cli", ".out");
    List<String> flags =
        List.of("-XX:+UseSerialGC", PackagedProgram.QUICK_COMPILER, "-Xmx" + mebibytes + "m");
    Map<String, String> environment =
        Map.of("RAFTWOOD_ENDPOINTS", endpoints(cluster), "RAFTWOOD_TIMEOUT", "120");
    return new CliProcess(PackagedProgram.start(flags, out, environment, List.of(args)), out);
  }

  /** Runs it to its end. */
  public static Ending run(Cluster cluster, Path home, String... args) throws Exception {
    long begin = System.nanoTime();
    CliProcess started = start(cluster, home, args);
    int exitCode = started.await();
    return new Ending(exitCode, started.text(), (System.nanoTime() - begin) / 1e9);
  }

  /** The HTTP addresses of all nodes. */
  public static String endpoints(Cluster cluster) {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < cluster.size(); i++) {
      all.add("127.0.0.1:" + cluster.node(i).httpPort());
    }
    return String.join(",", all);
  }

  public ServerProcess process() {
    return process;
  }

  /** Whether it runs. */
  public boolean running() {
    return process.running();
  }

  /** Kills it (SIGKILL) and waits. */
  public void kill() throws InterruptedException {
    process.kill();
    await();
  }

  /** Sends SIGTERM and waits; the exit code. */
  public int terminate() throws InterruptedException {
    process.terminate();
    return await();
  }

  /** Waits for its end; the exit code. */
  public int await() throws InterruptedException {
    if (!process.awaitEnd(LIMIT)) {
      process.kill();
      throw new AssertionError("the command did not end within " + LIMIT);
    }
    return process.exitCode();
  }

  /** What it has printed. */
  public String text() throws IOException {
    return Files.readString(out, StandardCharsets.UTF_8);
  }
}
