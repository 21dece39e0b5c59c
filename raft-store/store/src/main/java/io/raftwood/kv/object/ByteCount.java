package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;

/**
 * What a head knows about the bytes of its object's elements.
 *
 * @param bytes all of them if it is {@code measured}; otherwise their change since counting began
 * @param restarts how often counting has begun anew, which voids the measurements under way
 */
public record ByteCount(boolean measured, long bytes, long restarts) {
  /** Of an object that has not changed its size since the heads began to count. */
  static final ByteCount UNKNOWN = new ByteCount(false, 0, 0);

  static final ByteCount EMPTY = new ByteCount(true, 0, 0);

  static ByteCount read(ByteReader reader) {
    long state = reader.varint();
    long zigzag = reader.varint();
    return new ByteCount((state & 1) == 1, (zigzag >>> 1) ^ -(zigzag & 1), state >>> 1);
  }

  void write(ByteWriter writer) {
    writer.varint((restarts << 1) | (measured ? 1 : 0)).varint((bytes << 1) ^ (bytes >> 63));
  }

  ByteCount plus(long change) {
    return new ByteCount(measured, bytes + change, restarts);
  }

  ByteCount measuredAs(long all) {
    return new ByteCount(true, all, restarts);
  }

  ByteCount restarted() {
    return new ByteCount(false, 0, restarts + 1);
  }
}
