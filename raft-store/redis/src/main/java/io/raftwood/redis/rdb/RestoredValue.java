package io.raftwood.redis.rdb;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.LevelLimits;
import io.raftwood.redis.RedisReply;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What the log has in place of the payload of a {@code RESTORE}: a type and its elements, specified
 * in {@code docs/internals/formats}. Reading throws {@link MalformedBytesException}.
 */
public record RestoredValue(Bytes bytes) {
  public static final RedisReply.Error BAD_FORMAT = RedisReply.Error.of("Bad data format");
  public static final RedisReply.Error TOO_LARGE =
      RedisReply.Error.of(
          "the value is too large for RESTORE, nothing was done: copy it with 'raftwood import'");

  static final int BYTES_MAX = KvLimits.VALUE_BYTES_MAX;
  static final int ELEMENTS_MAX = LevelLimits.RELEASE_1_1.elementsWritten();

  private static final int STRING = 0;

  static void begin(ByteWriter out, Optional<ObjectType> type) {
    out.u8(type.map(ObjectType::number).orElse(STRING));
  }

  static void add(ByteWriter out, RdbElement element) {
    out.varint(element.expiryMillis()).sized(element.name()).sized(element.value());
  }

  /** Empty for a string. */
  public Optional<ObjectType> type() {
    int number = new ByteReader(bytes).u8();
    RdbInput.require(number == STRING || ObjectType.of(number).isPresent(), "an unknown type");
    return ObjectType.of(number);
  }

  /** The value of a string. */
  public Bytes string() {
    ByteReader in = new ByteReader(bytes).skip(1);
    Bytes value = read(in).value();
    in.expectEnd();
    RdbInput.require(value.length() <= KvLimits.FIRST_VALUE_BYTES_MAX, "too long a string");
    return value;
  }

  private static RdbElement read(ByteReader in) {
    long expiryMillis = in.varint();
    return new RdbElement(in.sized(), in.sized(), expiryMillis);
  }

  public void forEach(Consumer<RdbElement> action) {
    ByteReader in = new ByteReader(bytes).skip(1);
    do {
      action.accept(read(in));
    } while (in.remaining() > 0);
  }
}
