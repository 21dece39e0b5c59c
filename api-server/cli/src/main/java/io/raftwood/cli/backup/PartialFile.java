package io.raftwood.cli.backup;

import io.raftwood.storage.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * The file of a backup or export until it is complete. Its writer locks it, and the kernel releases
 * that lock however the process ends. So does closing any other channel of the process to the file.
 */
public final class PartialFile {
  static final String SUFFIX = ".partial";

  private PartialFile() {}

  /** Whether a file has a writer. */
  enum Use {
    WRITTEN,
    ABANDONED,
    UNKNOWN
  }

  public static Path of(Path file) {
    return file.resolveSibling(file.getFileName() + SUFFIX);
  }

  /** Opens or creates {@code partial}, and locks it. Rename or delete it before closing it. */
  public static FileChannel open(Path partial) throws IOException {
    return tryOpen(partial)
        .orElseThrow(() -> new IOException("another command is writing " + partial));
  }

  /** Like {@link #open}; empty if another command has the lock. */
  public static Optional<FileChannel> tryOpen(Path partial) throws IOException {
    FileChannel channel =
        PrivateFiles.open(partial, StandardOpenOption.READ, StandardOpenOption.WRITE);
    // If the name is gone, this may be the file that the lock's last holder has just completed.
    if (lock(channel, false) == Use.WRITTEN || Files.notExists(partial)) {
      channel.close();
      return Optional.empty();
    }
    return Optional.of(channel);
  }

  static Use useOf(Path partial) {
    try (FileChannel channel = FileChannel.open(partial)) {
      // A writer locks its file just after creating it, and before the first byte.
      return channel.size() == 0 ? Use.UNKNOWN : lock(channel, true);
    } catch (IOException e) {
      return Use.UNKNOWN;
    }
  }

  private static Use lock(FileChannel channel, boolean shared) {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, shared) == null ? Use.WRITTEN : Use.ABANDONED;
    } catch (OverlappingFileLockException e) {
      return Use.WRITTEN;
    } catch (IOException e) {
      // A file system without locks must still take backups.
      return Use.UNKNOWN;
    }
  }
}
