package io.raftwood.redis.rdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.redis.RedisNumbers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A reader of the strings that are packed into one: a listpack, or its forerunner, the ziplist. */
abstract sealed class PackedList {
  private static final int END = 0xff;

  /** In a header: too many entries to be counted there. */
  private static final int UNCOUNTED = 0xffff;

  private static final int NUMBER_BYTES_MAX = 20;
  private static final String DAMAGED = "a listpack or ziplist is damaged";

  final RdbInput in;
  private final long declared;
  private long count;

  private PackedList(RdbInput outer, int unusedHeaderBytes) {
    in = outer.openString();
    RdbInput.require((int) in.remaining() == in.little(Integer.BYTES), DAMAGED);
    in.skip(unusedHeaderBytes);
    declared = in.little(Short.BYTES) & UNCOUNTED;
  }

  abstract Optional<Bytes> entry(int most);

  /** The next entry; empty, and skipped, if it has more than {@code most} bytes. */
  Optional<Bytes> string(int most) {
    count++;
    return entry(most);
  }

  long number() {
    return RedisNumbers.whole(string(NUMBER_BYTES_MAX).orElse(Bytes.EMPTY))
        .orElseThrow(() -> new MalformedBytesException(DAMAGED));
  }

  /** Runs {@code read}, which takes one entry or more, until none is left. */
  void repeat(Runnable read) {
    while (in.peek() != END) {
      read.run();
    }
    expectEnd();
  }

  void expectEnd() {
    RdbInput.require(in.u8() == END && (declared == UNCOUNTED || declared == count), DAMAGED);
    in.expectEnd();
  }

  private static Optional<Bytes> text(long number) {
    return Optional.of(DecimalText.format(number));
  }

  /** Each entry is followed by its own length. */
  static final class Listpack extends PackedList {
    private static final int STRING_6_BITS = 0x80;
    private static final int INTEGER_13_BITS = 0xc0;
    private static final int STRING_12_BITS = 0xe0;
    private static final int STRING_32_BITS = 0xf0;
    private static final int INTEGER_64_BITS = 0xf4;
    private static final int HEADER_BYTES = 6;

    Listpack(RdbInput outer) {
      super(outer, 0);
    }

    @Override
    Optional<Bytes> entry(int most) {
      long start = in.offset();
      Optional<Bytes> entry = content(in.u8(), most);
      long length = in.offset() - start;
      // Servers differ in whether a length of all ones, such as 16383, has a leading zero.
      in.skip(lengthBytes(length) + (in.peek() == 0 ? 1 : 0));
      return entry;
    }

    private Optional<Bytes> content(int first, int most) {
      if (first < INTEGER_13_BITS) {
        return first < STRING_6_BITS ? text(first) : in.bytes(first & 0x3f, most);
      }
      if (first < STRING_32_BITS) {
        int both = first << Byte.SIZE | in.u8();
        return first < STRING_12_BITS ? text(both << 19 >> 19) : in.bytes(both & 0xfff, most);
      }
      if (first == STRING_32_BITS) {
        return in.bytes(in.little(Integer.BYTES), most);
      }
      RdbInput.require(first <= INTEGER_64_BITS, DAMAGED);
      return text(in.little(first == INTEGER_64_BITS ? Long.BYTES : first - STRING_32_BITS + 1));
    }

    private static int lengthBytes(long length) {
      return ByteWriter.varintLength(length);
    }

    /**
     * Whether servers disagree on the length after {@code string}. No encoding of it suits both
     * Redis 7.0 and Redis 8.8 or Valkey 9.
     */
    static boolean isDisputed(Bytes string) {
      long length = 1L + Integer.BYTES + string.length();
      return string.length() > 0xfff && lengthBytes(length + 1) > lengthBytes(length);
    }

    /** Packs {@code entries}; those that are the text of a number become numbers. */
    static Bytes encode(List<Bytes> entries, RdbVersion version) {
      ByteWriter out = new ByteWriter().raw(new byte[HEADER_BYTES]);
      for (Bytes entry : entries) {
        int start = out.length();
        RedisNumbers.whole(entry)
            .ifPresentOrElse(number -> put(out, number), () -> put(out, entry));
        int length = out.length() - start;
        int bytes =
            lengthBytes(length) + (version == RdbVersion.COMMON && isDisputed(entry) ? 1 : 0);
        for (int i = bytes - 1; i >= 0; i--) {
          out.u8(length >> 7 * i & 0x7f | (i == bytes - 1 ? 0 : 0x80));
        }
      }
      byte[] packed = out.u8(END).toBytes().unsafeArray();
      ByteBuffer.wrap(packed)
          .order(ByteOrder.LITTLE_ENDIAN)
          .putInt(packed.length)
          .putShort((short) Math.min(entries.size(), UNCOUNTED));
      return Bytes.wrap(packed);
    }

    private static void put(ByteWriter out, long number) {
      if (number >= 0 && number < STRING_6_BITS) {
        out.u8((int) number);
      } else if (number >= -0x1000 && number < 0x1000) {
        out.u16(INTEGER_13_BITS << Byte.SIZE | (int) number & 0x1fff);
      } else {
        out.u8(INTEGER_64_BITS).u64(Long.reverseBytes(number));
      }
    }

    private static void put(ByteWriter out, Bytes string) {
      int length = string.length();
      if (length <= 0x3f) {
        out.u8(STRING_6_BITS | length);
      } else if (length <= 0xfff) {
        out.u16(STRING_12_BITS << Byte.SIZE | length);
      } else {
        out.u8(STRING_32_BITS).u32(Integer.reverseBytes(length));
      }
      out.raw(string);
    }
  }

  /** Each entry begins with the length of the one before it. Redis wrote these up to 6.2. */
  static final class Ziplist extends PackedList {
    private static final int LONG_PREVIOUS = 0xfe;
    private static final int FIRST_INTEGER = 0xc0;
    private static final int ZERO = 0xf1;
    private static final Map<Integer, Integer> INTEGER_BYTES =
        Map.of(0xfe, 1, 0xc0, 2, 0xf0, 3, 0xd0, 4, 0xe0, 8);

    Ziplist(RdbInput outer) {
      super(outer, Integer.BYTES);
    }

    @Override
    Optional<Bytes> entry(int most) {
      in.skip(in.u8() == LONG_PREVIOUS ? Integer.BYTES : 0);
      if (in.peek() < FIRST_INTEGER) {
        return in.bytes(in.length(), most);
      }
      int first = in.u8();
      if (INTEGER_BYTES.containsKey(first)) {
        return text(in.little(INTEGER_BYTES.get(first)));
      }
      RdbInput.require(first >= ZERO && first != END, DAMAGED);
      return text(first - ZERO);
    }
  }
}
