package io.raftwood.bytes;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads what {@link ByteWriter} wrote. Total: every malformed input ends in {@link
 * MalformedBytesException}, never in an index error or an unbounded allocation. Not thread-safe.
 */
public final class ByteReader {
  private final byte[] array;
  private int position;

  public ByteReader(Bytes bytes) {
    array = bytes.unsafeArray();
  }

  public int remaining() {
    return array.length - position;
  }

  /** Reads 0..255. */
  public int u8() {
    need(1);
    return array[position++] & 0xff;
  }

  /** Reads 0..65535, big-endian. */
  public int u16() {
    return u8() << 8 | u8();
  }

  /** Reads 32 bits, big-endian. */
  public int u32() {
    need(Integer.BYTES);
    int at = position;
    position += Integer.BYTES;
    return array[at] << 24
        | (array[at + 1] & 0xff) << 16
        | (array[at + 2] & 0xff) << 8
        | (array[at + 3] & 0xff);
  }

  /** Reads 64 bits, big-endian. */
  public long u64() {
    return (long) u32() << 32 | (u32() & 0xffffffffL);
  }

  /** Reads an unsigned LEB128 varint of at most 10 bytes. */
  public long varint() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = u8();
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new MalformedBytesException("varint longer than 10 bytes");
  }

  /** Reads a varint within 0..{@code max}. */
  public int count(int max) {
    long value = varint();
    if (value < 0 || value > max) {
      throw new MalformedBytesException("count " + value + " is not within 0.." + max);
    }
    return (int) value;
  }

  /** Reads exactly {@code count} bytes. */
  public Bytes raw(int count) {
    need(count);
    Bytes bytes = Bytes.wrap(Arrays.copyOfRange(array, position, position + count));
    position += count;
    return bytes;
  }

  /** Passes over exactly {@code count} bytes. */
  public ByteReader skip(int count) {
    need(count);
    position += count;
    return this;
  }

  /** Reads a varint length, then that many bytes. */
  public Bytes sized() {
    return raw(count(remaining()));
  }

  /** Reads a {@link #sized} UTF-8 text; malformed UTF-8 is refused. */
  public String text() {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(sized().unsafeArray()))
          .toString();
    } catch (CharacterCodingException e) {
      throw new MalformedBytesException("text is not UTF-8");
    }
  }

  /** Reads all that is left. */
  public Bytes rest() {
    return raw(remaining());
  }

  /** Throws unless all bytes were read. */
  public void expectEnd() {
    if (remaining() != 0) {
      throw new MalformedBytesException(remaining() + " bytes too many");
    }
  }

  private void need(int count) {
    if (count < 0 || remaining() < count) {
      throw new MalformedBytesException(
          "needs " + count + " bytes at " + position + ", has " + remaining());
    }
  }
}
