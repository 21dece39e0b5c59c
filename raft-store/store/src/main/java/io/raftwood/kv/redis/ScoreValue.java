package io.raftwood.kv.redis;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;

/** Scores of an object's members as 8 bytes that sort as the numbers do. Pure functions. */
public final class ScoreValue {
  private ScoreValue() {}

  /** Encodes {@code score}, which must not be NaN; negative zero becomes zero. */
  public static Bytes of(double score) {
    long bits = Double.doubleToLongBits(score + 0.0);
    long image = bits ^ (bits >> Long.SIZE - 1 | Long.MIN_VALUE);
    return new ByteWriter(Double.BYTES).u64(image).toBytes();
  }

  /** The score in {@code value}, or at its beginning. */
  public static double score(Bytes value) {
    long image = new ByteReader(value).u64();
    return Double.longBitsToDouble(image ^ (~image >> Long.SIZE - 1 | Long.MIN_VALUE));
  }
}
