package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.bytes.MalformedBytesException;
import java.io.ByteArrayInputStream;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Reads the numbers and strings of RDB from a file, or from within one of its strings. Methods
 * throw {@link MalformedBytesException}. Not thread-safe.
 */
final class RdbInput {
  private static final int BUFFER_BYTES = 16 << 10;

  private final Source source;
  private final long size;
  private final LongConsumer expansions;
  private final byte[] buffer;
  private long bufferOffset;
  private int position;
  private int limit;

  /** Of the bytes before the buffer; only kept for input of unknown size, which is a file. */
  private long checksum;

  /** Where the bytes come from. */
  @FunctionalInterface
  interface Source {
    /** Reads 1 to {@code most} bytes to the start of {@code into}; -1 at the end. */
    int read(byte[] into, int most);
  }

  /**
   * An input of {@code size} bytes, or {@link Long#MAX_VALUE} if that is unknown.
   *
   * @param expansions is told the length of each compressed string before that is expanded, and
   *     what readers {@link #keep}
   */
  RdbInput(Source source, long size, LongConsumer expansions) {
    this.source = source;
    this.size = size;
    this.expansions = expansions;
    this.buffer = new byte[(int) Math.min(size, BUFFER_BYTES)];
  }

  /** The first {@code size} of {@code bytes}. */
  static RdbInput of(Bytes bytes, int size, LongConsumer expansions) {
    ByteArrayInputStream stream = new ByteArrayInputStream(bytes.unsafeArray());
    return new RdbInput((into, most) -> stream.read(into, 0, most), size, expansions);
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new MalformedBytesException(otherwise);
    }
  }

  /** Reports {@code bytes} that a reader is about to hold back. */
  void keep(int bytes) {
    expansions.accept(bytes);
  }

  long offset() {
    return bufferOffset + position;
  }

  long remaining() {
    return size - offset();
  }

  /** The checksum of a file up to {@link #offset}. */
  long checksum() {
    return Crc64.update(checksum, buffer, 0, position);
  }

  /** How many of {@code wanted} bytes are in the buffer, after filling it if it was empty. */
  private int buffered(long wanted) {
    if (position == limit) {
      requireRemaining(1);
      checksum = size == Long.MAX_VALUE ? checksum() : 0;
      bufferOffset += limit;
      position = 0;
      limit = source.read(buffer, (int) Math.min(buffer.length, remaining()));
      require(limit > 0, "it ends too early");
    }
    return (int) Math.min(wanted, limit - position);
  }

  private void requireRemaining(long count) {
    require(count >= 0 && count <= remaining(), "a value is shorter than its content");
  }

  void expectEnd() {
    require(remaining() == 0, "a value is longer than its content");
  }

  int peek() {
    buffered(1);
    return buffer[position] & 0xff;
  }

  int u8() {
    int next = peek();
    position++;
    return next;
  }

  /** A signed little-endian number. */
  long little(int bytes) {
    return Long.reverseBytes(big(bytes)) >> Long.SIZE - Byte.SIZE * bytes;
  }

  /** An unsigned big-endian number. */
  long big(int bytes) {
    long number = 0;
    for (int i = 0; i < bytes; i++) {
      number = number << Byte.SIZE | u8();
    }
    return number;
  }

  /** Any 64 bits in the encoding of lengths. */
  long number() {
    int first = u8();
    if (first < RdbCodes.LENGTH_32_BITS) {
      return first < RdbCodes.LENGTH_14_BITS ? first : (first & 0x3f) << Byte.SIZE | u8();
    }
    require(first <= RdbCodes.LENGTH_64_BITS, "a length has an unknown encoding");
    return big(first == RdbCodes.LENGTH_32_BITS ? Integer.BYTES : Long.BYTES);
  }

  void skipNumbers(int count) {
    for (int i = 0; i < count; i++) {
      number();
    }
  }

  long length() {
    long length = number();
    require(length >= 0, "a length is out of range");
    return length;
  }

  /** Reads a count, and runs {@code read} that often. */
  void repeat(Runnable read) {
    for (long left = length(); left > 0; left--) {
      read.run();
    }
  }

  private int fill(byte[] into, int count) {
    for (int at = 0; at < count; ) {
      int part = buffered(count - at);
      System.arraycopy(buffer, position, into, at, part);
      position += part;
      at += part;
    }
    return count;
  }

  void skip(long count) {
    for (long left = count; left > 0; ) {
      int part = buffered(left);
      position += part;
      left -= part;
    }
  }

  /** The next {@code count} bytes; empty, and skipped, if they are more than {@code most}. */
  Optional<Bytes> bytes(long count, int most) {
    requireRemaining(count);
    if (count > most) {
      skip(count);
      return Optional.empty();
    }
    byte[] bytes = new byte[(int) count];
    fill(bytes, bytes.length);
    return Optional.of(Bytes.wrap(bytes));
  }

  /** A string; empty, and skipped, if it has more than {@code most} bytes. */
  Optional<Bytes> string(int most) {
    if (peek() < RdbCodes.INTEGER_8_BITS) {
      return bytes(length(), most);
    }
    if (peek() < RdbCodes.COMPRESSED) {
      return Optional.of(DecimalText.format(little(1 << u8() - RdbCodes.INTEGER_8_BITS)));
    }
    RdbInput content = openString();
    return content.bytes(content.size, most);
  }

  void skipString() {
    string(0);
  }

  /** The content of a string, which must be read to its end before this input goes on. */
  RdbInput openString() {
    if (peek() != RdbCodes.COMPRESSED) {
      return part(length());
    }
    u8();
    RdbInput compressed = part(length());
    long length = length();
    Lzf expanded = new Lzf(compressed, length);
    expansions.accept(length);
    return new RdbInput(expanded, length, expansions);
  }

  private RdbInput part(long length) {
    requireRemaining(length);
    return new RdbInput(this::fill, length, expansions);
  }
}
