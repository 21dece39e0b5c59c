package io.raftwood.bench.torture.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fake clocks for processes, by libfaketime, which is preloaded and periodically reads its offset
 * from a file.
 */
public final class FakeClocks {
  private static final List<Path> LIBRARIES =
      Stream.of("x86_64-linux-gnu", "aarch64-linux-gnu")
          .map(machine -> Path.of("/usr/lib", machine, "faketime", "libfaketimeMT.so.1"))
          .toList();

  private static final Path SHARED_MEMORY = Path.of("/dev/shm");

  private final Path library;

  private FakeClocks(Path library) {
    this.library = library;
  }

  /** Empty if libfaketime is not installed. */
  public static Optional<FakeClocks> find() {
    return LIBRARIES.stream().filter(Files::isReadable).findFirst().map(FakeClocks::new);
  }

  /** The environment of a process whose wall clock can be set in {@code file}. */
  public Map<String, String> ofWall(Path file) {
    return wall(Map.of("FAKETIME_TIMESTAMP_FILE", file.toString(), "FAKETIME_CACHE_DURATION", "1"));
  }

  /** The environment of a process whose wall clock begins at {@code start}. */
  public Map<String, String> startingAt(Instant start) {
    return wall(Map.of("FAKETIME", "@" + start.getEpochSecond(), "FAKETIME_FMT", "%s"));
  }

  /** The environment of a process whose wall clock is {@code lead} ahead. */
  public Map<String, String> aheadBy(Duration lead) {
    return wall(Map.of("FAKETIME", "+" + lead.toSeconds() + "s"));
  }

  /** The environment of a process whose clocks all run at {@code rate}; 1 is the true rate. */
  public Map<String, String> atRate(double rate) {
    // Without the fix the real clock has to reach a fake deadline, and no timed wait of a JVM ends.
    return preloaded(Map.of("FAKETIME", "+0 x" + rate, "FAKETIME_FORCE_MONOTONIC_FIX", "1"));
  }

  private Map<String, String> wall(Map<String, String> clock) {
    Map<String, String> environment = preloaded(clock);
    environment.put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    environment.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
    return environment;
  }

  private Map<String, String> preloaded(Map<String, String> clock) {
    Map<String, String> environment = new HashMap<>(clock);
    environment.put("LD_PRELOAD", library.toString());
    // A JVM ignores its class data if the jars seem to have other modification times.
    environment.put("NO_FAKE_STAT", "1");
    return environment;
  }

  /** Offsets a wall clock by {@code seconds}. */
  public static void set(Path file, long seconds) throws IOException {
    // Replaced whole: the library must not read half of it.
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    String text = (seconds < 0 ? "" : "+") + seconds + "\n";
    Files.writeString(fresh, text, StandardCharsets.US_ASCII);
    Files.move(fresh, file, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
  }

  /** Deletes the files that the library leaves behind when its process is killed. */
  public static void cleanUp(long pid) {
    for (String name : List.of("faketime_shm_" + pid, "sem.faketime_sem_" + pid)) {
      try {
        Files.deleteIfExists(SHARED_MEMORY.resolve(name));
      } catch (IOException e) {
        // Another user's files; they take only a few bytes of memory.
      }
    }
  }
}
