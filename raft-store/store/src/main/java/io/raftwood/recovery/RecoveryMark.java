package io.raftwood.recovery;

import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file that says that a recovery has begun to change a node's groups, and has not finished. A
 * group of which that node is the only voter looks healthy before its revision is raised.
 */
public record RecoveryMark(Path dataDirectory) {
  public boolean exists() {
    return Files.exists(file());
  }

  public void set() {
    try {
      DurableFiles.write(file(), new byte[0]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void clear() {
    try {
      Files.deleteIfExists(file());
      DurableFiles.sync(dataDirectory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path file() {
    return dataDirectory.resolve("recovering");
  }
}
