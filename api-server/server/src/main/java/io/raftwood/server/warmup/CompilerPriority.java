package io.raftwood.server.warmup;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lowers the priority of the JVM's optimizing compiler. It runs for minutes after a start, and on a
 * machine with few cores a request waits behind it at each thread switch. The JVM's own flag would
 * hold back the quick compiler too, which the requests need.
 */
public final class CompilerPriority {
  private static final Logger LOG = LoggerFactory.getLogger(CompilerPriority.class);

  /** A tenth of a usual thread's share. Less gains nothing, and a busy node would stay slow. */
  private static final int NICE = 10;

  /** Linux keeps 15 characters of a thread's name. */
  private static final String COMPILER = "C2 CompilerThre";

  private CompilerPriority() {}

  /** Runs {@code renice} without waiting for it; a failure is harmless. */
  public static void lower() {
    try {
      List<String> command = new ArrayList<>(List.of("renice", Integer.toString(NICE), "-p"));
      if (command.addAll(compilerThreads())) {
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
      }
    } catch (IOException e) {
      LOG.info("cannot lower the priority of the JIT compiler: {}", e.getMessage());
    }
  }

  private static List<String> compilerThreads() throws IOException {
    List<String> ids = new ArrayList<>();
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
      for (Path thread : threads) {
        if (isCompiler(thread)) {
          ids.add(thread.getFileName().toString());
        }
      }
    }
    return ids;
  }

  private static boolean isCompiler(Path thread) {
    try {
      return Files.readString(thread.resolve("comm")).startsWith(COMPILER);
    } catch (IOException e) {
      return false; // The thread has ended meanwhile.
    }
  }
}
