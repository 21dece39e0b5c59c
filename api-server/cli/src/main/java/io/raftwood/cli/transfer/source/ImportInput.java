package io.raftwood.cli.transfer.source;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** The file or pipe that an import reads, which may be gzipped. Not thread-safe. */
public final class ImportInput implements AutoCloseable {
  private static final String STANDARD_INPUT = "-";
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int HEAD_BYTES = 8;
  private static final String GZIP = "\u001f\u008b";
  private static final String BACKUP = "raftwood";
  private static final Pattern RDB = Pattern.compile("REDIS|VALKEY");

  /** A command, a timestamp, or a line of the manifest. */
  private static final Pattern AOF = Pattern.compile("\\*\\d+\r\n\\$|#TS:|file \\S");

  private final String argument;

  /** Stays open, since Redis may put a newer file in its place. */
  private Optional<FileChannel> channel;

  private boolean repeatable;
  private PushbackInputStream content;

  public ImportInput(String argument, InputStream standardInput) throws IOException {
    this.argument = argument;
    if (path().filter(ImportInput::isAofDirectory).isPresent()) {
      throw appendOnly();
    }
    repeatable = path().filter(Files::isRegularFile).isPresent();
    channel = path().isPresent() ? Optional.of(FileChannel.open(path().get())) : Optional.empty();
    content = unpacked(channel.map(Channels::newInputStream).orElse(standardInput));
  }

  private static boolean isAofDirectory(Path path) {
    String[] manifests = path.toFile().list((directory, name) -> name.endsWith(".manifest"));
    return manifests != null && manifests.length > 0;
  }

  private static PushbackInputStream unpacked(InputStream raw) throws IOException {
    PushbackInputStream in =
        new PushbackInputStream(raw, HEAD_BYTES) {
          /** Otherwise gzip takes a pause between two members for the end, or seeks in a pipe. */
          @Override
          public int available() {
            return 1;
          }
        };
    return head(in).startsWith(GZIP)
        ? new PushbackInputStream(new GZIPInputStream(in, BUFFER_BYTES), HEAD_BYTES)
        : in;
  }

  private static String head(PushbackInputStream in) throws IOException {
    byte[] head = in.readNBytes(HEAD_BYTES);
    in.unread(head);
    return new String(head, StandardCharsets.ISO_8859_1);
  }

  public static String name(String argument) {
    return argument.equals(STANDARD_INPUT) ? "standard input" : argument;
  }

  public String name() {
    return name(argument);
  }

  public Optional<Path> path() {
    return argument.equals(STANDARD_INPUT) ? Optional.empty() : Optional.of(Path.of(argument));
  }

  /** Whether it begins like an RDB file. Refuses an append-only file. */
  public boolean isRdb() throws IOException {
    String head = head(content);
    if (AOF.matcher(head).lookingAt()) {
      throw appendOnly();
    }
    return RDB.matcher(head).lookingAt();
  }

  /** Whether it begins like a backup. */
  public boolean isBackup() throws IOException {
    return head(content).equals(BACKUP);
  }

  /** The size of the file, or 0 for a pipe. */
  public long size() throws IOException {
    return repeatable ? channel.orElseThrow().size() : 0;
  }

  /**
   * The content, of which nothing must have been read, for random access. A pipe or a gzipped file
   * is copied to a temporary file in {@code directory}, and then {@link #isRepeatable}.
   */
  public FileChannel seekable(Path directory) throws IOException {
    if (!repeatable || isGzipped()) {
      // On Unix this removes the name at once, so a crash leaves no file behind.
      FileChannel copy =
          FileChannel.open(
              Files.createTempFile(directory, "raftwood-", ".spool"),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
      try {
        content.transferTo(Channels.newOutputStream(copy));
      } finally {
        close();
        channel = Optional.of(copy);
      }
      repeatable = true;
      content = again();
    }
    return channel.orElseThrow();
  }

  private boolean isGzipped() throws IOException {
    ByteBuffer head = ByteBuffer.allocate(GZIP.length());
    channel.orElseThrow().read(head, 0);
    return GZIP.equals(new String(head.array(), StandardCharsets.ISO_8859_1));
  }

  public CommandFailedException appendOnly() {
    return new CommandFailedException(
        ExitCode.FAILED,
        name()
            + " is an append-only file (AOF) of Redis, or a part of one; nothing was imported."
            + " Load it with 'redis-server --appendonly yes', and get an RDB file with"
            + " 'redis-cli --rdb dump.rdb'");
  }

  public InputStream content() {
    return content;
  }

  public boolean isRepeatable() {
    return repeatable;
  }

  /** The content from its start, if that {@link #isRepeatable}. */
  public PushbackInputStream again() throws IOException {
    return unpacked(Channels.newInputStream(channel.orElseThrow().position(0)));
  }

  @Override
  public void close() throws IOException {
    if (channel.isPresent()) {
      channel.get().close();
    }
  }
}
