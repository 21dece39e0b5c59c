package io.raftwood.bytes;

import java.util.Arrays;

/**
 * A growing buffer for the project's binary formats. Integers are big-endian, so that encoded keys
 * sort as their numbers do. Not thread-safe.
 */
public final class ByteWriter {
  /** Larger buffers grow by a quarter: one byte after the largest value would double them. */
  private static final int LARGE_BYTES = 8 << 20;

  private byte[] buffer;
  private int length;

  /** Starts with a buffer of {@code capacity} bytes. */
  public ByteWriter(int capacity) {
    buffer = new byte[capacity];
  }

  /** Starts with a buffer of 64 bytes. */
  public ByteWriter() {
    this(64);
  }

  /** Appends the low 8 bits of {@code value}. */
  public ByteWriter u8(int value) {
    reserve(1);
    buffer[length++] = (byte) value;
    return this;
  }

  /** Appends the low 16 bits of {@code value}, big-endian. */
  public ByteWriter u16(int value) {
    return u8(value >>> 8).u8(value);
  }

  /** Appends {@code value}, big-endian. */
  public ByteWriter u32(int value) {
    reserve(Integer.BYTES);
    buffer[length] = (byte) (value >>> 24);
    buffer[length + 1] = (byte) (value >>> 16);
    buffer[length + 2] = (byte) (value >>> 8);
    buffer[length + 3] = (byte) value;
    length += Integer.BYTES;
    return this;
  }

  /** Appends {@code value}, big-endian. */
  public ByteWriter u64(long value) {
    return u32((int) (value >>> 32)).u32((int) value);
  }

  /** Appends {@code value} as an unsigned LEB128 varint: 7 bits a byte, low bits first. */
  public ByteWriter varint(long value) {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      u8((int) (rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    return u8((int) rest);
  }

  /** Zeros, until it has at least {@code total} bytes. */
  public ByteWriter padTo(int total) {
    return raw(new byte[Math.max(0, total - length())]);
  }

  /** Appends the bytes as they are. */
  public ByteWriter raw(Bytes bytes) {
    return raw(bytes.unsafeArray());
  }

  /** Appends the bytes as they are. */
  public ByteWriter raw(byte[] bytes) {
    return raw(bytes, bytes.length);
  }

  /** Appends the first {@code count} of the bytes. */
  public ByteWriter raw(byte[] bytes, int count) {
    reserve(count);
    System.arraycopy(bytes, 0, buffer, length, count);
    length += count;
    return this;
  }

  /** Appends a varint length, then the bytes. */
  public ByteWriter sized(Bytes bytes) {
    return varint(bytes.length()).raw(bytes);
  }

  /** Appends the UTF-8 form of {@code text} as {@link #sized}. */
  public ByteWriter text(String text) {
    return sized(Bytes.utf8(text));
  }

  /** How many bytes {@link #varint} writes. */
  public static int varintLength(long value) {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(value | 1);
    return (bits + 6) / 7;
  }

  /** How many bytes {@link #sized} writes. */
  public static int sizedLength(Bytes bytes) {
    return varintLength(bytes.length()) + bytes.length();
  }

  /** Number of bytes written so far. */
  public int length() {
    return length;
  }

  /** The bytes written so far; no copy is made when the capacity was guessed exactly. */
  public Bytes toBytes() {
    // A full buffer may be shared: whatever is written next moves to a larger one first.
    return Bytes.wrap(length == buffer.length ? buffer : Arrays.copyOf(buffer, length));
  }

  private void reserve(int more) {
    if (buffer.length - length < more) {
      int growth = buffer.length < LARGE_BYTES ? buffer.length : buffer.length / 4;
      buffer = Arrays.copyOf(buffer, Math.max(buffer.length + growth, length + more));
    }
  }
}
