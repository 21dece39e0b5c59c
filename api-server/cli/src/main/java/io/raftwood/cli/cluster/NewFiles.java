package io.raftwood.cli.cluster;

import static java.nio.file.attribute.PosixFilePermissions.asFileAttribute;
import static java.nio.file.attribute.PosixFilePermissions.fromString;

import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.tls.IssuedCertificate;
import io.raftwood.tls.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** A batch of files that is written only after all of its contents are known. */
final class NewFiles {
  private static final String OWNER_ALONE = "rw-------";
  private static final String ALL_READ = "rw-r--r--";

  private final Map<Path, Content> contents = new LinkedHashMap<>();
  private final Set<Path> kept = new HashSet<>();

  private record Content(String text, String permissions) {}

  /** Adds a world-readable file. */
  void add(Path file, String text) {
    contents.put(file, new Content(text, ALL_READ));
  }

  /** Adds the key before the certificate; a running node reloads only once both are there. */
  void add(Path key, Path certificate, IssuedCertificate issued) {
    contents.put(key, new Content(PemFile.text(issued.key()), OWNER_ALONE));
    add(certificate, PemFile.text(issued.certificate()));
  }

  /** Backs up {@code file} as {@code file.old} when writing, replacing an earlier backup. */
  void keepOld(Path file) {
    kept.add(file);
  }

  /**
   * Refuses to write over {@code file}.
   *
   * @throws CommandFailedException when it is there
   */
  static void requireAbsent(Path file) {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new CommandFailedException(
          ExitCode.FAILED, file + " already exists; nothing was written (--force overwrites it)");
    }
  }

  /**
   * Creates {@code directory}, accessible to its owner only, unless it exists.
   *
   * @throws CommandFailedException when it cannot be made
   */
  static void requireDirectory(Path directory) {
    try {
      Files.createDirectories(directory, asFileAttribute(fromString("rwx------")));
    } catch (IOException e) {
      throw failed(directory, e);
    }
  }

  private static CommandFailedException failed(Path file, IOException e) {
    return new CommandFailedException(
        ExitCode.FAILED, "cannot write " + file + ": " + IoErrors.reason(e));
  }

  /**
   * Writes all files, replacing each one atomically.
   *
   * @throws CommandFailedException when one cannot be written
   */
  void write() {
    contents.forEach((file, content) -> {
      try {
        if (kept.contains(file)) {
          keep(file);
        }
        write(file, content);
      } catch (IOException e) {
        throw failed(file, e);
      }
    });
  }

  /** The backup inherits the file's permissions, so a key stays private. */
  private static void keep(Path file) throws IOException {
    Path old = file.resolveSibling(file.getFileName() + ".old");
    Files.copy(file, old, StandardCopyOption.REPLACE_EXISTING);
  }

  private static void write(Path file, Content content) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    Files.createDirectories(directory, asFileAttribute(fromString("rwx------")));
    Path part = directory.resolve(file.getFileName() + ".part");
    Files.deleteIfExists(part);
    // Sets the permissions before a private key is written.
    Files.createFile(part, asFileAttribute(fromString(content.permissions())));
    Files.writeString(part, content.text());
    Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
