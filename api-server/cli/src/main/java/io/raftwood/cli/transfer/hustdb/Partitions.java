package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Groups entries by their record in linear time and bounded memory, as a hash join does. A
 * partition that is too large for memory is partitioned again. Methods throw {@link
 * UncheckedIOException}.
 */
final class Partitions implements AutoCloseable {
  private static final int BITS = 6;
  private static final int COUNT = 1 << BITS;

  private final Path directory;
  private final long bytesMax;
  private final int shift;
  private final EntryFile[] files = new EntryFile[COUNT];

  /** Keeps its files in {@code directory}, which it empties first and deletes at the end. */
  Partitions(Path directory) {
    this(directory, 16 << 20, 0);
  }

  /** Loads at most {@code bytesMax} at a time, unless one record's entries are larger. */
  Partitions(Path directory, long bytesMax, int shift) {
    this.directory = directory;
    this.bytesMax = bytesMax;
    this.shift = shift;
    close();
    try {
      PrivateFiles.directory(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Thread-safe. */
  void add(Entry entry) {
    CRC32C hash = new CRC32C();
    hash.update(entry.id().table().unsafeArray());
    hash.update(entry.id().name().unsafeArray());
    int number = (int) (hash.getValue() >> shift) & (COUNT - 1);
    Bytes encoded = entry.encode();
    synchronized (files) {
      if (files[number] == null) {
        files[number] = new EntryFile(file(number));
      }
      files[number].add(encoded);
    }
  }

  private Path file(int number) {
    return directory.resolve(Integer.toString(number));
  }

  /**
   * Gives {@code each} the entries of one record at a time, in the order in which they were added.
   */
  void drain(Consumer<List<Entry>> each) {
    closeFiles();
    try {
      for (int number = 0; number < COUNT; number++) {
        if (files[number] != null) {
          drain(file(number), each);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void drain(Path file, Consumer<List<Entry>> each) throws IOException {
    if (Files.size(file) > bytesMax && shift + BITS < Integer.SIZE) {
      try (Partitions finer = new Partitions(directory.resolve("finer"), bytesMax, shift + BITS)) {
        EntryFile.read(file, finer::add);
        Files.delete(file);
        finer.drain(each);
      }
    } else {
      Map<RecordId, List<Entry>> records = new HashMap<>();
      EntryFile.read(
          file, entry -> records.computeIfAbsent(entry.id(), _ -> new ArrayList<>(3)).add(entry));
      Files.delete(file);
      records.values().forEach(each);
    }
  }

  private void closeFiles() {
    Stream.of(files).filter(Objects::nonNull).forEach(EntryFile::close);
  }

  @Override
  public void close() {
    try {
      closeFiles();
      DurableFiles.deleteTree(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
