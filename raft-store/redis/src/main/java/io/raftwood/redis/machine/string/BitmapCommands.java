package io.raftwood.redis.machine.string;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.level.Feature;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntBinaryOperator;

/** Commands on the bits of a string. Bit 0 is the most significant one of the first byte. */
public final class BitmapCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.read("getbit", 3, BitmapCommands::getBit),
          CommandSpec.write("setbit", 4, BitmapCommands::setBit).with(CommandFlag.RETURNS_DATA),
          CommandSpec.read("bitcount", -2, BitmapCommands::bitCount),
          CommandSpec.read("bitpos", -3, BitmapCommands::bitPos),
          CommandSpec.of(new CommandSignature("bitop", -4, true, 2, -1, 1), BitmapCommands::bitOp),
          CommandSpec.write("bitfield", -2, BitfieldCommands::bitfield)
              .with(CommandFlag.RETURNS_DATA),
          CommandSpec.read("bitfield_ro", -2, BitfieldCommands::bitfieldReadOnly));

  /** Redis reads offsets up to 512 MiB, whatever the length of the string. */
  static final long READABLE_BITS = 1L << 32;

  static final long WRITABLE_BITS = (long) KvLimits.FIRST_VALUE_BYTES_MAX * Byte.SIZE;

  /** The bytes that are counted, searched or combined in one step of work. */
  private static final int BYTES_PER_STEP = 4;

  private BitmapCommands() {}

  /** Bits of a string; both ends are included. Empty if they are the wrong way round. */
  private record BitRange(long first, long last) {
    /** From indexes in units of {@code unitBits}; negative ones count from the end. */
    static BitRange of(FoundKey value, long start, long end, int unitBits) {
      long units = (long) value.length() * Byte.SIZE / unitBits;
      long first = Math.max(0, start < 0 ? units + start : start);
      long last = Math.min(units - 1, Math.max(0, end < 0 ? units + end : end));
      return first > last
          ? new BitRange(0, -1)
          : new BitRange(first * unitBits, (last + 1) * unitBits - 1);
    }

    int firstByte() {
      return (int) (first >> 3);
    }

    int lastByte() {
      return (int) (last >> 3);
    }

    /** The bits of the byte at {@code index} that are in the range. */
    int mask(int index) {
      int head = index == firstByte() ? 0xff >> (first & 7) : 0xff;
      return index == lastByte() ? head & (0xff00 >> ((last & 7) + 1)) : head;
    }
  }

  private static RedisReply getBit(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    long offset = offset(arguments.any(), READABLE_BITS);
    return bit(byteAt(context.found().keyInPlace(key), offset), offset);
  }

  private static RedisReply setBit(CommandContext context, Arguments arguments) {
    Bytes name = arguments.key();
    long offset = offset(arguments.any(), WRITABLE_BITS);
    long bit = RedisNumbers.whole(arguments.any()).orElse(-1);
    if (bit != 0 && bit != 1) {
      throw RedisSyntaxException.of("bit is not an integer or out of range");
    }
    StoredKey key = context.stored().keyInPlace(name);
    int index = (int) (offset / Byte.SIZE);
    int old = byteAt(key.found(), offset);
    int next = bit == 1 ? old | mask(offset) : old & ~mask(offset);
    boolean changes = next != old || index >= key.found().map(FoundKey::length).orElse(0);
    // Below that level, the key gets a new version in any case.
    if (changes || !Feature.NO_OP_SETBIT.isEnabledAt(context.level())) {
      key.overwrite(index, Bytes.of(next));
    }
    if (changes) {
      key.report(EventName.SETBIT);
    }
    return bit(old, offset);
  }

  /** {@code key [start end [BYTE | BIT]]}. Like Redis, it ignores the range of an absent key. */
  private static RedisReply bitCount(CommandContext context, Arguments arguments) {
    Optional<FoundKey> value = context.found().keyInPlace(arguments.key());
    if (value.isEmpty()) {
      return new RedisReply.Number(0);
    }
    BitRange range = countedRange(value.get(), arguments);
    Bytes part = examine(context, value.get(), range);
    ByteBuffer words = ByteBuffer.wrap(part.unsafeArray()).order(ByteOrder.nativeOrder());
    long count = 0;
    int at = 0;
    while (at < part.length()) {
      // Only the first and the last byte can have bits outside the range.
      if (at > 0 && at + Long.BYTES < part.length()) {
        count += Long.bitCount(words.getLong(at));
        at += Long.BYTES;
      } else {
        count += Integer.bitCount(part.at(at) & range.mask(range.firstByte() + at));
        at++;
      }
    }
    return new RedisReply.Number(count);
  }

  /** Charges for the bytes of {@code range}, and copies them. */
  private static Bytes examine(CommandContext context, FoundKey value, BitRange range) {
    int length = range.lastByte() - range.firstByte() + 1;
    context.account().steps(length / BYTES_PER_STEP);
    MemoryMeter.use(length);
    return value.value(range.firstByte(), range.lastByte() + 1);
  }

  private static BitRange countedRange(FoundKey value, Arguments arguments) {
    if (!arguments.hasNext()) {
      return BitRange.of(value, 0, -1, Byte.SIZE);
    }
    if (arguments.left() < 2 || arguments.left() > 3) {
      throw arguments.syntaxError();
    }
    long start = arguments.number();
    long end = arguments.number();
    return start < 0 && start > end
        ? new BitRange(0, -1)
        : BitRange.of(value, start, end, unitBits(arguments));
  }

  /** {@code key bit [start [end [BYTE | BIT]]]}. */
  private static RedisReply bitPos(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    long bit = arguments.number();
    if (bit != 0 && bit != 1) {
      throw RedisSyntaxException.of("The bit argument must be 1 or 0.");
    }
    Optional<FoundKey> value = context.found().keyInPlace(key);
    if (value.isEmpty()) {
      return new RedisReply.Number(-bit);
    }
    // Without an end, the string counts as followed by zeros.
    boolean padded = bit == 0 && arguments.left() < 2;
    BitRange range = searchedRange(value.get(), arguments);
    Bytes part = examine(context, value.get(), range);
    int inversion = bit == 0 ? 0xff : 0;
    for (int at = range.firstByte(); at <= range.lastByte(); at++) {
      int hits = (part.at(at - range.firstByte()) ^ inversion) & range.mask(at);
      if (hits != 0) {
        return new RedisReply.Number(
            (long) at * Byte.SIZE + Integer.numberOfLeadingZeros(hits << 24));
      }
    }
    return new RedisReply.Number(padded && range.last() >= 0 ? range.last() + 1 : -1);
  }

  private static BitRange searchedRange(FoundKey value, Arguments arguments) {
    if (arguments.left() > 3) {
      throw arguments.syntaxError();
    }
    long start = arguments.hasNext() ? arguments.number() : 0;
    if (!arguments.hasNext()) {
      return BitRange.of(value, start, -1, Byte.SIZE);
    }
    // Redis reports a wrong unit before a wrong end.
    Bytes end = arguments.any();
    int unitBits = unitBits(arguments);
    return BitRange.of(value, start, Arguments.number(end), unitBits);
  }

  private static int unitBits(Arguments arguments) {
    return switch (arguments.hasNext() ? arguments.option() : "byte") {
      case "byte" -> Byte.SIZE;
      case "bit" -> 1;
      default -> throw arguments.syntaxError();
    };
  }

  /** {@code AND | OR | XOR | NOT destination key ...}. It holds one source at a time. */
  private static RedisReply bitOp(CommandContext context, Arguments arguments) {
    String operation = arguments.option();
    IntBinaryOperator operator = operator(operation, arguments);
    Bytes destination = arguments.key();
    boolean and = operation.equals("and");
    byte[] result = new byte[0];
    int shortest = Integer.MAX_VALUE;
    for (Bytes key : arguments.keys()) {
      byte[] source =
          context.found().key(key).map(FoundKey::value).orElse(Bytes.EMPTY).unsafeArray();
      context.account().steps(source.length / BYTES_PER_STEP);
      if (source.length > result.length) {
        int filled = result.length;
        result = Arrays.copyOf(result, source.length);
        Arrays.fill(result, filled, result.length, (byte) (and ? 0xff : 0));
      }
      for (int at = 0; at < source.length; at++) {
        result[at] = (byte) operator.applyAsInt(result[at], source[at]);
      }
      shortest = Math.min(shortest, source.length);
    }
    if (and) {
      // Once at the end, or each short source would cost as much as the longest.
      Arrays.fill(result, shortest, result.length, (byte) 0);
    }
    context.execute(
        result.length == 0
            ? new RedisWrite.Delete(List.of(destination))
            : new RedisWrite.SetMany(
                List.of(new RedisWrite.Pair(destination, Bytes.wrap(result))), false));
    return new RedisReply.Number(result.length);
  }

  private static IntBinaryOperator operator(String operation, Arguments arguments) {
    if (operation.equals("not") && arguments.left() > 2) {
      throw RedisSyntaxException.of("BITOP NOT must be called with a single source key.");
    }
    return switch (operation) {
      case "and" -> (result, source) -> result & source;
      case "or" -> (result, source) -> result | source;
      case "xor" -> (result, source) -> result ^ source;
      case "not" -> (result, source) -> ~source;
      default -> throw arguments.syntaxError();
    };
  }

  private static long offset(Bytes argument, long end) {
    return requireOffset(RedisNumbers.whole(argument).orElse(-1), end);
  }

  /** {@code offset}, if it is from 0 to below {@code end}. */
  static long requireOffset(long offset, long end) {
    if (offset < 0 || offset >= end) {
      throw RedisSyntaxException.of("bit offset is not an integer or out of range");
    }
    return offset;
  }

  /** The byte that has the bit at {@code offset}. */
  private static int byteAt(Optional<FoundKey> key, long offset) {
    int index = (int) (offset / Byte.SIZE);
    return FoundKey.padded(key, index, index + 1)[0] & 0xff;
  }

  private static RedisReply bit(int itsByte, long offset) {
    return new RedisReply.Number((itsByte & mask(offset)) == 0 ? 0 : 1);
  }

  private static int mask(long offset) {
    return 0x80 >> (offset % Byte.SIZE);
  }
}
