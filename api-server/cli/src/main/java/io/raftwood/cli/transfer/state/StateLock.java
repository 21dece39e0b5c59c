package io.raftwood.cli.transfer.state;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Sha256;
import io.raftwood.cli.backup.PartialFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Keeps other imports away from a state file. The lock is on a file of its own, since a state file
 * is replaced at each step. The kernel releases it however the process ends. Not thread-safe.
 */
public final class StateLock implements AutoCloseable {
  private static final int DIGEST_BYTES = 8;

  private final Path file;
  private final Optional<FileChannel> channel;

  private StateLock(Path file, Optional<FileChannel> channel) {
    this.file = file;
    this.channel = channel;
  }

  /** A file beside {@code state} that only those use who have the same {@code subject}. */
  public static Path beside(Path state, String subject) {
    byte[] digest = Sha256.newDigest().digest(Bytes.utf8(subject).unsafeArray());
    return Path.of(state + "." + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES));
  }

  /** Locks {@code state}; empty if another import has. */
  public static Optional<StateLock> tryOn(Path state) {
    Path file = Path.of(state + ".lock");
    try {
      Optional<FileChannel> locked = PartialFile.tryOpen(file);
      if (locked.isPresent() && locked.get().size() > 0) {
        locked.get().close();
        return Optional.empty();
      }
      return locked.map(held -> new StateLock(file, Optional.of(held)));
    } catch (IOException e) {
      // A short import works in a read-only directory. A longer one fails at its first save.
      return Optional.of(new StateLock(file, Optional.empty()));
    }
  }

  @Override
  public void close() {
    if (channel.isEmpty()) {
      return;
    }
    try (FileChannel held = channel.get()) {
      Files.deleteIfExists(file);
      // Tells an import that has opened it already that the name may be another file's by now.
      held.write(ByteBuffer.allocate(1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
