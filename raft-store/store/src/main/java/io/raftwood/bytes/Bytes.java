package io.raftwood.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * An immutable byte string, ordered by unsigned lexicographic comparison (RocksDB's default order).
 *
 * <p>Thread-safe. Arrays handed to {@link #wrap} must not be changed afterwards; arrays obtained
 * from {@link #unsafeArray} must not be changed at all.
 */
public final class Bytes implements Comparable<Bytes> {
  /** The empty byte string. */
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private final byte[] array;

  /** Cached on first use: a command's key is looked up in several tables. */
  private int hash;

  private Bytes(byte[] array) {
    this.array = array;
  }

  /** Wraps {@code array} without copying; the caller gives up the right to change it. */
  public static Bytes wrap(byte[] array) {
    return array.length == 0 ? EMPTY : new Bytes(array);
  }

  public static Bytes copyOf(byte[] array) {
    return wrap(array.clone());
  }

  /** The UTF-8 form of {@code text}. */
  public static Bytes utf8(String text) {
    return wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The bytes given as ints, each 0..255; meant for tests and constants. */
  public static Bytes of(int... values) {
    byte[] array = new byte[values.length];
    for (int i = 0; i < values.length; i++) {
      array[i] = (byte) values[i];
    }
    return wrap(array);
  }

  /**
   * Parses lower- or upper-case hexadecimal digits.
   *
   * @throws IllegalArgumentException when {@code hex} is not an even number of hexadecimal digits
   */
  public static Bytes fromHex(String hex) {
    return wrap(HexFormat.of().parseHex(hex));
  }

  public int length() {
    return array.length;
  }

  public boolean isEmpty() {
    return array.length == 0;
  }

  /** The byte at {@code index} as 0..255. */
  public int at(int index) {
    return array[index] & 0xff;
  }

  /** A copy of the content. */
  public byte[] toArray() {
    return array.clone();
  }

  /** The content itself, not a copy; it must not be changed. For hand-over to native calls. */
  public byte[] unsafeArray() {
    return array;
  }

  /** The bytes from {@code from} (inclusive) to {@code to} (exclusive). */
  public Bytes slice(int from, int to) {
    return from == 0 && to == array.length ? this : wrap(Arrays.copyOfRange(array, from, to));
  }

  /** The bytes from {@code from} (inclusive) to the end. */
  public Bytes slice(int from) {
    return slice(from, array.length);
  }

  /** This followed by {@code tail}. */
  public Bytes concat(Bytes tail) {
    byte[] joined = Arrays.copyOf(array, array.length + tail.array.length);
    System.arraycopy(tail.array, 0, joined, array.length, tail.array.length);
    return wrap(joined);
  }

  public boolean startsWith(Bytes prefix) {
    return array.length >= prefix.array.length
        && Arrays.equals(array, 0, prefix.array.length, prefix.array, 0, prefix.array.length);
  }

  /** The smallest byte string greater than all that have this prefix; empty if none exists. */
  public Optional<Bytes> behindPrefix() {
    for (int last = array.length - 1; last >= 0; last--) {
      if (array[last] != (byte) 0xff) {
        byte[] next = Arrays.copyOf(array, last + 1);
        next[last]++;
        return Optional.of(wrap(next));
      }
    }
    return Optional.empty();
  }

  /**
   * Decodes as UTF-8; malformed input becomes U+FFFD. For messages, never for keys: see {@link
   * #text}.
   */
  public String toUtf8() {
    return new String(array, StandardCharsets.UTF_8);
  }

  /** Decodes as UTF-8; empty if the bytes are malformed. */
  public Optional<String> text() {
    return TextEncoding.UTF_8.decode(array, 0, array.length);
  }

  /** Whether the bytes from {@code from} to before {@code to} are UTF-8; they are not copied. */
  public boolean isUtf8(int from, int to) {
    int at = from;
    while (at < to && array[at] >= 0) {
      at++;
    }
    if (at == to) {
      return true;
    }
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(array, at, to - at);
    CharBuffer out = CharBuffer.allocate(256);
    CoderResult result;
    do {
      result = decoder.decode(in, out.clear(), true);
    } while (result.isOverflow());
    return result.isUnderflow();
  }

  public String toHex() {
    return HexFormat.of().formatHex(array);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(array, other.array);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes && Arrays.equals(array, ((Bytes) other).array);
  }

  @Override
  public int hashCode() {
    int known = hash;
    if (known == 0) {
      known = hash(array);
      hash = known;
    }
    return known;
  }

  /**
   * A hash of all bits. {@link Arrays#hashCode} will not do: among keys with a binary counter, such
   * as the same field of many hashes, eight or more share each code.
   */
  private static int hash(byte[] bytes) {
    long hash = bytes.length;
    int at = 0;
    while (at + Long.BYTES <= bytes.length) {
      hash = mix(hash) ^ (long) LONG.get(bytes, at);
      at += Long.BYTES;
    }
    long tail = 0;
    while (at < bytes.length) {
      tail = tail << Byte.SIZE | bytes[at++] & 0xff;
    }
    return (int) mix(mix(mix(hash) ^ tail));
  }

  /**
   * Folds the 128-bit product with an odd constant, so that each bit affects those on both sides.
   */
  private static long mix(long bits) {
    return bits * GOLDEN_RATIO ^ Math.multiplyHigh(bits, GOLDEN_RATIO);
  }

  /** Hexadecimal, cut after 32 bytes. */
  @Override
  public String toString() {
    return array.length <= 32 ? toHex() : slice(0, 32).toHex() + "..(" + array.length + " bytes)";
  }
}
