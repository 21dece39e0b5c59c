package io.raftwood.server.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * A setting's text as the operator wrote it.
 *
 * @param text not yet parsed
 * @param origin where it was written, for people: {@code raftwood.yaml:12}
 */
record GivenValue(String text, String origin) {
  /** This value as a path, resolved against the directory of {@code file}. */
  GivenValue besides(Path file) {
    try {
      return text.isEmpty()
          ? this
          : new GivenValue(file.toAbsolutePath().resolveSibling(text).toString(), origin);
    } catch (InvalidPathException e) {
      return this; // The setting refuses it, and says why.
    }
  }
}
