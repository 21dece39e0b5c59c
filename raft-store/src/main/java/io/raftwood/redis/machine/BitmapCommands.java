package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.machine.FoundKey;
import io.raftwood.kv.machine.StoredKey;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.syntax.Arguments;
import java.util.Arrays;
import java.util.List;

/** Commands on the bits of a string. Bit 0 is the most significant one of the first byte. */
final class BitmapCommands {
  static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.read("getbit", 3, BitmapCommands::getBit),
          CommandSpec.write("setbit", 4, BitmapCommands::setBit).with(CommandFlag.RETURNS_DATA));

  /** Redis reads offsets up to 512 MiB, whatever the length of the string. */
  private static final long READABLE_BITS = 1L << 32;

  private static final long WRITABLE_BITS = (long) KvLimits.FIRST_VALUE_BYTES_MAX * Byte.SIZE;

  private BitmapCommands() {}

  private static RedisReply getBit(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    long offset = offset(arguments.any(), READABLE_BITS);
    return bit(context.found().key(key).map(FoundKey::value).orElse(Bytes.EMPTY), offset);
  }

  private static RedisReply setBit(CommandContext context, Arguments arguments) {
    Bytes name = arguments.key();
    long offset = offset(arguments.any(), WRITABLE_BITS);
    long bit = RedisNumbers.whole(arguments.any()).orElse(-1);
    if (bit != 0 && bit != 1) {
      throw RedisSyntaxException.of("bit is not an integer or out of range");
    }
    StoredKey key = context.stored().key(name);
    Bytes old = key.found().map(FoundKey::value).orElse(Bytes.EMPTY);
    int index = (int) (offset / Byte.SIZE);
    byte[] value = Arrays.copyOf(old.unsafeArray(), Math.max(old.length(), index + 1));
    value[index] = (byte) (bit == 1 ? value[index] | mask(offset) : value[index] & ~mask(offset));
    key.write(Bytes.wrap(value), key.found().map(FoundKey::expiryMillis).orElse(0L));
    return bit(old, offset);
  }

  private static long offset(Bytes argument, long end) {
    long offset = RedisNumbers.whole(argument).orElse(-1);
    if (offset < 0 || offset >= end) {
      throw RedisSyntaxException.of("bit offset is not an integer or out of range");
    }
    return offset;
  }

  private static RedisReply bit(Bytes value, long offset) {
    long index = offset / Byte.SIZE;
    boolean set = index < value.length() && (value.at((int) index) & mask(offset)) != 0;
    return new RedisReply.Number(set ? 1 : 0);
  }

  private static int mask(long offset) {
    return 0x80 >> (offset % Byte.SIZE);
  }
}
