package io.raftwood.membership.join;

import io.raftwood.bytes.IoErrors;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A small file of a data directory, which has no lines if it is missing. Methods throw {@link
 * DataDirectoryException}.
 */
public record LinesFile(Path path) {
  public List<String> read() {
    try {
      return Files.exists(path) ? Files.readAllLines(path) : List.of();
    } catch (IOException e) {
      throw new DataDirectoryException("cannot read " + IoErrors.describe(path, e), e);
    }
  }

  /** Replaces the lines, durably. */
  public void write(List<String> lines) {
    try {
      DurableFiles.write(path, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new DataDirectoryException("cannot write " + IoErrors.describe(path, e), e);
    }
  }
}
