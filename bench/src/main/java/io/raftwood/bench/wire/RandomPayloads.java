package io.raftwood.bench.wire;

import java.nio.ByteBuffer;
import java.util.Random;

/** A pool of random bytes from which values are sliced, so that none has to be generated. */
final class RandomPayloads {
  private static final int VARIETY = 4096;

  private final byte[] bytes;
  private final int valueBytes;

  RandomPayloads(RequestShape shape) {
    valueBytes = shape.valueBytes();
    bytes = new byte[valueBytes + VARIETY];
    new Random(shape.seed()).nextBytes(bytes);
  }

  void put(ByteBuffer target, int variant) {
    target.put(bytes, variant & (VARIETY - 1), valueBytes);
  }
}
