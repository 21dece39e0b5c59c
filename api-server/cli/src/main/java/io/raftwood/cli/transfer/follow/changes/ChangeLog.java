package io.raftwood.cli.transfer.follow.changes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The replication stream on disk, in segments that are named by their first offset. It keeps the
 * source's output buffer empty while the cluster is slow. One thread appends, and another reads.
 */
public final class ChangeLog {
  private static final long SEGMENT_BYTES = 8 << 20;
  private static final String SUFFIX = ".changes";

  private final Path directory;
  private final NavigableSet<Long> segments = new ConcurrentSkipListSet<>();
  private volatile long end;

  /** Opens the log in {@code directory}; a new one begins at the offset {@code start}. */
  public ChangeLog(Path directory, long start) throws IOException {
    this.directory = directory;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
      files.forEach(
          file -> segments.add(Long.valueOf(file.getFileName().toString().replace(SUFFIX, ""))));
    }
    end = segments.isEmpty() ? start : segments.last() + Files.size(file(segments.last()));
    if (end < start) {
      throw new IOException(file(segments.last()) + " is truncated");
    }
  }

  private Path file(long segment) {
    return directory.resolve(segment + SUFFIX);
  }

  /** The offset after the last byte that is synced. */
  public long end() {
    return end;
  }

  public void append(byte[] bytes, int count) throws IOException {
    if (segments.isEmpty() || end - segments.last() >= SEGMENT_BYTES) {
      Files.createFile(file(end));
      syncDirectory();
      segments.add(end);
    }
    try (FileChannel out = FileChannel.open(file(segments.last()), StandardOpenOption.APPEND)) {
      Channels.newOutputStream(out).write(bytes, 0, count);
      out.force(false);
      end = segments.last() + out.size();
    }
  }

  /** Deletes the segments that have nothing from {@code offset} on. */
  public void dropBefore(long offset) throws IOException {
    while (segments.headSet(offset, true).size() > 1) {
      Files.delete(file(segments.pollFirst()));
    }
  }

  /** Empties the log, which then goes on at {@code offset}. No thread may be appending. */
  public void restartAt(long offset) throws IOException {
    while (!segments.isEmpty()) {
      Files.delete(file(segments.pollLast()));
    }
    syncDirectory();
    end = offset;
  }

  private void syncDirectory() throws IOException {
    try (FileChannel parent = FileChannel.open(directory)) {
      parent.force(true);
    }
  }

  /** The bytes from {@code offset} to {@link #end}. The stream need not be closed. */
  InputStream from(long offset) {
    return new InputStream() {
      private long at = offset;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] into, int from, int most) throws IOException {
        if (at >= end) {
          return -1;
        }
        long segment = Objects.requireNonNullElse(segments.floor(at), at);
        try (FileChannel in = FileChannel.open(file(segment))) {
          int count =
              in.read(ByteBuffer.wrap(into, from, (int) Math.min(most, end - at)), at - segment);
          if (count < 0) {
            throw new IOException(file(segment) + " is truncated");
          }
          at += count;
          return count;
        }
      }
    };
  }
}
