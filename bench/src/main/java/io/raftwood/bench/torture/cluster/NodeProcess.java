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

/** A node's process, and whether it may end. Not thread-safe, but for the questions. */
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

  /** As {@link ServerProcess#start}, where this program works. */
  static NodeProcess start(List<String> arguments, Path log, Map<String, String> environment)
      throws IOException {
    long logStart = log.toFile().length();
    return new NodeProcess(
        ServerProcess.start(arguments, Path.of("."), log, environment), logStart);
  }

  /** The process itself. */
  ServerProcess server() {
    return server;
  }

  /** Where its part of the log begins. */
  long logStart() {
    return logStart;
  }

  /** Whether it ended without being told to. */
  boolean endedByItself() {
    return !server.running() && !killed;
  }

  /** From now on it may end by itself. */
  void expectEnd() {
    killed = true;
  }

  /** From now on it may not end by itself, unless it has already. */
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

  /** Whether all its threads stand still after SIGSTOP: none is in a system call any more. */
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
