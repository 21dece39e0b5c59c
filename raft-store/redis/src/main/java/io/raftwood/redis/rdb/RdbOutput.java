package io.raftwood.redis.rdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.StreamId;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Writes the numbers and strings of RDB. Methods throw {@link UncheckedIOException}. */
record RdbOutput(OutputStream stream) {
  RdbOutput raw(Bytes bytes) {
    try {
      stream.write(bytes.unsafeArray(), 0, bytes.length());
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  RdbOutput u8(int value) {
    return raw(Bytes.of(value));
  }

  /** Eight bytes, little-endian. */
  RdbOutput little(long number) {
    return raw(new ByteWriter(Long.BYTES).u64(Long.reverseBytes(number)).toBytes());
  }

  /** Any 64 bits in the encoding of lengths. */
  RdbOutput number(long number) {
    ByteWriter out = new ByteWriter(1 + Long.BYTES);
    if (number >>> 6 == 0) {
      out.u8((int) number);
    } else if (number >>> 14 == 0) {
      out.u16(RdbCodes.LENGTH_14_BITS << Byte.SIZE | (int) number);
    } else if (number >>> Integer.SIZE == 0) {
      out.u8(RdbCodes.LENGTH_32_BITS).u32((int) number);
    } else {
      out.u8(RdbCodes.LENGTH_64_BITS).u64(number);
    }
    return raw(out.toBytes());
  }

  RdbOutput string(Bytes string) {
    return number(string.length()).raw(string);
  }

  RdbOutput id(StreamId id) {
    return number(id.millis()).number(id.sequence());
  }
}
