package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.process.ServerProcess;
import io.raftwood.bench.torture.machine.FakeClocks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A node's process, and whether it is allowed to exit. Only its queries are thread-safe. */
final class NodeProcess {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private static final char STOPPED = 'T';

  private final ServerProcess server;
  private final long logStart;
  private volatile boolean killed;

  private NodeProcess(ServerProcess server, long logStart) {
    this.server = server;
    this.logStart = logStart;
  }

  /** Like {@link ServerProcess#start}, in this program's working directory. */
  static NodeProcess start(List<String> arguments, Path log, Map<String, String> environment)
      throws IOException {
    long logStart = log.toFile().length();
    return new NodeProcess(
        ServerProcess.start(arguments, Path.of("."), log, environment), logStart);
  }

  ServerProcess server() {
    return server;
  }

  /** The log offset at which the output of this process begins. */
  long logStart() {
    return logStart;
  }

  /** Whether the process exited without being killed. */
  boolean endedByItself() {
    return !server.running() && !killed;
  }

  /** Allows the process to exit from now on. */
  void expectEnd() {
    killed = true;
  }

  /** Forbids the process to exit from now on, unless it already has. */
  void expectNoEnd() {
    killed = !server.running();
  }

  /** Sends SIGKILL and waits. */
  void kill() throws IOException {
    killAtOnce();
    try {
      if (!server.awaitEnd(LIMIT)) {
        throw new IOException("process " + server.pid() + " survives SIGKILL");
      }
      FakeClocks.cleanUp(server.pid());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Sends SIGKILL; does not wait. */
  void killAtOnce() {
    killed = true;
    server.kill();
  }

  /** Whether all threads have stopped after SIGSTOP, so that none is in a system call. */
  boolean still() throws IOException {
    if (!server.running()) {
      return true;
    }
    Path threads = Path.of("/proc", Long.toString(server.pid()), "task");
    try (DirectoryStream<Path> all = Files.newDirectoryStream(threads)) {
      for (Path thread : all) {
        String stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
        // The state follows the name, which may contain anything.
        if (stat.charAt(stat.lastIndexOf(')') + 2) != STOPPED) {
          return false;
        }
      }
    }
    return true;
  }
}
