package io.raftwood.bench.torture.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Redirects a process's connections to other ports, by a small preloaded library. Those to a port
 * that the process has bound itself stay direct.
 */
public final class Detours {
  private final Path library;

  private Detours(Path library) {
    this.library = library;
  }

  /**
   * Compiles the library into {@code directory}.
   *
   * @throws IOException if this machine cannot; the message says what it lacks
   */
  public static Detours compile(Path directory) throws IOException {
    return new Detours(SharedLibrary.compile("detours", directory));
  }

  /** The environment of a process whose connections to a key of {@code ports} go to its value. */
  public Map<String, String> environment(Map<Integer, Integer> ports) {
    Map<String, String> variables = new TreeMap<>(Map.of("LD_PRELOAD", library.toString()));
    ports.forEach((port, detour) -> variables.put("DETOUR_" + port, detour.toString()));
    return variables;
  }
}
