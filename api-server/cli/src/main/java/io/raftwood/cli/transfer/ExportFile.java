package io.raftwood.cli.transfer;

import io.raftwood.cli.backup.PartialFile;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The output of an export. A file is written under a temporary name and renamed when it is
 * complete. What an interrupted export has left is of another moment, and is overwritten. Not
 * thread-safe.
 */
final class ExportFile implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final OutputStream out;
  private final Optional<Destination> destination;
  private boolean done;

  private record Destination(Path file, FileChannel partial) {}

  private ExportFile(OutputStream out, Optional<Destination> destination) {
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    this.destination = destination;
  }

  /** Writes to {@code file}, which must not exist, or else to {@code stream}, which stays open. */
  static ExportFile to(Optional<Path> file, OutputStream stream) throws IOException {
    if (file.isEmpty()) {
      return new ExportFile(stream, Optional.empty());
    }
    if (Files.exists(file.get())) {
      throw new CommandFailedException(
          ExitCode.FAILED, file.get() + " already exists: choose another name");
    }
    FileChannel partial = PartialFile.open(PartialFile.of(file.get())).truncate(0);
    return new ExportFile(
        Channels.newOutputStream(partial), Optional.of(new Destination(file.get(), partial)));
  }

  static CommandFailedException cannotStartOver() {
    return new CommandFailedException(
        ExitCode.UNAVAILABLE,
        "the export is incomplete, and standard output cannot start over: run it again");
  }

  OutputStream stream() {
    return out;
  }

  /** Syncs and renames the file. */
  void done() throws IOException {
    out.flush();
    if (destination.isPresent()) {
      Path file = destination.get().file;
      destination.get().partial.force(true);
      Files.move(PartialFile.of(file), file, StandardCopyOption.ATOMIC_MOVE);
    }
    done = true;
  }

  /** Deletes a file that is not complete. */
  @Override
  public void close() throws IOException {
    if (destination.isEmpty()) {
      out.flush();
      return;
    }
    FileChannel partial = destination.get().partial;
    try (partial) {
      if (!done) {
        Files.deleteIfExists(PartialFile.of(destination.get().file));
      }
    }
  }
}
