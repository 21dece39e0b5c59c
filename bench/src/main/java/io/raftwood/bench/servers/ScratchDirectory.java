package io.raftwood.bench.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A new directory for servers to measure; deleted with all that is in it at the end, also when this
 * program is ended from outside: there may be gigabytes in it.
 */
public final class ScratchDirectory implements AutoCloseable {
  private final Path path;
  private final EndWithProgram end = new EndWithProgram(this::deleteQuietly);

  private ScratchDirectory(Path path) {
    this.path = path;
  }

  /** Makes one in {@code parent}, or else among temporary files. */
  public static ScratchDirectory in(Optional<Path> parent) throws IOException {
    String prefix = "raftwood-bench";
    return new ScratchDirectory(
        parent.isPresent()
            ? Files.createTempDirectory(Files.createDirectories(parent.get()), prefix)
            : Files.createTempDirectory(prefix));
  }

  public Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    delete();
    end.close();
  }

  private void delete() throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  private void deleteQuietly() {
    try {
      delete();
    } catch (IOException | UncheckedIOException e) {
      // The program ends, and there is nobody left to tell.
    }
  }
}
