package io.raftwood.storage;

import io.raftwood.bytes.IoErrors;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Files and directories that only their owner can read, whatever the umask. */
public final class PrivateFiles {
  private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
  private static final Set<PosixFilePermission> DIRECTORY =
      PosixFilePermissions.fromString("rwx------");

  private PrivateFiles() {}

  /** Opens {@code file}, and creates it if it is missing. */
  public static FileChannel open(Path file, StandardOpenOption... options) throws IOException {
    return FileChannel.open(
        file,
        EnumSet.of(StandardOpenOption.CREATE, options),
        PosixFilePermissions.asFileAttribute(FILE));
  }

  /** Makes {@code text} the content of {@code file}. Neither atomic nor durable. */
  public static void write(Path file, String text) throws IOException {
    open(file, StandardOpenOption.WRITE).close();
    Files.writeString(file, text);
  }

  /** Creates {@code directory}, or closes the existing one to others. */
  public static void directory(Path directory) throws IOException {
    Files.createDirectories(directory);
    try {
      Files.setPosixFilePermissions(directory, DIRECTORY);
    } catch (IOException e) {
      // Its owner is another user, who has chosen to share it with this one.
      LoggerFactory.getLogger(PrivateFiles.class)
          .warn("cannot restrict the access to {}", IoErrors.describe(directory, e));
    }
  }
}
