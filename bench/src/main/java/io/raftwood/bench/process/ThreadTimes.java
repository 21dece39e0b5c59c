package io.raftwood.bench.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The CPU time of some processes, without the threads of a JIT compiler (Linux). It is exact enough
 * for a few milliseconds, which the clock ticks of {@link ProcessUsage} are not. Not thread-safe.
 */
public final class ThreadTimes {
  private final List<Long> pids;
  private final Map<Path, Boolean> compilers = new HashMap<>();
  private final Map<Path, Long> nanos = new HashMap<>();

  public ThreadTimes(List<Long> pids) {
    this.pids = List.copyOf(pids);
  }

  /**
   * The nanoseconds that were used since the last call. A thread that has ended meanwhile is left
   * out.
   *
   * @throws IOException if one of the processes does not run
   */
  public long lap() throws IOException {
    long used = 0;
    for (long pid : pids) {
      Path tasks = Path.of("/proc", Long.toString(pid), "task");
      if (!Files.isDirectory(tasks)) {
        throw new IOException("process " + pid + " does not run");
      }
      try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
        for (Path thread : threads) {
          used += lap(thread);
        }
      }
    }
    return used;
  }

  private long lap(Path thread) throws IOException {
    try {
      if (!compilers.containsKey(thread)) {
        // Linux cuts the name of a thread, here "C2 CompilerThread0", to 15 bytes.
        compilers.put(thread, read(thread, "comm").contains("CompilerThre"));
      }
      if (compilers.get(thread)) {
        return 0;
      }
      long now = Long.parseLong(read(thread, "schedstat").split(" ", 2)[0]);
      Long before = nanos.put(thread, now);
      return before == null || before > now ? now : now - before;
    } catch (IOException e) {
      if (Files.exists(thread.resolve("stat")) && !Files.exists(thread.resolve("schedstat"))) {
        throw new IOException("this kernel has no /proc/PID/schedstat", e);
      }
      return 0;
    }
  }

  private static String read(Path thread, String file) throws IOException {
    return Files.readString(thread.resolve(file), StandardCharsets.ISO_8859_1);
  }
}
