package io.raftwood.bench.torture.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Slow or failing syncs with working writes, by a small preloaded library that reads a control file
 * before each sync.
 */
public final class SyncFaults {
  private final Path library;

  private SyncFaults(Path library) {
    this.library = library;
  }

  /**
   * Compiles the library into {@code directory}.
   *
   * @throws IOException if this machine cannot; the message says what it lacks
   */
  public static SyncFaults compile(Path directory) throws IOException {
    return new SyncFaults(SharedLibrary.compile("syncs", directory));
  }

  /**
   * The environment of a process whose syncs below {@code directory} follow the file {@code order}.
   */
  public Map<String, String> environment(Path directory, Path order) {
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "TORTURE_SYNC_BELOW", directory.toString(),
        "TORTURE_SYNC_ORDER", order.toString());
  }

  /** Lets all syncs fail from now on. */
  public static void fail(Path order) throws IOException {
    Files.writeString(order, "fail\n", StandardCharsets.US_ASCII);
  }

  /** Delays every sync from now on. */
  public static void slow(Path order, Duration delay) throws IOException {
    Files.writeString(order, delay.toMillis() + "\n", StandardCharsets.US_ASCII);
  }

  /** Lets syncs work normally again. */
  public static void heal(Path order) throws IOException {
    Files.deleteIfExists(order);
  }
}
