package io.raftwood.redis.rdb;

import io.raftwood.bytes.IoErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Bytes that are needed again later: in memory while they are few, then in a temporary file.
 * Methods throw {@link UncheckedIOException}. Not thread-safe.
 */
public final class Spool extends OutputStream {
  private static final int MEMORY_BYTES = 1 << 20;
  private static final int PART_BYTES = 64 << 10;

  private final Optional<Path> directory;
  private Optional<FileChannel> file = Optional.empty();
  private long fileBytes;

  /** What follows the bytes of the file. */
  private ByteBuffer tail = ByteBuffer.allocate(0);

  /** Without a {@code directory} all stays in memory, and the caller must bound it. */
  public Spool(Optional<Path> directory) {
    this.directory = directory;
  }

  public long size() {
    return fileBytes + tail.position();
  }

  @Override
  public void write(int value) {
    reserve(1).put((byte) value);
  }

  @Override
  public void write(byte[] bytes, int from, int count) {
    for (int done = 0; done < count; done += PART_BYTES) {
      int part = Math.min(PART_BYTES, count - done);
      reserve(part).put(bytes, from + done, part);
    }
  }

  private ByteBuffer reserve(int count) {
    if (directory.isPresent() && tail.position() + count > MEMORY_BYTES) {
      spill(directory.get());
    }
    if (tail.remaining() < count) {
      tail = ByteBuffer.allocate(tail.capacity() / 2 * 3 + count + 256).put(tail.flip());
    }
    return tail;
  }

  private void spill(Path into) {
    try {
      if (file.isEmpty()) {
        // On Unix this removes the name at once, so a crash leaves no file behind.
        Path name = Files.createTempFile(into, "raftwood-", ".spool");
        file =
            Optional.of(
                FileChannel.open(
                    name,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE));
      }
      tail.flip();
      while (tail.hasRemaining()) {
        fileBytes += file.get().write(tail, fileBytes);
      }
      tail.clear();
    } catch (IOException e) {
      throw new UncheckedIOException(
          new IOException("a temporary file in " + into + ": " + IoErrors.reason(e), e));
    }
  }

  /** Replaces eight bytes, which were written by one call, by a big-endian number. */
  void overwrite(long offset, long number) {
    if (offset >= fileBytes) {
      tail.putLong((int) (offset - fileBytes), number);
      return;
    }
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).putLong(0, number);
    try {
      while (bytes.hasRemaining()) {
        file.orElseThrow().write(bytes, offset + bytes.position());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The bytes from {@code start} on. */
  public InputStream stream(long start) {
    return new InputStream() {
      private long offset = start;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] into, int from, int most) throws IOException {
        if (offset == size()) {
          return -1;
        }
        int count = (int) Math.min(most, size() - offset);
        if (offset < fileBytes) {
          count = file.orElseThrow().read(ByteBuffer.wrap(into, from, count), offset);
        } else {
          tail.get((int) (offset - fileBytes), into, from, count);
        }
        offset += count;
        return count;
      }
    };
  }

  /** The {@code count} bytes from {@code start} on. */
  RdbInput input(long start, long count) {
    InputStream stream = stream(start);
    return new RdbInput(
        (into, most) -> {
          try {
            return stream.read(into, 0, most);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        count,
        length -> {});
  }

  /** Writes all to {@code out}, and is then empty. */
  void moveTo(RdbOutput out) {
    RdbInput in = input(0, size());
    while (in.remaining() > 0) {
      out.raw(in.bytes(Math.min(PART_BYTES, in.remaining()), PART_BYTES).orElseThrow());
    }
    close();
  }

  /** Empties the spool, which can then be used again. */
  @Override
  public void close() {
    tail.clear();
    fileBytes = 0;
    try {
      if (file.isPresent()) {
        file.get().close();
      }
      file = Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
