package io.raftwood.cli.transfer.follow.changes;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * The files of {@code import --follow}. Its lock admits one process, which another can ask to
 * finish.
 */
public final class FollowDirectory implements AutoCloseable {
  private static final String LOCK = "lock";
  private static final String FINISH = "finish";

  private final Path path;
  private final FileChannel lock;
  private boolean locked;

  /** Creates the directory for its owner alone, since it holds the source's data. */
  public FollowDirectory(Path path) throws IOException {
    this.path = path;
    Files.createDirectories(
        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    lock =
        FileChannel.open(
            path.resolve(LOCK),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
  }

  public Path path() {
    return path;
  }

  public Path state() {
    return path.resolve("state");
  }

  public Path snapshot() {
    return path.resolve("snapshot.rdb");
  }

  /** Takes the lock if it is free. A request to finish was for the previous holder. */
  public boolean tryLock() throws IOException {
    try {
      locked = lock.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
    if (locked) {
      Files.deleteIfExists(path.resolve(FINISH));
    }
    return locked;
  }

  public void askToFinish() throws IOException {
    Files.write(path.resolve(FINISH), new byte[0]);
  }

  public boolean isAskedToFinish() {
    return Files.exists(path.resolve(FINISH));
  }

  public void declineToFinish() throws IOException {
    Files.deleteIfExists(path.resolve(FINISH));
  }

  /**
   * Tells the process that has asked to finish how following has ended, in one line. That process
   * has the lock file open, and so can read it even after the directory is gone.
   */
  public void setReport(String report) throws IOException {
    lock.write(StandardCharsets.UTF_8.encode(report + "\n"), lock.size());
  }

  public void clearReport() throws IOException {
    lock.truncate(0);
  }

  /** The last complete report. */
  public Optional<String> report() throws IOException {
    byte[] all = Channels.newInputStream(lock.position(0)).readAllBytes();
    String text = new String(all, StandardCharsets.UTF_8);
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().reduce((earlier, later) -> later);
  }

  /** Deletes all but the lock and a request to finish; the state goes last. */
  public void clear() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
      for (Path file : files) {
        if (!file.endsWith(LOCK) && !file.endsWith(FINISH) && !file.equals(state())) {
          Files.delete(file);
        }
      }
    }
    Files.deleteIfExists(state());
  }

  /** Removes the directory, unless there is something to resume. */
  @Override
  public void close() throws IOException {
    try (lock) {
      if (locked && Files.exists(path) && !Files.exists(state())) {
        clear();
        Files.deleteIfExists(path.resolve(FINISH));
        Files.delete(path.resolve(LOCK));
        Files.delete(path);
      }
    }
  }
}
