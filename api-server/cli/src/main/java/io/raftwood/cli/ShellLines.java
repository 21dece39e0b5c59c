package io.raftwood.cli;

import java.io.IOException;
import java.util.Optional;

/** The input of {@code kv shell}: a terminal or a pipe. */
interface ShellLines extends AutoCloseable {
  /** The next line; empty at the end. */
  Optional<String> next() throws IOException;

  @Override
  void close() throws IOException;
}
