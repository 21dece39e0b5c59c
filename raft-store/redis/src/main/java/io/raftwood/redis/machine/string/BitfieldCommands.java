package io.raftwood.redis.machine.string;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.level.LevelLimits;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.syntax.Arguments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** {@code BITFIELD}: integers of 1 to 64 bits at any bit offset of a string. */
final class BitfieldCommands {
  /** The work of parsing an operation, and of reading and writing its bits one by one. */
  private static final int STEPS_PER_OPERATION = 128;

  private BitfieldCommands() {}

  private enum Action {
    GET,
    SET,
    INCRBY
  }

  private enum Overflow {
    WRAP,
    SAT,
    FAIL
  }

  /** An integer within a string, most significant bit first. */
  private record Field(boolean signed, int bits, long offset) {
    long max() {
      return Long.MAX_VALUE >> (Long.SIZE - bits - (signed ? 0 : 1));
    }

    long min() {
      return signed ? ~max() : 0;
    }

    /** The string length that the field needs. */
    int endByte() {
      return (int) ((offset + bits + 7) >> 3);
    }

    int firstByte() {
      return (int) (offset >> 3);
    }

    /** Truncates {@code number} to the field's width. */
    long wrap(long number) {
      int unused = Long.SIZE - bits;
      return signed ? (number << unused) >> unused : number & max();
    }

    /** Reads the field from a {@code value} that begins at the byte {@code start} of its string. */
    long read(byte[] value, int start) {
      long number = 0;
      for (long at = offset; at < offset + bits; at++) {
        number = (number << 1) | (value[(int) (at >> 3) - start] >> (7 - (at & 7))) & 1;
      }
      return wrap(number);
    }

    void write(byte[] value, int start, long number) {
      for (long at = offset; at < offset + bits; at++) {
        int index = (int) (at >> 3) - start;
        int mask = 0x80 >> (at & 7);
        boolean set = ((number >> (offset + bits - 1 - at)) & 1) != 0;
        value[index] = (byte) (set ? value[index] | mask : value[index] & ~mask);
      }
    }
  }

  private record Operation(Action action, Field field, long operand, Overflow overflow) {
    boolean writes() {
      return action != Action.GET;
    }

    RedisReply run(byte[] value, int start) {
      long old = field.read(value, start);
      if (!writes()) {
        return new RedisReply.Number(old);
      }
      long base = action == Action.SET ? 0 : old;
      long result = field.wrap(base + operand);
      // A sum beyond 64 bits seems to fit, but lies on the wrong side of its base.
      boolean fits = result == base + operand && (result < base) == (operand < 0);
      if (!fits && overflow == Overflow.FAIL) {
        return RedisReply.NIL;
      }
      if (!fits && overflow == Overflow.SAT) {
        result = saturatesUpward() ? field.max() : field.min();
      }
      field.write(value, start, result);
      return new RedisReply.Number(action == Action.SET ? old : result);
    }

    /**
     * For {@code SET}, Redis takes a negative number as a huge one if the field is unsigned, or if
     * its distance from the maximum does not fit into 64 bits.
     */
    private boolean saturatesUpward() {
      return operand > 0
          || (action == Action.SET && (!field.signed() || field.max() - operand < 0));
    }
  }

  static RedisReply bitfield(CommandContext context, Arguments arguments) {
    Bytes name = arguments.key();
    List<Operation> operations = operations(context, arguments);
    int from = Integer.MAX_VALUE;
    int to = 0;
    for (Operation operation : operations) {
      if (operation.writes()) {
        Field field = operation.field();
        BitmapCommands.requireOffset(
            field.offset() + field.bits() - 1, BitmapCommands.WRITABLE_BITS);
        from = Math.min(from, field.firstByte());
        to = Math.max(to, field.endByte());
      }
    }
    StoredKey key = context.stored().keyInPlace(name);
    if (to == 0) {
      return read(operations, key.found());
    }
    // With a field's width around the written bytes, each field is within it or apart from those.
    int length = key.found().map(FoundKey::length).orElse(0);
    int start = Math.max(0, from - Long.BYTES);
    int end = to + Long.BYTES;
    MemoryMeter.useValue(end - start);
    if (LevelLimits.of(context.level()).chargesOnce()) {
      context.account().copied(2L * (end - start));
    }
    byte[] old = FoundKey.padded(key.found(), start, end);
    byte[] value = old.clone();
    List<RedisReply> replies = new ArrayList<>(operations.size());
    boolean changed = false;
    for (Operation operation : operations) {
      Field field = operation.field();
      if (field.firstByte() < start || field.endByte() > end) {
        replies.add(read(operation, key.found()));
      } else {
        changed |= runCounting(operation, value, start, to > length, replies);
      }
    }
    if (to > length || !Arrays.equals(old, value)) {
      key.overwrite(from, Bytes.wrap(value).slice(from - start, to - start));
    }
    if (changed) {
      key.report(EventName.SETBIT);
    }
    return new RedisReply.Array(replies);
  }

  /**
   * Adds the operation's reply, and returns whether it counts as a change. As in Redis, a write
   * does even if a later one undoes it, and not if it has failed.
   */
  private static boolean runCounting(
      Operation operation, byte[] value, int start, boolean grows, List<RedisReply> replies) {
    long before = operation.field().read(value, start);
    RedisReply reply = operation.run(value, start);
    replies.add(reply);
    boolean wrote = operation.writes() && !reply.equals(RedisReply.NIL);
    return wrote && (grows || operation.field().read(value, start) != before);
  }

  static RedisReply bitfieldReadOnly(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    List<Operation> operations = operations(context, arguments);
    if (operations.stream().anyMatch(Operation::writes)) {
      throw RedisSyntaxException.of("BITFIELD_RO only supports the GET subcommand");
    }
    return read(operations, context.found().keyInPlace(key));
  }

  private static RedisReply read(List<Operation> gets, Optional<FoundKey> key) {
    return new RedisReply.Array(gets.stream().map(get -> read(get, key)).toList());
  }

  private static RedisReply read(Operation get, Optional<FoundKey> key) {
    int start = get.field().firstByte();
    return get.run(FoundKey.padded(key, start, get.field().endByte()), start);
  }

  private static List<Operation> operations(CommandContext context, Arguments arguments) {
    List<Operation> operations = new ArrayList<>();
    Overflow overflow = Overflow.WRAP;
    while (arguments.hasNext()) {
      context.account().steps(STEPS_PER_OPERATION);
      switch (arguments.option()) {
        case "get" -> operations.add(operation(Action.GET, overflow, arguments));
        case "set" -> operations.add(operation(Action.SET, overflow, arguments));
        case "incrby" -> operations.add(operation(Action.INCRBY, overflow, arguments));
        case "overflow" -> overflow = overflow(arguments.option());
        default -> throw arguments.syntaxError();
      }
      if (operations.size() > RedisLimits.KEYS_MAX) {
        throw RedisSyntaxException.of(
            "BITFIELD has at most " + RedisLimits.KEYS_MAX + " operations");
      }
    }
    return operations;
  }

  private static Operation operation(Action action, Overflow overflow, Arguments arguments) {
    if (arguments.left() < (action == Action.GET ? 2 : 3)) {
      throw arguments.syntaxError();
    }
    Field field = field(arguments.any(), arguments.any());
    return new Operation(action, field, action == Action.GET ? 0 : arguments.number(), overflow);
  }

  private static Overflow overflow(String option) {
    return switch (option) {
      case "wrap" -> Overflow.WRAP;
      case "sat" -> Overflow.SAT;
      case "fail" -> Overflow.FAIL;
      default -> throw RedisSyntaxException.of("Invalid OVERFLOW type specified");
    };
  }

  /** From a type such as {@code i16}, and an offset in bits or, after {@code #}, in fields. */
  private static Field field(Bytes type, Bytes offset) {
    boolean signed = type.startsWith(Bytes.of('i'));
    long bits =
        signed || type.startsWith(Bytes.of('u')) ? RedisNumbers.whole(type.slice(1)).orElse(0) : 0;
    if (bits < 1 || bits > (signed ? Long.SIZE : Long.SIZE - 1)) {
      throw RedisSyntaxException.of(
          "Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.");
    }
    boolean inFields = offset.startsWith(Bytes.of('#'));
    long index = RedisNumbers.whole(inFields ? offset.slice(1) : offset).orElse(-1);
    long first =
        BitmapCommands.requireOffset(index, BitmapCommands.READABLE_BITS) * (inFields ? bits : 1);
    return new Field(
        signed, (int) bits, BitmapCommands.requireOffset(first, BitmapCommands.READABLE_BITS));
  }
}
