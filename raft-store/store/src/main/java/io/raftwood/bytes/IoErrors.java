package io.raftwood.bytes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Map;

/** I/O errors in words. For the common ones, Java's message is only the path. */
public final class IoErrors {
  private static final Map<Class<? extends IOException>, String> REASONS =
      Map.of(
          NoSuchFileException.class, "no such file",
          AccessDeniedException.class, "permission denied",
          FileAlreadyExistsException.class, "a file of that name exists",
          NotDirectoryException.class, "not a directory",
          DirectoryNotEmptyException.class, "the directory is not empty");

  private IoErrors() {}

  /** The cause, for a message that names the path itself. */
  public static String reason(IOException e) {
    if (e instanceof NoSuchFileException missing && missing.getFile() != null) {
      Path parent = Path.of(missing.getFile()).getParent();
      if (parent != null && Files.notExists(parent)) {
        return "no such directory";
      }
    }
    String reason = e instanceof FileSystemException file ? file.getReason() : e.getMessage();
    return reason == null ? REASONS.getOrDefault(e.getClass(), "input/output error") : reason;
  }

  /** The path, if the error has one, and the cause. */
  public static String describe(Throwable e) {
    if (e instanceof UncheckedIOException) {
      return describe(e.getCause());
    }
    if (e instanceof FileSystemException file) {
      return file.getFile() + ": " + reason(file);
    }
    return e instanceof IOException other ? reason(other) : e.getMessage();
  }

  /** {@code path} and the cause, with the file that has failed if that is another. */
  public static String describe(Path path, Exception e) {
    boolean same = e instanceof FileSystemException file && path.toString().equals(file.getFile());
    return same ? describe(e) : path + ": " + describe(e);
  }
}
