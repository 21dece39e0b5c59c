package io.raftwood.bench.torture.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "FAKETIME_TIMESTAMP_FILE", file.toString(),
        "FAKETIME_CACHE_DURATION", "1",
        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
        "FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  /** The environment of a process whose wall clock begins at {@code start}. */
  public Map<String, String> startingAt(Instant start) {
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "FAKETIME", "@" + start.getEpochSecond(),
        "FAKETIME_FMT", "%s",
        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
        "FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  /** The environment of a process whose clocks all run at {@code rate}; 1 is the true rate. */
  public Map<String, String> atRate(double rate) {
    return Map.of(
        "LD_PRELOAD",
        library.toString(),
        "FAKETIME",
        "+0 x" + rate,
        // Otherwise the real clock has to reach a fake deadline, and no timed wait of a JVM ends.
        "FAKETIME_FORCE_MONOTONIC_FIX",
        "1");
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
