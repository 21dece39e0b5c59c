package io.raftwood.cli.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Where the bytes of a backup go. */
sealed interface BackupOutput extends Closeable {
  OutputStream stream();

  /** Takes back all but the first {@code size} bytes. */
  void truncate(long size) throws IOException;

  /** Called after the last byte. */
  void commit() throws IOException;

  /** Thrown when a pipe would have to take bytes back. */
  final class CannotRewindException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** Standard output. */
  record ToPipe(OutputStream stream) implements BackupOutput {
    @Override
    public void truncate(long size) throws IOException {
      throw new CannotRewindException();
    }

    @Override
    public void commit() throws IOException {
      stream.flush();
    }

    @Override
    public void close() {
      // The stream belongs to the caller.
    }
  }

  /** Reads a whole backup before it gets its name, and throws to discard it. */
  @FunctionalInterface
  interface Check {
    Check NONE = reader -> {};

    void run(BackupReader reader) throws IOException;
  }

  /** A file that has a temporary name until it is complete, synced and checked. */
  final class ToFile implements BackupOutput {
    private final Path file;
    private final Path partial;
    private final Check check;
    private final FileChannel out;

    ToFile(Path file, Check check) throws IOException {
      this.file = file;
      this.check = check;
      partial = PartialFile.of(file);
      out = PartialFile.open(partial).truncate(0);
      // SIGTERM and Ctrl-C end the process without closing this.
      partial.toFile().deleteOnExit();
    }

    @Override
    public OutputStream stream() {
      return Channels.newOutputStream(out);
    }

    @Override
    public void truncate(long size) throws IOException {
      out.truncate(size);
    }

    @Override
    public void commit() throws IOException {
      out.force(true);
      check.run(new BackupReader(file, out));
      Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
      try (FileChannel directory = FileChannel.open(file.toAbsolutePath().getParent())) {
        directory.force(true);
      }
    }

    @Override
    public void close() throws IOException {
      try (out) {
        Files.deleteIfExists(partial);
      }
    }
  }
}
