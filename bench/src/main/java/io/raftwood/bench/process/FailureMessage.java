package io.raftwood.bench.process;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Map;

/**
 * What a failed command prints. For the common errors of files, Java's message is only the path.
 */
public final class FailureMessage {
  private static final Map<Class<? extends Exception>, String> CAUSES =
      Map.of(
          NoSuchFileException.class, ": no such file or directory",
          AccessDeniedException.class, ": permission denied",
          FileAlreadyExistsException.class, ": a file of that name exists");

  private FailureMessage() {}

  public static String of(Exception e) {
    return e.getMessage() + CAUSES.getOrDefault(e.getClass(), "");
  }
}
