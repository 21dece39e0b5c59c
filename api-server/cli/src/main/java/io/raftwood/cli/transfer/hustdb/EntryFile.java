package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.PrivateFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A file of entries that is being written: each is a u32 length and its bytes. Methods throw {@link
 * UncheckedIOException}. Not thread-safe.
 */
final class EntryFile implements AutoCloseable {
  private static final int BUFFER_BYTES = 32 << 10;

  private final FileChannel channel;
  private final DataOutputStream out;

  /** Appends to {@code path}, which is created if need be. */
  EntryFile(Path path) {
    try {
      channel = PrivateFiles.open(path, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    out =
        new DataOutputStream(
            new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES));
  }

  void add(Entry entry) {
    add(entry.encode());
  }

  void add(Bytes encoded) {
    try {
      out.writeInt(encoded.length());
      out.write(encoded.unsafeArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void sync() {
    try {
      out.flush();
      channel.force(false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      out.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads {@code path} up to its last whole entry: a crash may have torn what was not synced. */
  static void read(Path path, Consumer<Entry> each) {
    try (var in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES))) {
      for (long left = Files.size(path) - Integer.BYTES; left >= 0; ) {
        int length = in.readInt();
        if (length <= 0 || length > left) {
          return;
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        each.accept(Entry.decode(Bytes.wrap(bytes)));
        left -= Integer.BYTES + length;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Like {@link #read}, but gives adjacent entries of one record together. */
  static void readRecords(Path path, Consumer<List<Entry>> each) {
    List<Entry> same = new ArrayList<>();
    read(
        path,
        entry -> {
          if (!same.isEmpty() && !same.getFirst().id().equals(entry.id())) {
            each.accept(List.copyOf(same));
            same.clear();
          }
          same.add(entry);
        });
    if (!same.isEmpty()) {
      each.accept(same);
    }
  }
}
