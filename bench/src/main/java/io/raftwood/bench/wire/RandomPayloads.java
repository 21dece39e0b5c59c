package io.raftwood.bench.wire;

import java.nio.ByteBuffer;
import java.util.Random;

/** Random bytes that values are cut out of: many different ones, without making any. */
final class RandomPayloads {
  private static final int VARIETY = 4096;

  private final byte[] bytes;
  private final int valueBytes;

  /** For values of a load. */
  RandomPayloads(RequestShape shape) {
    valueBytes = shape.valueBytes();
    bytes = new byte[valueBytes + VARIETY];
    new Random(shape.seed()).nextBytes(bytes);
  }

  /** Appends a value. */
  void put(ByteBuffer target, int variant) {
    target.put(bytes, variant & (VARIETY - 1), valueBytes);
  }
}
