package io.raftwood.raft.entry;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The codec of bundles (several commands or queries as one), specified in {@code
 * docs/internals/formats}. The kernel takes them apart: no machine sees them. Pure functions;
 * thread-safe.
 */
public final class BundleCodec {

  /** The format of independent commands, of queries and of results. */
  public static final int FORMAT = 1;

  /** The format of commands that take effect all or none, and of their results if none has. */
  private static final int ATOMIC = 2;

  /** Most commands of one bundle. */
  public static final int COMMANDS_MAX = 512;

  /** Most queries of one bundle: they are evaluated one after another on a network thread. */
  public static final int QUERIES_MAX = 64;

  /** Once a bundle's replies reach this size, its remaining queries are not evaluated. */
  public static final int REPLIES_BYTES_MAX = 4 << 20;

  /** The maximum framing overhead of a command or a reply. */
  private static final int OVERHEAD_BYTES = 8;

  private BundleCodec() {}

  /**
   * The command that stands for all of {@code commands}.
   *
   * @throws IllegalArgumentException when there are not 1..{@link #COMMANDS_MAX}, or one of them is
   *     the kernel's own or a bundle
   */
  public static Command ofCommands(List<Command> commands) {
    return ofCommands(FORMAT, commands);
  }

  private static Command ofCommands(int format, List<Command> commands) {
    requireCount(commands.size(), COMMANDS_MAX);
    int bytes = OVERHEAD_BYTES;
    for (Command command : commands) {
      if (isClosed(command.family())) {
        throw new IllegalArgumentException("family " + command.family() + " in a bundle");
      }
      bytes += EntryCodec.encodedLength(command);
    }
    ByteWriter writer = new ByteWriter(bytes).u8(format).varint(commands.size());
    commands.forEach(command -> EntryCodec.writeCommand(writer, command));
    return Command.of(Family.BUNDLE.id(), writer.toBytes());
  }

  /** Like {@link #ofCommands}, but if one of them fails, the others are rolled back. */
  public static Command atomic(List<Command> commands) {
    return ofCommands(ATOMIC, commands);
  }

  /** Whether {@code command} is an {@link #atomic} bundle. */
  public static boolean isAtomic(Command command) {
    return command.family() == Family.BUNDLE.id() && hasAtomicFormat(command.payload());
  }

  private static boolean hasAtomicFormat(Bytes bytes) {
    return !bytes.isEmpty() && bytes.at(0) == ATOMIC;
  }

  /**
   * {@code command} for a cluster below feature level 10: with plain keys, and without a rollback.
   */
  public static Command withoutLevel10(Command command) {
    // A bundle with a key comes from a Redis connection, and need not be decoded.
    if (command.family() != Family.BUNDLE.id() || command.idempotencyKey().isPresent()) {
      return ClientKey.of(command.idempotencyKey())
          .map(key -> command.withKey(Optional.of(key.name())))
          .orElse(command);
    }
    List<Command> parts = commands(command.payload());
    List<Command> plain = parts.stream().map(BundleCodec::withoutLevel10).toList();
    return isAtomic(command) || !plain.equals(parts) ? ofCommands(plain) : command;
  }

  /**
   * The commands of a bundle out of the log.
   *
   * @throws CorruptEntryException when {@code payload} is not what {@link #ofCommands} makes
   */
  public static List<Command> commands(Bytes payload) {
    try {
      return read(payload, COMMANDS_MAX, EntryCodec::readCommand, Command::family);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("bundle: " + e.getMessage(), e);
    }
  }

  /**
   * The query that stands for all of {@code queries}.
   *
   * @throws IllegalArgumentException when there are not 1..{@link #QUERIES_MAX}
   */
  public static Query ofQueries(List<Query> queries) {
    requireCount(queries.size(), QUERIES_MAX);
    int bytes = OVERHEAD_BYTES;
    for (Query query : queries) {
      bytes += query.payload().length() + OVERHEAD_BYTES;
    }
    ByteWriter writer = new ByteWriter(bytes).u8(FORMAT).varint(queries.size());
    queries.forEach(query -> writer.u8(query.family()).sized(query.payload()));
    return new Query(Family.BUNDLE.id(), writer.toBytes());
  }

  /**
   * The queries of a bundle.
   *
   * @throws MalformedBytesException when {@code payload} is not what {@link #ofQueries} makes
   */
  public static List<Query> queries(Bytes payload) {
    if (hasAtomicFormat(payload)) {
      throw new MalformedBytesException("format " + ATOMIC + " is not for queries");
    }
    return read(
        payload, QUERIES_MAX, reader -> new Query(reader.u8(), reader.sized()), Query::family);
  }

  /** The result of a bundle: those of its parts, in order. */
  public static Bytes results(List<Bytes> results) {
    return results(FORMAT, results);
  }

  private static Bytes results(int format, List<Bytes> results) {
    int bytes = OVERHEAD_BYTES;
    for (Bytes result : results) {
      bytes += result.length() + OVERHEAD_BYTES;
    }
    ByteWriter writer = new ByteWriter(bytes).u8(format).varint(results.size());
    results.forEach(writer::sized);
    return writer.toBytes();
  }

  /** The result of an atomic bundle of {@code parts} commands, of which one has {@code failed}. */
  public static Bytes rolledBack(int parts, int failed, Bytes failure) {
    List<Bytes> results = new ArrayList<>(Collections.nCopies(parts, Committed.ROLLED_BACK));
    results.set(failed, failure);
    return results(ATOMIC, results);
  }

  /** Whether {@code result}, that of a bundle, is one of {@link #rolledBack}. */
  public static boolean isRolledBack(Bytes result) {
    return hasAtomicFormat(result);
  }

  /**
   * Decodes the results of a bundle's parts; the last ones may be missing.
   *
   * @param parts how many there are
   * @throws MalformedBytesException when {@code result} is not the result of such a bundle
   */
  public static List<Bytes> parts(Bytes result, int parts) {
    return read(result, parts, ByteReader::sized, part -> FORMAT);
  }

  /** Whether a family has no place in a bundle: the kernel's own, and bundles. */
  private static boolean isClosed(int family) {
    return family == Family.KERNEL.id() || family == Family.BUNDLE.id();
  }

  private static void requireCount(int count, int max) {
    if (count < 1 || count > max) {
      throw new IllegalArgumentException(count + " in a bundle of 1.." + max);
    }
  }

  private static <T> List<T> read(
      Bytes bytes, int max, Function<ByteReader, T> part, Function<T, Integer> family) {
    ByteReader reader = new ByteReader(bytes);
    int format = reader.u8();
    if (format != FORMAT && format != ATOMIC) {
      throw new MalformedBytesException("format " + format + " is unknown");
    }
    int count = reader.count(max);
    if (count == 0) {
      throw new MalformedBytesException("nothing in it");
    }
    List<T> parts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      T next = part.apply(reader);
      if (isClosed(family.apply(next))) {
        throw new MalformedBytesException("family " + family.apply(next) + " in a bundle");
      }
      parts.add(next);
    }
    reader.expectEnd();
    return parts;
  }
}
