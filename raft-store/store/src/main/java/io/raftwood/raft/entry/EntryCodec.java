package io.raftwood.raft.entry;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.RetryKey;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The codec of log entries, specified in {@code docs/internals/formats}. Pure functions;
 * thread-safe.
 *
 * <p>What {@link #encode} accepts, {@link #decode} accepts on every node: whatever could stop the
 * nodes is refused before it enters the log.
 */
public final class EntryCodec {
  /** The format of an entry for slot epoch 0. */
  public static final int FORMAT = 1;

  /** The format that has the slot epoch behind the stamp. */
  private static final int FORMAT_WITH_EPOCH = 2;

  /** Most commands of one entry. */
  public static final int COMMANDS_MAX = 512;

  /**
   * Latest stamp: far beyond any clock, small enough that adding a time to live never overflows.
   */
  public static final long STAMP_MILLIS_MAX = 1L << 53;

  private EntryCodec() {}

  /**
   * Packs commands of one slot epoch into one entry.
   *
   * @throws IllegalArgumentException when the stamp or the number of commands is out of range, or a
   *     kernel command (family 0) is not alone or has a key, or a bundle has one that is no retry
   *     key
   */
  public static Bytes encode(long stampMillis, List<Command> commands) {
    if (stampMillis < 0 || stampMillis > STAMP_MILLIS_MAX) {
      throw new IllegalArgumentException("stamp " + stampMillis + " is out of range");
    }
    if (commands.isEmpty() || commands.size() > COMMANDS_MAX) {
      throw new IllegalArgumentException(
          commands.size() + " commands, an entry has 1.." + COMMANDS_MAX);
    }
    int epoch = commands.get(0).slotEpoch();
    ByteWriter writer =
        epoch == 0
            ? new ByteWriter(encodedLength(commands)).u8(FORMAT).u64(stampMillis)
            : new ByteWriter(encodedLength(commands) + ByteWriter.varintLength(epoch))
                .u8(FORMAT_WITH_EPOCH)
                .u64(stampMillis)
                .varint(epoch);
    writer.varint(commands.size());
    for (Command command : commands) {
      if (breaksKernelRule(command, commands.size())) {
        throw new IllegalArgumentException(
            "a kernel command is alone and has no key, and a bundle has only a retry key");
      }
      writeCommand(writer, command);
    }
    return writer.toBytes();
  }

  /** Writes a command as it stands in an entry, and in a bundle. */
  static void writeCommand(ByteWriter writer, Command command) {
    writer.u8(command.family()).sized(command.idempotencyKey().orElse(Bytes.EMPTY));
    writer.sized(command.payload());
  }

  /** Number of bytes that {@code command} adds to an entry; what packing is bounded by. */
  public static int encodedLength(Command command) {
    return 1
        + ByteWriter.sizedLength(command.idempotencyKey().orElse(Bytes.EMPTY))
        + ByteWriter.sizedLength(command.payload());
  }

  /**
   * Unpacks an entry.
   *
   * @throws CorruptEntryException when {@code bytes} are not an entry of a known format; nothing
   *     else is ever thrown
   */
  public static Entry decode(Bytes bytes) {
    try {
      return read(new ByteReader(bytes));
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException(
          "entry of " + bytes.length() + " bytes: " + e.getMessage(), e);
    }
  }

  /** The kernel's command that the entry {@code bytes} is, without decoding any other entry. */
  public static Optional<KernelCommand> kernelCommand(Bytes bytes) {
    ByteReader reader = new ByteReader(bytes);
    try {
      boolean withEpoch = reader.u8() == FORMAT_WITH_EPOCH;
      reader.u64();
      if (withEpoch) {
        reader.varint();
      }
      return reader.varint() == 1 && reader.u8() == Family.KERNEL.id()
          ? Optional.of(KernelCommand.decode(decode(bytes).commands().get(0).payload()))
          : Optional.empty();
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException(
          "entry of " + bytes.length() + " bytes: " + e.getMessage(), e);
    }
  }

  /** The replicated time that the entry {@code bytes} leads to, unless that is later already. */
  public static long timeOf(Bytes bytes) {
    KernelCommand command = kernelCommand(bytes).orElse(null);
    ByteReader reader = new ByteReader(bytes);
    reader.u8();
    long stamp = reader.u64();
    if (command instanceof KernelCommand.StepTime step) {
      return Math.max(stamp, step.toMillis());
    }
    return command instanceof KernelCommand.Raise raise
        ? Math.max(stamp, raise.clockMillis())
        : stamp;
  }

  private static Entry read(ByteReader reader) {
    int format = reader.u8();
    if (format != FORMAT && format != FORMAT_WITH_EPOCH) {
      throw new CorruptEntryException(
          "entry format " + format + " is unknown; this version reads formats 1 and 2");
    }
    long stampMillis = reader.u64();
    if (stampMillis < 0 || stampMillis > STAMP_MILLIS_MAX) {
      throw new MalformedBytesException("stamp " + stampMillis + " is out of range");
    }
    int epoch = format == FORMAT ? 0 : reader.count(Integer.MAX_VALUE);
    int count = reader.count(COMMANDS_MAX);
    if (count == 0) {
      throw new MalformedBytesException("no commands");
    }
    Command[] commands = new Command[count];
    for (int i = 0; i < count; i++) {
      commands[i] = readCommand(reader).routedBy(epoch);
      if (breaksKernelRule(commands[i], count)) {
        throw new MalformedBytesException(
            "a kernel command beside others or with a key, or a bundle with a client's key");
      }
    }
    reader.expectEnd();
    return new Entry(stampMillis, Arrays.asList(commands));
  }

  /** Reads what {@link #writeCommand} wrote. */
  static Command readCommand(ByteReader reader) {
    int family = reader.u8();
    Bytes key = reader.raw(reader.count(ClientKey.BYTES));
    if (Command.isTooLong(key)) {
      throw new MalformedBytesException("idempotency key of " + key.length() + " bytes");
    }
    Bytes payload = reader.sized();
    return new Command(family, key.isEmpty() ? Optional.empty() : Optional.of(key), payload);
  }

  /**
   * A barrier promises that the entry's state is the state right there: nothing may share it. A
   * bundle's result is remembered only for a writer.
   */
  private static boolean breaksKernelRule(Command command, int commands) {
    Optional<Bytes> key = command.idempotencyKey();
    return command.family() == Family.KERNEL.id()
        ? commands != 1 || key.isPresent()
        : command.family() == Family.BUNDLE.id() && key.isPresent() && RetryKey.of(key).isEmpty();
  }

  private static int encodedLength(List<Command> commands) {
    long length = 1L + Long.BYTES + ByteWriter.varintLength(commands.size());
    for (Command command : commands) {
      length += encodedLength(command);
    }
    return Math.toIntExact(length);
  }
}
