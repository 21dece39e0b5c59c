package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.document.JsonParser;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.json.JsonOutput;
import java.math.BigInteger;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Turns the CBOR of Redis 8.8 into a JSON text: RFC 8949 with definite lengths, and the
 * little-endian typed arrays of RFC 8746. Methods throw {@link MalformedBytesException}.
 */
final class Cbor {
  private static final int ONE_BYTE = 24;
  private static final int HALF = 25;
  private static final int SINGLE = 26;
  private static final int DOUBLE = 27;
  private static final int FALSE = 20;
  private static final List<String> WORDS = List.of("false", "true", "null");

  /** The tag of a typed array has these bits, and in its lowest two the size of an element. */
  private static final int TYPED = 0x40;

  private static final int FLOAT = 0x10;
  private static final int SIGNED = 0x08;
  private static final int LITTLE_ENDIAN = 0x04;
  private static final int BFLOAT_16 = 65536;

  /** So much text is reported at a time. */
  private static final int PIECE_BYTES = 16 << 10;

  private final RdbInput in;
  private final IntConsumer growth;
  private final JsonOutput out = new JsonOutput(this::grow);
  private long reported;

  private Cbor(Bytes cbor, IntConsumer growth) {
    this.in = RdbInput.of(cbor, cbor.length(), length -> {});
    this.growth = growth;
  }

  /** {@code growth} is told by how many bytes the text grows, before it does; it may throw. */
  static Bytes toJson(Bytes cbor, IntConsumer growth) {
    Cbor reader = new Cbor(cbor, growth);
    reader.value(0);
    reader.in.expectEnd();
    return reader.out.toBytes();
  }

  private void grow(long length) {
    RdbInput.require(length <= KvLimits.FIRST_VALUE_BYTES_MAX, "it is too long");
    if (length > reported + PIECE_BYTES) {
      growth.accept((int) (length - reported));
      reported = length;
    }
  }

  private void value(int depth) {
    RdbInput.require(depth <= JsonParser.DEPTH_MAX, "it is nested too deep");
    int head = in.u8();
    long argument = argument(head);
    switch (head >> 5) {
      case 0 -> text(Long.toUnsignedString(argument));
      case 1 -> text(new BigInteger(Long.toUnsignedString(argument)).not().toString());
      case 3 -> out.add(JsonParser.quoted(bytes(argument)));
      case 4 -> repeat('[', argument, () -> value(depth + 1)).add(']');
      case 5 -> repeat('{', argument, () -> member(depth + 1)).add('}');
      case 6 -> typedArray(argument);
      case 7 -> simple(head & 0x1f, argument);
      default -> throw new MalformedBytesException("it has a string of bytes");
    }
  }

  private long argument(int head) {
    int info = head & 0x1f;
    RdbInput.require(info <= DOUBLE, "it has a value without a length");
    return info < ONE_BYTE ? info : in.big(1 << info - ONE_BYTE);
  }

  private Bytes bytes(long length) {
    return in.bytes(length, Integer.MAX_VALUE).orElseThrow();
  }

  private void text(String text) {
    out.add(Bytes.utf8(text));
  }

  private JsonOutput repeat(char bracket, long count, Runnable child) {
    RdbInput.require(count >= 0, "a length is out of range");
    out.add(bracket);
    for (long i = 0; i < count; i++) {
      out.separate();
      child.run();
    }
    return out;
  }

  private void member(int depth) {
    value(depth);
    out.add(':');
    value(depth);
  }

  private void simple(int info, long argument) {
    if (info >= HALF) {
      text(FloatText.ofDouble(real(info, argument)));
    } else {
      RdbInput.require(info >= FALSE && info < FALSE + WORDS.size(), "it has an unknown value");
      text(WORDS.get(info - FALSE));
    }
  }

  private static double real(int size, long bits) {
    if (size != HALF) {
      return size == SINGLE ? Float.intBitsToFloat((int) bits) : Double.longBitsToDouble(bits);
    }
    int exponent = (int) (bits >> 10) & 0x1f;
    double fraction = bits & 0x3ff;
    double value =
        exponent == 0 ? Math.scalb(fraction, -24) : Math.scalb(fraction + 1024, exponent - 25);
    RdbInput.require(exponent < 0x1f, "a number is not finite");
    return (bits & 0x8000) == 0 ? value : -value;
  }

  private void typedArray(long tag) {
    int width = width(tag);
    int head = in.u8();
    long length = argument(head);
    RdbInput.require(head >> 5 == 2 && length % width == 0, "a typed array is damaged");
    repeat('[', length / width, () -> text(element(tag, width, in.little(width)))).add(']');
  }

  private static int width(long tag) {
    if (tag == BFLOAT_16) {
      return Short.BYTES;
    }
    boolean isFloat = (tag & FLOAT) != 0;
    int width = (isFloat ? 2 : 1) << (tag & 3);
    RdbInput.require(
        tag >= TYPED
            && tag < TYPED + FLOAT + SIGNED
            && width <= Long.BYTES
            && (width == 1 || (tag & LITTLE_ENDIAN) != 0),
        "it has the unknown tag " + tag);
    return width;
  }

  private static String element(long tag, int width, long signed) {
    if (tag == BFLOAT_16) {
      return FloatText.ofBfloat(real(SINGLE, signed << Short.SIZE));
    }
    if ((tag & FLOAT) != 0) {
      double number = real(HALF + (int) (tag & 3), signed);
      return switch (width) {
        case Short.BYTES -> FloatText.ofHalf(number);
        case Float.BYTES -> FloatText.ofSingle((float) number);
        default -> FloatText.ofDouble(number);
      };
    }
    return (tag & SIGNED) != 0
        ? Long.toString(signed)
        : Long.toUnsignedString(signed & -1L >>> Long.SIZE - Byte.SIZE * width);
  }
}
