package io.raftwood.cli.transfer.follow;

import io.raftwood.bytes.IoErrors;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.follow.changes.ChangeLog;
import io.raftwood.cli.transfer.follow.changes.GroupCheckpoints;
import io.raftwood.cli.transfer.redis.RedisInfo;
import io.raftwood.cli.transfer.redis.RedisSource;
import io.raftwood.redis.syntax.RespCodec;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One connection to Redis as its replica. Methods throw {@link IOException} if another attempt may
 * succeed, and otherwise {@link CommandFailedException}. Not thread-safe, but for {@link #close}.
 */
final class ReplicaLink implements AutoCloseable {
  private static final String OTHER_WAYS =
      ". Otherwise stop its writers, and import without --follow, or from an RDB file";
  private static final Pattern FULL = Pattern.compile("\\+FULLRESYNC (\\w+) (\\d{1,18})");
  private static final Pattern SIZE = Pattern.compile("\\$(?:(\\d{1,18})|EOF:(.{40}))");
  private static final Pattern BUSY = Pattern.compile("-(LOADING|BUSY|NOMASTERLINK) .*");
  private static final int LINE_BYTES_MAX = 4096;
  private static final int ACK_MILLIS = 500;

  /** As Redis' own {@code repl-timeout}. It sends a {@code PING} every ten seconds. */
  private static final int SILENCE_MILLIS = 60_000;

  private final RedisSource redis;
  private final byte[] buffer = new byte[1 << 20];
  private String history = "?";

  /** Takes over the connection {@code redis}. */
  ReplicaLink(RedisSource redis) {
    this.redis = redis;
  }

  /** The replication ID, to which offsets refer. */
  String history() {
    return history;
  }

  /** Writes a snapshot to {@code file}, and returns its offset. */
  long download(Path file, TransferProgress pace) throws IOException {
    requireMaster();
    Matcher full = expect(FULL, psync(-1));
    history = full.group(1);
    Matcher size = expect(SIZE, line());
    // A snapshot of unknown size ends with its mark, and nothing follows before an acknowledgement.
    String mark = size.group(2);
    long left = mark == null ? Long.parseLong(size.group(1)) : Long.MAX_VALUE;
    try (FileOutputStream out = new FileOutputStream(file.toFile())) {
      for (String tail = ""; left > 0 && !tail.equals(mark); ) {
        int count = read(0, (int) Math.min(left, buffer.length));
        out.write(buffer, 0, count);
        left -= count;
        if (mark != null) {
          int last = Math.min(count, mark.length());
          tail += new String(buffer, count - last, last, StandardCharsets.ISO_8859_1);
          tail = tail.substring(Math.max(0, tail.length() - mark.length()));
        }
        pace.passed("receiving the snapshot", 0, 0);
      }
      out.getFD().sync();
    }
    return Long.parseLong(full.group(2));
  }

  /**
   * Asks for the changes after {@code offset} of the history {@code known}. If the source has left
   * that history earlier, it asks for nothing, and returns where.
   */
  OptionalLong resume(String known, long offset) throws IOException {
    // A PSYNC that cannot be continued would make the source fork for a snapshot.
    RedisInfo info = requireMaster();
    if (info.divergenceFrom(known).orElse(offset) < offset) {
      return info.divergenceFrom(known);
    }
    Optional<String> obstacle = info.obstacleToResuming(known, offset);
    if (obstacle.isPresent()) {
      throw GroupCheckpoints.mustStartOver(redis.address() + " " + obstacle.get());
    }
    history = known;
    String[] reply = psync(offset + 1).split(" ", 2);
    if (!reply[0].equals("+CONTINUE")) {
      throw GroupCheckpoints.mustStartOver(
          redis.address() + " no longer has the changes after offset " + offset);
    }
    history = reply.length > 1 ? reply[1] : known;
    return OptionalLong.empty();
  }

  private RedisInfo requireMaster() throws IOException {
    RedisInfo info;
    try {
      info = new RedisInfo(redis);
    } catch (CommandFailedException e) {
      throw new IOException(e.getMessage(), e);
    }
    Optional<String> obstacle = info.obstacleToFollowing();
    if (obstacle.isPresent()) {
      throw redis.failure(obstacle.get() + OTHER_WAYS);
    }
    return info;
  }

  private String psync(long offset) throws IOException {
    // Valkey sends expiring fields only to a replica of this version. Redis refuses the option.
    send("REPLCONF", "version", "9.0.0");
    line();
    request("REPLCONF", "capa", "eof", "capa", "psync2");
    return request("PSYNC", history, offset);
  }

  private String request(Object... command) throws IOException {
    send(command);
    String reply = PrintableBytes.escaped(line());
    if (BUSY.matcher(reply).matches()) {
      throw new IOException(reply.substring(1));
    }
    if (!reply.startsWith("+")) {
      throw redis.failure(
          "forbids replication ("
              + reply.substring(1).strip()
              + "). Its user needs +psync +replconf"
              + OTHER_WAYS);
    }
    return reply;
  }

  /** Appends the changes to {@code log} until the connection fails. */
  void receive(ChangeLog log, BooleanSupplier shuttingDown) throws IOException {
    redis.socket().setSoTimeout(ACK_MILLIS);
    for (int silence = 0; silence < SILENCE_MILLIS; ) {
      // FAILOVER promotes the first replica that has acknowledged every byte, so one is held back.
      // SHUTDOWN waits for that byte; WAIT does not, since its GETACK follows the write.
      send("REPLCONF", "ACK", shuttingDown.getAsBoolean() ? log.end() : Math.max(0, log.end() - 1));
      try {
        appendArrived(log);
        silence = 0;
      } catch (SocketTimeoutException e) {
        silence += ACK_MILLIS;
      }
    }
    throw new IOException("it has been silent for a minute");
  }

  /** One sync covers all that has arrived, although a read over TLS returns only one record. */
  private void appendArrived(ChangeLog log) throws IOException {
    int count = read(0, buffer.length);
    try {
      while (count < buffer.length && redis.hasInput()) {
        count += read(count, buffer.length - count);
      }
    } finally {
      append(log, count);
    }
  }

  private void append(ChangeLog log, int count) {
    try {
      log.append(buffer, count);
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, "cannot store the changes: " + IoErrors.describe(e));
    }
  }

  private void send(Object... command) throws IOException {
    redis
        .socket()
        .getOutputStream()
        .write(RespCodec.encode(List.of(RespCodec.command(command))).unsafeArray());
  }

  private int read(int at, int most) throws IOException {
    int count = redis.socket().getInputStream().read(buffer, at, most);
    if (count < 0) {
      throw new IOException(redis.address() + " has closed the connection");
    }
    return count;
  }

  /** Skips the empty lines that Redis sends while it prepares a snapshot. */
  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    do {
      read(0, 1);
      if (buffer[0] != '\r' && buffer[0] != '\n') {
        line.append((char) (buffer[0] & 0xff));
      }
    } while (line.isEmpty() || buffer[0] != '\n' && line.length() < LINE_BYTES_MAX);
    return line.toString();
  }

  private Matcher expect(Pattern form, String line) {
    Matcher parts = form.matcher(line);
    if (!parts.matches()) {
      throw redis.failure("sends no snapshot, but " + PrintableBytes.escaped(line) + OTHER_WAYS);
    }
    return parts;
  }

  @Override
  public void close() {
    redis.close();
  }
}
