package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.source.ImportInput;
import io.raftwood.redis.rdb.RdbKey;
import io.raftwood.redis.rdb.RdbReader;
import io.raftwood.redis.rdb.Spool;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.ZipException;

/**
 * An RDB file that has been read once to its checksum, so that nothing of a damaged one is
 * imported. Methods throw {@link CommandFailedException}. Not thread-safe.
 */
public final class RdbFile implements AutoCloseable {
  /** Higher numbers are counted as this one, so that no file can fill the memory with counts. */
  private static final int DATABASE_MAX = 100_000;

  private final ImportInput input;

  private final Path spoolDirectory;

  /** The content of a pipe, which cannot be read twice. */
  private final Spool copy;

  private final SortedMap<Integer, Long> databases = new TreeMap<>();

  /** The databases of the keys that {@link #open} has read. */
  private final Set<Integer> passed = new HashSet<>();

  /** Redis writes one database after the other, so one reader usually serves them all. */
  private Optional<RdbReader> open = Optional.empty();

  private long checksum;
  private List<Bytes> libraries = List.of();
  private boolean lacksLibraries;

  public RdbFile(ImportInput input, Path spoolDirectory) {
    this.input = input;
    this.spoolDirectory = spoolDirectory;
    this.copy = new Spool(Optional.of(spoolDirectory));
  }

  /** Reads the whole file, and counts its keys. */
  public void check(TransferProgress pace) throws IOException {
    if (!input.isRepeatable()) {
      copy(input.content());
    }
    read(
        reader -> {
          Optional<RdbKey> key = reader.next();
          if (reader.isPartOfAof()) {
            throw input.appendOnly();
          }
          for (; key.isPresent(); key = reader.next()) {
            databases.merge(Math.min(DATABASE_MAX, key.get().database()), 1L, Long::sum);
            pace.passed("checking the file", 0, 0);
          }
          checksum = reader.checksum();
          libraries = reader.libraries();
          lacksLibraries = reader.lacksLibraries();
        },
        "nothing was imported");
    rewind();
  }

  private void copy(InputStream in) throws IOException {
    try {
      in.transferTo(copy);
    } catch (EOFException | ZipException e) {
      throw unreadable(copy.size(), e.getMessage(), "nothing was imported");
    }
  }

  /** Gives each key of {@code database} to {@code action}, which may read its value. */
  void forEachKey(int database, BiConsumer<RdbKey, RdbReader> action) {
    if (passed.contains(database)) {
      rewind();
    }
    read(
        reader -> {
          for (long left = databases.getOrDefault(database, 0L); left > 0; ) {
            RdbKey key =
                reader.next().orElseThrow(() -> new MalformedBytesException("keys are missing"));
            passed.add(Math.min(DATABASE_MAX, key.database()));
            if (key.database() == database) {
              action.accept(key, reader);
              left--;
            }
          }
        },
        "it has changed since it was checked");
  }

  private void read(Consumer<RdbReader> task, String outcome) {
    try {
      if (open.isEmpty()) {
        open = Optional.of(new RdbReader(fromStart(), spoolDirectory));
      }
      task.accept(open.get());
    } catch (MalformedBytesException | IOException e) {
      throw unreadable(open.map(RdbReader::offset).orElse(0L), e.getMessage(), outcome);
    }
  }

  private void rewind() {
    open.ifPresent(RdbReader::close);
    open = Optional.empty();
    passed.clear();
  }

  private InputStream fromStart() throws IOException {
    return input.isRepeatable() ? input.again() : copy.stream(0);
  }

  private CommandFailedException unreadable(long offset, String why, String outcome) {
    return new CommandFailedException(
        ExitCode.FAILED,
        "%s cannot be read as RDB at offset %s: %s; %s"
            .formatted(input.name(), offset, why, outcome));
  }

  /** The number of keys in each database that has some. */
  public SortedMap<Integer, Long> databases() {
    return databases;
  }

  /** Tells this file from others, whatever its name or compression. */
  String identity() {
    return "RDB " + Long.toHexString(checksum);
  }

  /** The texts of its libraries; tells {@code warn} if it leaves some out. */
  public List<Bytes> libraries(Consumer<String> warn) {
    if (lacksLibraries) {
      warn.accept("some libraries are not imported: one exceeds 1 MiB, or all together 8 MiB");
    }
    return libraries;
  }

  @Override
  public void close() {
    rewind();
    copy.close();
  }
}
