package io.raftwood.redis.machine.string;

import io.raftwood.bytes.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;

/** The 64-bit hash XXH3 without a seed, which clients also compute for {@code IFDEQ}. */
final class Xxh3 {
  private static final long PRIME32_1 = 0x9E3779B1L;
  private static final long PRIME32_2 = 0x85EBCA77L;
  private static final long PRIME32_3 = 0xC2B2AE3DL;
  private static final long PRIME64_1 = 0x9E3779B185EBCA87L;
  private static final long PRIME64_2 = 0xC2B2AE3D27D4EB4FL;
  private static final long PRIME64_3 = 0x165667B19E3779F9L;
  private static final long PRIME64_4 = 0x85EBCA77C2B2AE63L;
  private static final long PRIME64_5 = 0x27D4EB2F165667C5L;
  private static final long MIXER_1 = 0x165667919E3779F9L;
  private static final long MIXER_2 = 0x9FB21C651E98DF25L;
  private static final int STRIPE_BYTES = 64;
  private static final int STRIPES_PER_BLOCK = 16;

  /** The algorithm's "default secret": public constants. */
  private static final ByteBuffer SECRET =
      littleEndian(
          HexFormat.of()
              .parseHex(
                  "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671f"
                      + "cb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c"
                      + "3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
                      + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364"
                      + "eac5ac8334d3ebc3c581a0fffa1363eb170ddd51b7f0da49d316552629d4689e"
                      + "2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e"));

  private final ByteBuffer input;
  private final int length;

  private Xxh3(Bytes value) {
    input = littleEndian(value.unsafeArray());
    length = value.length();
  }

  static long hash(Bytes value) {
    Xxh3 of = new Xxh3(value);
    if (of.length <= 8) {
      return of.length <= 3 ? of.upTo3() : of.upTo8();
    }
    if (of.length <= 128) {
      return avalanche(of.length <= 16 ? of.upTo16() : of.upTo128());
    }
    return avalanche(of.length <= 240 ? of.upTo240() : of.striped());
  }

  private long upTo3() {
    long hash = SECRET.getLong(56) ^ SECRET.getLong(64);
    if (length > 0) {
      int packed = byteAt(length / 2) << 24 | byteAt(0) << 16 | length << 8 | byteAt(length - 1);
      hash = Integer.toUnsignedLong(packed ^ SECRET.getInt(0) ^ SECRET.getInt(4));
    }
    return shiftXor(shiftXor(shiftXor(hash, 33) * PRIME64_2, 29) * PRIME64_3, 32);
  }

  private long upTo8() {
    long packed = (long) input.getInt(0) << 32 | Integer.toUnsignedLong(input.getInt(length - 4));
    long hash = packed ^ SECRET.getLong(8) ^ SECRET.getLong(16);
    hash = (hash ^ Long.rotateLeft(hash, 49) ^ Long.rotateLeft(hash, 24)) * MIXER_2;
    return shiftXor((hash ^ ((hash >>> 35) + length)) * MIXER_2, 28);
  }

  private long upTo16() {
    long first = keyed(0, 24) ^ SECRET.getLong(32);
    long last = keyed(length - 8, 40) ^ SECRET.getLong(48);
    return length + Long.reverseBytes(first) + last + foldedProduct(first, last);
  }

  private long upTo128() {
    long hash = length * PRIME64_1;
    for (int at = 0; 2 * at < length; at += 16) {
      hash += mix(at, 2 * at) + mix(length - at - 16, 2 * at + 16);
    }
    return hash;
  }

  private long upTo240() {
    long hash = length * PRIME64_1;
    for (int at = 0; at < 128; at += 16) {
      hash += mix(at, at);
    }
    hash = avalanche(hash);
    for (int at = 128; at + 16 <= length; at += 16) {
      hash += mix(at, at - 125);
    }
    return hash + mix(length - 16, 119);
  }

  private long striped() {
    long[] lanes = {
      PRIME32_3, PRIME64_1, PRIME64_2, PRIME64_3, PRIME64_4, PRIME32_2, PRIME64_5, PRIME32_1
    };
    for (int stripe = 0; stripe < (length - 1) / STRIPE_BYTES; stripe++) {
      accumulate(lanes, stripe * STRIPE_BYTES, stripe % STRIPES_PER_BLOCK * 8);
      if ((stripe + 1) % STRIPES_PER_BLOCK == 0) {
        Arrays.setAll(
            lanes, i -> (shiftXor(lanes[i], 47) ^ SECRET.getLong(128 + 8 * i)) * PRIME32_1);
      }
    }
    accumulate(lanes, length - STRIPE_BYTES, 121);
    long hash = length * PRIME64_1;
    for (int i = 0; i < lanes.length; i += 2) {
      hash +=
          foldedProduct(
              lanes[i] ^ SECRET.getLong(11 + 8 * i), lanes[i + 1] ^ SECRET.getLong(19 + 8 * i));
    }
    return hash;
  }

  private void accumulate(long[] lanes, int at, int secretAt) {
    for (int i = 0; i < lanes.length; i++) {
      long keyed = keyed(at + 8 * i, secretAt + 8 * i);
      lanes[i ^ 1] += input.getLong(at + 8 * i);
      lanes[i] += (keyed & 0xFFFFFFFFL) * (keyed >>> 32);
    }
  }

  private long mix(int at, int secretAt) {
    return foldedProduct(keyed(at, secretAt), keyed(at + 8, secretAt + 8));
  }

  private long keyed(int at, int secretAt) {
    return input.getLong(at) ^ SECRET.getLong(secretAt);
  }

  private int byteAt(int at) {
    return Byte.toUnsignedInt(input.get(at));
  }

  /** The XOR of the two halves of the unsigned 128-bit product. */
  private static long foldedProduct(long one, long other) {
    long high = Math.multiplyHigh(one, other) + (one < 0 ? other : 0) + (other < 0 ? one : 0);
    return high ^ (one * other);
  }

  private static long avalanche(long hash) {
    return shiftXor(shiftXor(hash, 37) * MIXER_1, 32);
  }

  private static long shiftXor(long hash, int bits) {
    return hash ^ (hash >>> bits);
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
